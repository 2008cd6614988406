package io.vedette.testkit.suite;

import io.vedette.testkit.Seeds;
import io.vedette.testkit.worker.TestClass;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The tests of one run: a tier, or the tests that the user has named. Named tests run whatever
 * their tags are, with all their seeds and without a time limit for the class.
 */
record Selection(Tier tier, List<TestPattern> patterns) {
  private static final Duration UNLIMITED = Duration.ofDays(365);

  /** Returns the classes that may contain selected tests. Rejects a pattern that matches none. */
  List<TestClass> filter(List<TestClass> all) {
    for (TestPattern pattern : patterns) {
      if (all.stream().noneMatch(pattern::matches)) {
        throw new IllegalArgumentException(
            "no test class matches '"
                + pattern.text()
                + "'; name a class without its package, one per argument");
      }
    }
    return all.stream()
        .filter(test -> patterns.isEmpty() || patterns.stream().anyMatch(it -> it.matches(test)))
        .toList();
  }

  ClassRunner.Request requestFor(TestClass test) {
    if (patterns.isEmpty()) {
      return new ClassRunner.Request(test.name(), tier.tagExpression(test), Pattern.compile(".*"));
    }
    String methods =
        patterns.stream()
            .filter(it -> it.matches(test))
            .map(TestPattern::methodRegex)
            .collect(Collectors.joining("|"));
    return new ClassRunner.Request(
        test.name(), Tier.RELEASE.tagExpression(test), Pattern.compile(methods));
  }

  Duration classTimeout() {
    return patterns.isEmpty() ? tier.classTimeout : UNLIMITED;
  }

  /** Returns the JVM option that selects the share of the seeds. */
  String seedOption() {
    return "-D" + Seeds.PERCENT_PROPERTY + "=" + (patterns.isEmpty() ? tier.seedPercent : 100);
  }
}
