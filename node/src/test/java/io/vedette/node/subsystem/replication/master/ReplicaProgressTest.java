package io.vedette.node.subsystem.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.replication.common.ReplicationMessage.ReplicaAck;
import io.vedette.protocol.psync.Replconf;
import org.junit.jupiter.api.Test;

class ReplicaProgressTest {
  private static final long TIMEOUT_MS = 60_000;

  private final ReplicationLog log = new ReplicationLog(0, 0);
  private final ReplicaProgress replica = new ReplicaProgress(1, "host", 0);

  private void receivesSnapshot() {
    replica.markWaitingForSnapshot();
    replica.onSnapshotStarted(log.read(0), 0);
    replica.snapshotSent(0);
  }

  @Test
  void countsAsAGoodReplicaOnceItHasReceivedItsSnapshot() {
    assertThat(replica.isGood(1000, 0)).isFalse();
    receivesSnapshot();
    assertThat(replica.isGood(1000, 0)).isTrue();
    assertThat(replica.isGood(1000, 1001)).isFalse();
  }

  @Test
  void timesOutWhenItStopsAcknowledging() {
    receivesSnapshot();
    assertThat(replica.isTimedOut(TIMEOUT_MS, 2 * TIMEOUT_MS)).isFalse();
    replica.acknowledged(new ReplicaAck(1, 0, -1), 0, 0);
    assertThat(replica.isTimedOut(TIMEOUT_MS, TIMEOUT_MS + 1)).isTrue();
  }

  @Test
  void aReplicaThatUsedSyncNeverTimesOut() {
    replica.withoutReplyLine();
    receivesSnapshot();
    replica.acknowledged(new ReplicaAck(1, 0, -1), 0, 0);
    assertThat(replica.isTimedOut(TIMEOUT_MS, 2 * TIMEOUT_MS)).isFalse();
  }

  @Test
  void aPeerWithoutAStreamKeepsTheTicksRunningAfterItsSnapshot() {
    replica.markWaitingForSnapshot();
    replica.onSnapshotStarted(null, 0);
    replica.snapshotSent(0);
    assertThat(new ConnectedReplica(replica, null).idleUntilMs(0, 1_000)).isEqualTo(TickPacer.BUSY);
  }

  @Test
  void awaitsThePayloadUnlessItSupportsTheEofMarker() {
    replica.markWaitingForSnapshot();
    assertThat(replica.awaitsPayload()).isTrue();
    replica.onSnapshotStarted(log.read(0), 0);
    assertThat(replica.awaitsPayload()).isTrue();
    replica.announced(new Replconf.Capability("eof"));
    assertThat(replica.awaitsPayload()).isFalse();
  }
}
