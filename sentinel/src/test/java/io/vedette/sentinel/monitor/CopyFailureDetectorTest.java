package io.vedette.sentinel.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.CopyActivity;
import io.vedette.control.message.CopyRole;
import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CopyFailureDetectorTest {
  private static final int DOWN_AFTER_MS = 1_000;
  private static final CopyLocation COPY =
      new CopyLocation("node-1", new Endpoint("h1", 7001), new Endpoint("h1", 7100));
  private static final Shard SHARD =
      new Shard("shard-0", SlotSet.even(0, 1), 1, "node-1", 5, List.of(COPY));

  private final CopyFailureDetector copy = new CopyFailureDetector("shard-0", COPY, 0, 0);

  @Test
  void aMasterThatIsBlockedInAWriteStoppedServingBecauseOfItsDisk() {
    report(100);
    reportBlocked(DiskHealth.SLOW, CopyActivity.BUSY, 700);
    assertThat(copy.describeFailure(SHARD)).endsWith("a slow disk");
    reportBlocked(DiskHealth.STALLED, CopyActivity.BUSY, 2_200);
    assertThat(copy.describeFailure(SHARD)).endsWith("a stalled disk");
    reportBlocked(DiskHealth.FAILED, CopyActivity.IDLE, 10_200);
    assertThat(copy.describeFailure(SHARD)).endsWith("hung disk");
    assertThat(copy.stoppedServingMs(SHARD)).hasValue(100);
    report(11_000);
    assertThat(copy.stoppedServingMs(SHARD)).hasValue(11_000);
  }

  @Test
  void aCopyThatHasNeverReportedMayStillBeStarting() {
    assertThat(looksDown(DOWN_AFTER_MS)).isFalse();
    assertThat(looksDown(CopyFailureDetector.FIRST_REPORT_MS)).isTrue();
  }

  @Test
  void aNodeWithManyCopiesHasMoreTimeToStartThem() {
    assertThat(copy.checkDown(SHARD, DOWN_AFTER_MS, 100, 24_999)).isFalse();
    assertThat(copy.checkDown(SHARD, DOWN_AFTER_MS, 100, 25_000)).isTrue();
    report(100);
    assertThat(copy.checkDown(SHARD, DOWN_AFTER_MS, 100, 100 + DOWN_AFTER_MS)).isTrue();
  }

  @Test
  void aCopyThatHasReportedIsDownAfterTheConfiguredSilence() {
    report(100);
    assertThat(looksDown(100 + DOWN_AFTER_MS - 1)).isFalse();
    assertThat(looksDown(100 + DOWN_AFTER_MS)).isTrue();
  }

  @Test
  void aRefusedConnectionMeansDownOnlyIfThePortWasOpenBefore() {
    copy.onRefused(0);
    assertThat(looksDown(1)).isFalse();
    copy.onOpened();
    copy.onRefused(0);
    assertThat(looksDown(1)).isTrue();
    copy.onOpened();
    assertThat(looksDown(1)).isFalse();
  }

  @Test
  void aRefusalThatTheFirstReportHasOvertakenProvesNothing() {
    report(100);
    copy.onRefused(0);
    assertThat(copy.isRefused()).isFalse();
    copy.onRefused(0);
    assertThat(copy.isRefused()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "fin refuse, true",
    "fin wait refuse, true",
    "fin wait wait refuse, false",
    "fin refuse wait wait refuse, true",
    "fin report refuse, true",
    "fin open reset refuse, true",
    "fin open reset open reset refuse, false",
    "fin refuse open reset refuse, false",
    "fin refuse report refuse, false",
    "reset refuse, false"
  })
  void onlyARefusalSoonAfterAFinProvesAnExit(String events, boolean isDead) {
    long nowMs = 100;
    report(nowMs);
    copy.onOpened();
    for (String event : events.split(" ")) {
      switch (event) {
        case "fin" -> copy.onClosed(LivenessEnd.FIN, nowMs);
        case "reset" -> copy.onClosed(LivenessEnd.OTHER, nowMs);
        case "open" -> copy.onOpened();
        case "refuse" -> copy.onRefused(nowMs);
        case "report" -> report(nowMs);
        default -> nowMs += CopyFailureDetector.MAX_REFUSAL_AFTER_FIN_MS;
      }
    }
    assertThat(looksDown(nowMs)).isTrue();
    assertThat(copy.isDeadMaster(SHARD)).isEqualTo(isDead);
    assertThat(copy.describeFailure(SHARD)).endsWith(isDead ? "exited" : "refused connections");
  }

  @Test
  void aReportFromBeforeARefusalDoesNotReviveTheProcess() {
    report(100);
    copy.onOpened();
    copy.nextSeq(200);
    copy.onRefused(0);
    assertThat(copy.onReport(answer(copy.nextSeq(210) - 1), 220, 220)).isFalse();
    assertThat(looksDown(220)).isTrue();
  }

  @Test
  void theCopyWeightIsUpdatedEvenFromAnOutOfOrderReport() {
    long asksForWeight = copy.nextSeq(10);
    report(20);
    Optional<CopyWeight> weight = Optional.of(new CopyWeight(7, 0, List.of()));
    HealthReport late = answer(asksForWeight).with(new HealthReport.More(true, List.of(), weight));

    assertThat(copy.onReport(late, 30, 30)).isFalse();
    assertThat(copy.weight()).isEqualTo(weight);
  }

  private void reportBlocked(DiskHealth disk, CopyActivity activity, long nowMs) {
    HealthReport last = answer(copy.nextSeq(nowMs));
    copy.onReport(last.with(last.more().with(last.condition().with(disk, activity))), nowMs, nowMs);
  }

  private boolean looksDown(long nowMs) {
    return copy.checkDown(SHARD, DOWN_AFTER_MS, 0, nowMs);
  }

  private void report(long nowMs) {
    assertThat(copy.onReport(answer(copy.nextSeq(nowMs)), nowMs, nowMs)).isTrue();
  }

  private static HealthReport answer(long seq) {
    return answer(seq, 0);
  }

  private static HealthReport answer(long seq, long fsyncedOffset) {
    return new HealthReport(
        COPY.control(),
        "shard-0",
        "node-1",
        5,
        "r".repeat(40),
        seq,
        0,
        CopyRole.MASTER,
        1,
        TopologyVersion.NONE,
        new ReplicationProgress("0".repeat(40), 1, fsyncedOffset, fsyncedOffset, true),
        true,
        0,
        Optional.empty(),
        100,
        true,
        List.of(),
        new HealthReport.More(true, List.of(), Optional.empty()));
  }
}
