package io.vedette.testkit.suite;

import io.vedette.testkit.suite.TestResult.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Collects the results of a run, and formats its progress and its summary. Thread-safe. */
final class SuiteReport {
  private static final int SLOWEST_CLASSES = 10;
  private static final int MAX_FAILURE_LINES = 40;
  private static final int MAX_LINE_LENGTH = 400;

  /**
   * The summary repeats the start of each failure, because CI services keep only the end of a log.
   */
  private static final int MAX_SUMMARY_LINES = 12;

  private record ClassResult(String name, Duration elapsed, Duration cpu, List<TestResult> tests) {}

  private final int classCount;
  private final List<ClassResult> classes = new ArrayList<>();
  private int finishedCount;

  SuiteReport(int classCount) {
    this.classCount = classCount;
  }

  /** Records a finished class, and returns the lines that report it. */
  synchronized List<String> add(
      String className, Duration elapsed, Duration cpu, List<TestResult> tests) {
    finishedCount++;
    if (tests.isEmpty()) {
      return List.of();
    }
    classes.add(new ClassResult(className, elapsed, cpu, tests));
    List<TestResult> failures = with(Status.FAILED, tests.stream());
    List<String> lines = new ArrayList<>();
    lines.add(
        format(
            "[%3d/%d] %6.1f s  %6.1f s CPU  %s%s",
            finishedCount,
            classCount,
            elapsed.toMillis() / 1000.0,
            cpu.toMillis() / 1000.0,
            className,
            failures.isEmpty() ? "" : " FAILED"));
    for (TestResult failure : failures) {
      lines.add("  " + failure.name());
      lines.addAll(detailLines(failure, MAX_FAILURE_LINES));
    }
    return lines;
  }

  synchronized boolean hasResultFor(TestPattern pattern) {
    return classes.stream()
        .anyMatch(type -> type.tests().stream().anyMatch(it -> pattern.matches(type.name(), it)));
  }

  synchronized boolean hasFailures() {
    return !with(Status.FAILED, tests()).isEmpty();
  }

  /** Returns the slowest classes, the tests that did not pass, and the counts. */
  synchronized List<String> summary() {
    List<String> lines = new ArrayList<>(List.of("", "Slowest classes:"));
    slowestFirst()
        .limit(SLOWEST_CLASSES)
        .forEach(
            it -> lines.add(format("%6.1f s  %s", it.elapsed().toMillis() / 1000.0, it.name())));
    lines.add("");
    List<TestResult> skipped = with(Status.SKIPPED, tests());
    List<TestResult> failed = with(Status.FAILED, tests());
    skipped.forEach(it -> lines.add("skipped: " + it.name() + " (" + it.detail() + ")"));
    for (TestResult failure : failed) {
      lines.add("failed: " + failure.name());
      lines.addAll(detailLines(failure, MAX_SUMMARY_LINES));
    }
    int passed = with(Status.PASSED, tests()).size();
    lines.add(passed + " passed, " + failed.size() + " failed, " + skipped.size() + " skipped");
    return lines;
  }

  /** Returns the durations of this run in the format of {@link ExpectedDurations}. */
  synchronized List<String> durations() {
    return Stream.concat(
            Stream.of(
                "# The suite starts the longest classes first. Each run writes this file to its log directory.",
                "# SECONDS CLASS CPU_SECONDS"),
            slowestFirst()
                .filter(it -> it.elapsed().toSeconds() >= ExpectedDurations.MIN_SECONDS)
                .map(it -> it.elapsed().toSeconds() + " " + it.name() + " " + it.cpu().toSeconds()))
        .toList();
  }

  private static List<String> detailLines(TestResult failure, int maxLines) {
    return failure
        .detail()
        .lines()
        .limit(maxLines)
        .map(it -> "    " + it.substring(0, Math.min(it.length(), MAX_LINE_LENGTH)))
        .toList();
  }

  private Stream<ClassResult> slowestFirst() {
    return classes.stream().sorted(Comparator.comparing(ClassResult::elapsed).reversed());
  }

  private Stream<TestResult> tests() {
    return classes.stream().flatMap(it -> it.tests().stream());
  }

  private static List<TestResult> with(Status status, Stream<TestResult> tests) {
    return tests.filter(it -> it.status() == status).toList();
  }

  private static String format(String format, Object... arguments) {
    return String.format(Locale.ROOT, format, arguments);
  }
}
