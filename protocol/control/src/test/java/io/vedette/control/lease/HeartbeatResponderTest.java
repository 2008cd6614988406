package io.vedette.control.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.CopyActivity;
import io.vedette.control.message.CopyRole;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.HealthCheck;
import io.vedette.control.message.HealthReport;
import io.vedette.control.message.Heartbeat;
import io.vedette.control.message.HeartbeatReply;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HeartbeatResponderTest {
  private static final Endpoint ANY = new Endpoint("h", 1);

  private final HeartbeatResponder responder = new HeartbeatResponder();

  private static HealthCheck check(long seq) {
    return new HealthCheck(ANY, "shard-0", seq, 1, -1, 1_000);
  }

  private static HealthReport report(long seq, long clockMs) {
    return new HealthReport(
        ANY,
        "shard-0",
        "node-1",
        5,
        "r".repeat(40),
        seq,
        clockMs,
        CopyRole.MASTER,
        1,
        TopologyVersion.NONE,
        ReplicationProgress.EMPTY,
        true,
        0,
        Optional.empty(),
        100,
        true,
        List.of(),
        new HealthReport.More(true, List.of(), Optional.empty()));
  }

  private Optional<HeartbeatReply> heartbeat(long seq, long knownRevision, long nowMs) {
    return new Heartbeat(ANY, List.of(new Heartbeat.Entry(check(seq), knownRevision)))
        .reply(check -> responder.onHeartbeat(check, nowMs));
  }

  @Test
  void doesNotReplyForACopyThatHasNotPublishedAReport() {
    assertThat(responder.onCheck(check(1), HeartbeatResponder.BUSY_MS)).isEmpty();
    assertThat(heartbeat(2, 1, HeartbeatResponder.BUSY_MS)).isEmpty();
  }

  @Test
  void repliesForABusyCopyUntilItPublishesOrHangs() {
    long revision = responder.publish(report(1, 0));
    assertThat(responder.onCheck(check(2), HeartbeatResponder.BUSY_MS - 1)).isEmpty();
    assertThat(responder.onCheck(check(3), HeartbeatResponder.BUSY_MS))
        .hasValueSatisfying(busy -> {
          assertThat(busy.seq()).isEqualTo(3);
          assertThat(busy.condition().activity()).isEqualTo(CopyActivity.BUSY);
          assertThat(busy.revision()).isGreaterThan(revision);
        });
    assertThat(responder.onCheck(check(4), HeartbeatResponder.MAX_RUNNING_MS - 1)).isPresent();
    assertThat(responder.onCheck(check(4), HeartbeatResponder.MAX_RUNNING_MS)).isEmpty();
    assertThat(heartbeat(5, revision, HeartbeatResponder.MAX_RUNNING_MS)).isEmpty();
    responder.publish(report(0, 61_000));
    assertThat(responder.onCheck(check(6), 61_100)).isEmpty();
    assertThat(heartbeat(7, revision, 61_100)).isPresent();
  }

  @Test
  void aThreadThatIsNotRunningCountsAsHungSooner() throws InterruptedException {
    Thread.ofPlatform().start(() -> responder.publish(report(1, 0))).join();
    assertThat(responder.onCheck(check(2), HeartbeatResponder.MAX_BUSY_MS - 1)).isPresent();
    assertThat(responder.onCheck(check(3), HeartbeatResponder.MAX_BUSY_MS)).isEmpty();
  }

  @Test
  void anIdleCopyThatConfirmsItsReportIsNeitherBusyNorHung() {
    long revision = responder.publish(report(1, 0));
    responder.republish(20_000);
    assertThat(responder.onCheck(check(2), 20_100)).isEmpty();
    assertThat(heartbeat(3, revision, 20_100).orElseThrow().unchanged()).hasSize(1);
  }

  @Test
  void aReportIsRepeatedUntilTheSentinelHasItsRevision() {
    long first = responder.publish(report(0, 0));
    assertThat(responder.publish(report(9, 100))).as("only the clock has changed").isEqualTo(first);
    HealthReport changed =
        report(0, 200).with(new HealthReport.More(false, List.of(), Optional.empty()));
    long second = responder.publish(changed);

    for (long seq = 1; seq <= 2; seq++) {
      assertThat(heartbeat(seq, first, 210).orElseThrow().changed())
          .containsExactly(changed.at(seq, 210).withRevision(second));
    }
    List<HeartbeatReply.Unchanged> unchanged =
        List.of(new HeartbeatReply.Unchanged("shard-0", 3, second));
    assertThat(heartbeat(3, second, 220))
        .contains(new HeartbeatReply(ANY, "node-1", 220, unchanged, List.of()));
  }

  @Test
  void aGrantReceivedAfterTheCopyReadTheClockRenewsTheLease() {
    Lease lease = new Lease(1);
    lease.appoint(1);
    responder.onCheck(new HealthCheck(ANY, "shard-0", 1, 1, 5_000, 1_000), 5_010);
    responder.renew(lease, 4_990);
    assertThat(lease.isHeld(5_500)).isTrue();
  }

  @Test
  void grantsQueuedForABusyCopyRenewItsLease() {
    Lease lease = new Lease(1);
    lease.appoint(1);
    responder.onCheck(new HealthCheck(ANY, "shard-0", 1, 1, 5_000, 1_000), 5_010);
    responder.onCheck(new HealthCheck(ANY, "shard-0", 2, 1, -1, 1_000), 5_020);
    assertThat(lease.isHeld(5_500)).isFalse();
    responder.renew(lease, 5_500);
    assertThat(lease.isHeld(5_500)).isTrue();
    assertThat(lease.isHeld(5_950)).as("from the echoed clock, less the drift").isFalse();
  }

  @Test
  void answersForAnIdleCopyThatItsChecksDoNotReach() {
    responder.publish(report(1, 0));
    assertThat(responder.onCheck(check(2), 100)).isEmpty();
    responder.republish(300);
    assertThat(responder.onCheck(check(3), 300)).isPresent();
    assertThat(responder.onCheck(check(4), 400)).isEmpty();
    responder.publish(report(4, 500));
    assertThat(responder.onCheck(check(5), 600)).isEmpty();
  }

  /**
   * Returns the disk's health in the answers to the heartbeats of a period, without repetitions.
   */
  private List<DiskHealth> diskReports(long fromMs, long toMs) {
    return LongStream.iterate(fromMs, ms -> ms <= toMs, ms -> ms + 200)
        .boxed()
        .flatMap(ms -> responder.onHeartbeat(check(ms), ms).stream())
        .map(it -> it.condition().disk())
        .distinct()
        .toList();
  }

  /** Returns for how long the write was seen to block. */
  private long duringAWrite(Runnable checks) {
    responder.publish(report(1, 0));
    LoopWriteMonitor.ofCurrentThread().onWriteStarted();
    long blockedMs;
    try {
      checks.run();
    } finally {
      blockedMs = LoopWriteMonitor.ofCurrentThread().onWriteEnded();
    }
    return blockedMs;
  }

  @Test
  void aBlockedWriteIsAStalledDiskAndNotADeadProcess() {
    long blockedMs =
        duringAWrite(() -> {
          assertThat(diskReports(0, 1_800)).containsExactly(DiskHealth.OK, DiskHealth.SLOW);
          assertThat(diskReports(2_000, 9_800)).containsExactly(DiskHealth.STALLED);
          assertThat(diskReports(10_000, 59_800)).containsExactly(DiskHealth.FAILED);
          assertThat(diskReports(60_000, 60_000)).isEmpty();
        });
    assertThat(blockedMs).isEqualTo(60_000);
    responder.publish(report(0, 60_100));
    assertThat(diskReports(60_200, 60_200)).containsExactly(DiskHealth.OK);
  }

  @Test
  void aPauseOfTheProcessDuringAWriteIsNotBlamedOnTheDisk() {
    duringAWrite(() -> {
      diskReports(0, 0);
      responder.onFence(2, 30_000);
      assertThat(diskReports(30_000, 30_000)).containsExactly(DiskHealth.OK);
    });
  }

  @Test
  void aBlockedMasterThatMustHandOverIsSilentUntilItIsReplaced() {
    duringAWrite(() -> {
      diskReports(0, 2_000);
      responder.onFence(2, 2_000);
      responder.onTopology(shard(2, "node-1"));
      assertThat(diskReports(2_200, 4_000)).isEmpty();
      responder.onTopology(shard(3, "node-2"));
      assertThat(diskReports(4_200, 4_200)).containsExactly(DiskHealth.FAILED);
    });
  }

  private static Shard shard(long epoch, String master) {
    return new Shard(
        "shard-0",
        SlotSet.even(0, 1),
        epoch,
        master,
        5,
        List.of(new CopyLocation(master, ANY, ANY)));
  }
}
