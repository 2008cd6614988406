package io.vedette.drill.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.drill.check.Check;
import io.vedette.drill.check.Findings;
import io.vedette.drill.check.Outcome;
import io.vedette.drill.check.Violation;
import io.vedette.drill.fault.ChaosFault;
import io.vedette.drill.fault.FaultRunner.Event;
import io.vedette.drill.workload.ChaosWorkload;
import io.vedette.drill.workload.Statistics;
import io.vedette.runtime.json.Json;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ChaosReportTest {
  private static final String MARKUP = "<script>\"&";
  private static final ZonedDateTime AT = ZonedDateTime.parse("2026-01-01T00:00:00Z");
  private static final ChaosOptions OPTIONS =
      new ChaosOptions(7, 60, 1000, Set.of(ChaosFault.HANDOVER), "", 120);

  private long nowMs;
  private final Findings findings = new Findings(() -> nowMs, _ -> {});
  private final Statistics statistics = new Statistics(() -> nowMs);

  private ChaosReport report() {
    return new ChaosReport(
        OPTIONS,
        "majority",
        nowMs,
        List.of(
            new Event(ChaosFault.HANDOVER, MARKUP, 0, 1, ""),
            new Event(ChaosFault.RESHARD, "", 1, 2, MARKUP)),
        Map.of(ChaosFault.RESHARD, MARKUP),
        statistics,
        findings.results());
  }

  @Test
  void onlyAViolationTurnsTheVerdictRed() {
    findings.skip(Check.LOCK_TABLES, "not reported");
    assertThat(report().hasPassed()).isTrue();
    findings.add(new Violation(Check.ATOMICITY, "half a transfer"));
    assertThat(report().text())
        .contains(
            "half a transfer", "not checked", "verdict: red", "--seed 7", "--faults handover");
    assertThat(Json.write(report().json()))
        .contains("\"verdict\":\"red\"", "\"atomicity\":{\"status\":\"failed\",\"violations\":1");
  }

  @Test
  void thePageEscapesTextFromTheCluster() {
    findings.add(new Violation(Check.ATOMICITY, MARKUP));
    statistics.addError(MARKUP);
    assertThat(ChaosPage.of(report(), AT))
        .contains("&lt;script&gt;&quot;&amp;")
        .doesNotContain("<script");
  }

  @Test
  void thePageOfALongDrillStaysSmall() {
    for (nowMs = 0; nowMs < 86_400_000; nowMs += 1000) {
      statistics.addOperation(ChaosWorkload.RENAME, Outcome.CONFIRMED);
    }
    assertThat(ChaosPage.of(report(), AT)).hasSizeLessThan(50_000);
  }

  @Test
  void theDefaultPolicyIsNoWeakerThanTheDatabasePolicy() {
    assertThat(OPTIONS.policy("no")).isEqualTo("majority");
    assertThat(OPTIONS.policy("disk")).isEqualTo("majority-disk");
    assertThat(OPTIONS.policy("majority-disk")).isEqualTo("majority-disk");
  }
}
