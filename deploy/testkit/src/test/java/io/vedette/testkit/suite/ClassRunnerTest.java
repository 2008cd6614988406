package io.vedette.testkit.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import io.vedette.testkit.worker.TestClass;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs the nested sample classes, which the suite itself does not find. */
class ClassRunnerTest {
  static class Outcomes {
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void isOdd(int number) {
      assertThat(number).isOdd();
    }

    @Test
    void lacksATool() {
      abort("no tool");
    }

    @Test
    @Disabled("switched off")
    void disabled() {}

    @AfterAll
    static void failToStop() {
      throw new IllegalStateException("cannot stop");
    }
  }

  static class TaggedTest {
    @Test
    void untagged() {}

    @Test
    @Tag("quick")
    void quick() {}

    @Test
    @Tag("full")
    void full() {}

    @Test
    @Tag("release")
    void release() {}
  }

  static class TaggedIT extends TaggedTest {}

  private static TestClass sample(String name) {
    return new TestClass(ClassRunnerTest.class.getName() + "$" + name, Path.of(""));
  }

  private static Selection select(Tier tier, String... patterns) {
    return new Selection(tier, Stream.of(patterns).map(TestPattern::new).toList());
  }

  private static List<TestResult> run(Selection selection, String sample) {
    return ClassRunner.run(LauncherFactory.create(), selection.requestFor(sample(sample)))
        .results();
  }

  @Test
  void everyOutcomeIsReportedWithItsCause() {
    assertThat(run(select(Tier.FULL), "Outcomes"))
        .map(it ->
            it.status()
                + " "
                + it.name().replaceFirst(".*\\$", "")
                + ": "
                + it.detail().lines().findFirst().orElse(""))
        .containsExactlyInAnyOrder(
            "PASSED Outcomes#isOdd [1] number = 1: ",
            "FAILED Outcomes#isOdd [2] number = 2: java.lang.AssertionError: ",
            "SKIPPED Outcomes#lacksATool: no tool",
            "SKIPPED Outcomes#disabled: switched off",
            "FAILED Outcomes: java.lang.IllegalStateException: cannot stop");
  }

  @ParameterizedTest
  @CsvSource({
    "QUICK, TaggedTest, untagged quick",
    "QUICK, TaggedIT, quick",
    "FULL, TaggedTest, untagged quick full",
    "FULL, TaggedIT, untagged quick full",
    "RELEASE, TaggedIT, untagged quick full release"
  })
  void aTierSelectsTestsByTag(Tier tier, String sample, String methods) {
    assertThat(run(select(tier), sample))
        .map(it -> it.name().replaceFirst(".*#", ""))
        .containsExactlyInAnyOrder(methods.split(" "));
  }

  @Test
  void aNamedTestRunsInAnyTierWithAllSeeds() {
    Selection named = select(Tier.QUICK, "*TaggedIT#rel*", "Other#full");
    assertThat(run(named, "TaggedIT"))
        .singleElement()
        .matches(it -> it.name().endsWith("#release"));
    assertThat(named.seedOption()).isEqualTo("-Dsim.percent=100");
    assertThat(select(Tier.FULL).seedOption()).isEqualTo("-Dsim.percent=100");
  }

  @Test
  void aMistypedClassIsRejected() {
    assertThatThrownBy(() -> select(Tier.QUICK, "*IT", "Typo").filter(List.of(sample("TaggedIT"))))
        .hasMessageStartingWith("no test class matches 'Typo'");
  }
}
