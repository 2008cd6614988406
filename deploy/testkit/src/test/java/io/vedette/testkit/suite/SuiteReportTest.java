package io.vedette.testkit.suite;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.testkit.suite.TestResult.Status;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class SuiteReportTest {
  private final SuiteReport report = new SuiteReport(12);

  private List<String> add(String className, int seconds, Status status, String detail) {
    TestResult result = new TestResult(className + "#test", status, detail);
    return report.add(
        className, Duration.ofSeconds(seconds), Duration.ofSeconds(1), List.of(result));
  }

  @Test
  void theSummaryNamesTheTenSlowestClasses() {
    for (int seconds = 1; seconds <= 12; seconds++) {
      add("Class" + seconds, seconds, Status.PASSED, "");
    }
    assertThat(report.summary())
        .containsSequence("Slowest classes:", "  12.0 s  Class12")
        .endsWith("   3.0 s  Class3", "", "12 passed, 0 failed, 0 skipped");
    assertThat(report.hasFailures()).isFalse();
  }

  @Test
  void aPatternWithAMistypedMethodHasNoResult() {
    add("A", 1, Status.PASSED, "");
    assertThat(report.hasResultFor(new TestPattern("A#te*"))).isTrue();
    assertThat(report.hasResultFor(new TestPattern("A#tes"))).isFalse();
  }

  @Test
  void theSummaryNamesFailedAndSkippedTests() {
    add("A", 1, Status.SKIPPED, "no tool");
    assertThat(add("B", 1, Status.FAILED, "lost a write")).endsWith("  B#test", "    lost a write");
    assertThat(report.summary())
        .endsWith(
            "skipped: A#test (no tool)",
            "failed: B#test",
            "    lost a write",
            "0 passed, 1 failed, 1 skipped");
    assertThat(report.hasFailures()).isTrue();
  }
}
