package io.vedette.lint;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.lint.SourceTree.Source;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Checks style rules that the compiler and the formatter do not enforce, such as class naming and
 * the use of sleeps and timeouts in tests.
 */
class StyleTest {
  private static final Pattern UNFINISHED = Pattern.compile("\\b(TODO|FIXME|XXX)\\b");
  private static final Pattern SHAPELESS_NAME =
      Pattern.compile(".*(Manager|Helper|Helpers|Util|Utils|Impl)");
  private static final Pattern CLOCK =
      Pattern.compile(
          "System\\.(currentTimeMillis|nanoTime)\\(|Instant\\.now\\(|new Random\\(|"
              + "MonotonicClock|ThreadLocalRandom|Math\\.random\\(|new Thread\\(|Thread\\.of");

  private static final Pattern PROCESS_TEST =
      Pattern.compile(
          "deploy/tests/src/test/.*/(process|application|differential|network|dashboard|fuzz)/");

  /** Matches Awaitility's default timeout of ten seconds, and timeouts below a minute. */
  private static final Pattern IMPATIENT =
      Pattern.compile(
          "await\\(\\)\\s*\\.until|"
              + "TIMEOUT\\w* = (Duration\\.ofSeconds\\()?([0-5]?\\d(_000)?)\\)?;|"
              + "@Timeout\\([0-5]?\\d\\)");

  /** Matches a seed that differs between runs, or that exploration cannot change. */
  private static final Pattern OWN_SEED =
      Pattern.compile(
          "([sS]eed|SEED|Random\\().*System\\.(nanoTime|currentTimeMillis)|Math\\.random\\(|"
              + "new (Splittable)?Random\\(\\)|get(Long|Integer)\\(\"[a-z.]*seeds?\"|"
              + "static final .* = Seeds\\.");

  private static final Pattern MACHINE_PATH =
      Pattern.compile("(^|[^A-Za-z0-9._-])/(work|farm|root|home)/");

  private static final List<Source> SOURCES = SourceTree.all();
  private static final String THIS = "StyleTest";

  @Test
  void sourcesHaveNoMarkersOfUnfinishedWork() {
    assertThat(linesWith(source -> true, UNFINISHED)).isEmpty();
  }

  @Test
  void testsAwaitConditionsInsteadOfSleeping() {
    assertThat(linesWith(Source::isTest, Pattern.compile("Thread\\.sleep\\("))).isEmpty();
  }

  /** A wait ends when its condition holds, so a short timeout only makes a test flaky. */
  @Test
  void processTestsHaveGenerousTimeouts() {
    assertThat(
            SOURCES.stream()
                .filter(source -> PROCESS_TEST.matcher(source.path()).find())
                .filter(source -> IMPATIENT.matcher(source.text()).find())
                .map(Source::path))
        .isEmpty();
  }

  /** With fixed seeds, a failure points to a code change. */
  @Test
  void testsTakeTheirSeedsFromTheTestkit() {
    assertThat(linesWith(Source::isTest, OWN_SEED)).isEmpty();
  }

  @Test
  void pureClassesGetTimeRandomnessAndThreadsFromOutside() {
    assertThat(linesWith(source -> !source.isTest() && PurePackages.isPure(source), CLOCK))
        .isEmpty();
  }

  @Test
  void errorsAreRecognizedByTheirCodeInsteadOfTheirText() {
    Pattern comparison =
        Pattern.compile(
            "\\.(startsWith|contains|equals)\\(\"-?(ERR|NO[A-Z]+|OOM|TRYAGAIN|READONLY|UNKNOWN)[ \"]");
    assertThat(linesWith(source -> !source.isTest(), comparison)).isEmpty();
  }

  @Test
  void errorsAreHandledNotPrinted() {
    assertThat(linesWith(source -> true, Pattern.compile("\\.printStackTrace\\("))).isEmpty();
  }

  @Test
  void classNamesAreNotGeneric() {
    assertThat(
            SOURCES.stream()
                .filter(source -> SHAPELESS_NAME.matcher(source.simpleName()).matches())
                .map(Source::path))
        .isEmpty();
  }

  /**
   * Main class names are unique, so that a search finds one file. Tests may repeat names among
   * themselves.
   */
  @Test
  void classNamesAreUnique() {
    Map<String, List<Source>> byName =
        SOURCES.stream()
            .filter(source -> !source.simpleName().equals("package-info"))
            .collect(Collectors.groupingBy(Source::simpleName));
    assertThat(
            byName.values().stream()
                .filter(same -> same.size() > 1 && !same.stream().allMatch(Source::isTest))
                .flatMap(same -> same.stream().map(Source::path)))
        .isEmpty();
  }

  @Test
  void sourcesHaveNoMachineSpecificPaths() {
    assertThat(linesWith(source -> true, MACHINE_PATH)).isEmpty();
  }

  @Test
  void everyPackageIsDocumented() {
    Set<String> described = packagesOf(source -> source.simpleName().equals("package-info"));
    Set<String> undescribed = packagesOf(source -> !source.isTest());
    undescribed.removeAll(described);
    assertThat(undescribed).isEmpty();
  }

  private static Set<String> packagesOf(Predicate<Source> which) {
    return SOURCES.stream()
        .filter(which)
        .map(Source::packageName)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static List<String> linesWith(Predicate<Source> which, Pattern pattern) {
    return SOURCES.stream()
        .filter(which)
        .filter(source -> !source.simpleName().equals(THIS))
        .flatMap(source -> source.linesWith(pattern))
        .toList();
  }
}
