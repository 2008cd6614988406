package io.vedette.node.subsystem.replication.master;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.node.subsystem.replication.common.ReplicationMessage.ReplicaAck;
import io.vedette.protocol.psync.Replconf;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Tests that archivers and backups neither count as replicas nor hold up a master. */
class BackupConnectionTest {
  private static final String ARCHIVER = "REPLCONF capa " + Replconf.ARCHIVER;
  private static final long PEER_SESSION = 2;

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();
  private final ShardRig.Connection peer = rig.connect();
  private final ConnectedReplicas replicas = rig.replication.replicas();

  private void followStream() {
    peer.send(ARCHIVER);
    peer.send("PSYNC " + rig.replication.history().id() + " " + (rig.log.offset() + 1));
  }

  private void requestSnapshot() {
    peer.send("REPLCONF capa eof rdb-only 1");
    peer.send("PSYNC ? -1");
  }

  /** Writes more than a link accepts without reporting progress. */
  private void writeValues() {
    Random random = new Random(1);
    for (int i = 0; i < 200; i++) {
      byte[] value = new byte[16 << 10];
      random.nextBytes(value);
      client.send("SET key" + i + " " + HexFormat.of().formatHex(value));
    }
  }

  private void pass(long durationMs) {
    for (long endMs = rig.nowMs + durationMs; rig.nowMs < endMs; rig.nowMs += 100) {
      rig.replication.tick(rig.nowMs);
    }
  }

  private boolean isPeerConnected() {
    return replicas.progress(PEER_SESSION) != null;
  }

  @Test
  void anArchiverConfirmsNoWriteAndDelaysNoShutdown() {
    followStream();
    client.send("SET a 1");
    long offset = rig.log.offset();
    assertThat(replicas.offsets().haveAllAcknowledged(offset)).isTrue();
    assertThat(replicas.isAnyBehind(0)).isFalse();

    rig.inTurn(() -> rig.replication.on(new ReplicaAck(PEER_SESSION, offset, offset), rig.nowMs));
    assertThat(replicas.offsets().acknowledged(offset)).isZero();
    assertThat(replicas.offsets().fsynced(offset)).isZero();
    assertThat(replicas.offsets().highestOffset()).isEqualTo(-1);
    assertThat(replicas.offsets().goodReplicaCount(rig.nowMs)).isZero();
    assertThat(replicas.attached()).isEmpty();
  }

  @Test
  void aStalledArchiverCannotHoldMoreThanTheBacklog() {
    rig.log.resizeBacklog(1 << 20);
    followStream();
    client.send("SET a 1");
    pass(120_000);
    assertThat(isPeerConnected()).isTrue();

    writeValues();
    pass(6_000);
    assertThat(isPeerConnected()).isFalse();
  }

  @Test
  void aBackupIsNotListedAsAReplicaAndDoesNotRetainTheLog() {
    rig.log.resizeBacklog(1 << 20);
    writeValues();
    requestSnapshot();
    pass(1_000);
    long snapshotOffset = rig.log.offset();
    writeValues();

    assertThat(isPeerConnected()).isTrue();
    assertThat(replicas.attached()).isEmpty();
    assertThat(rig.log.firstOffset()).isGreaterThan(snapshotOffset);
  }

  @Test
  void aStalledBackupIsDisconnected() {
    writeValues();
    requestSnapshot();
    pass(15_000);
    assertThat(isPeerConnected()).isTrue();
    pass(10_000);
    assertThat(isPeerConnected()).isFalse();
  }

  @Test
  void aSlowBackupStaysConnected() {
    writeValues();
    requestSnapshot();
    for (int i = 0; i < 4; i++) {
      pass(15_000);
      rig.replication.on(new ReplicationMessage.PayloadSent(PEER_SESSION, 1), rig.nowMs);
    }
    assertThat(isPeerConnected()).isTrue();
  }

  @Test
  void aStalledBackupIsDisconnectedWhenAReplicaNeedsASnapshot() {
    writeValues();
    requestSnapshot();
    pass(1_000);
    rig.connect().send("PSYNC ? -1");
    pass(6_000);

    assertThat(isPeerConnected()).isFalse();
    assertThat(replicas.progress(3).state()).isNotEqualTo(ReplicaProgress.State.WAITING);
  }

  @Test
  void aSlowBackupIsDisconnectedAfterAReplicaHasWaited30Seconds() {
    writeValues();
    requestSnapshot();
    pass(1_000);
    rig.connect().send("PSYNC ? -1");
    for (int second = 0; second < 32; second++) {
      assertThat(isPeerConnected() || second > 28).isTrue();
      pass(1_000);
      rig.replication.on(new ReplicationMessage.PayloadSent(PEER_SESSION, 1), rig.nowMs);
    }

    assertThat(isPeerConnected()).isFalse();
    assertThat(replicas.progress(3).state()).isNotEqualTo(ReplicaProgress.State.WAITING);
  }

  @Test
  void aWaitingReplicaGetsItsSnapshotAfterAnotherTransferIsAborted() {
    writeValues();
    requestSnapshot();
    pass(1_000);
    rig.connect().send("PSYNC ? -1");

    replicas.abortTransferForMemory();
    pass(1_000);

    assertThat(replicas.progress(3).state()).isNotEqualTo(ReplicaProgress.State.WAITING);
  }

  @Test
  void anArchiverThatMissedTheBacklogGetsNoSnapshot() {
    rig.log.resizeBacklog(1 << 20);
    writeValues();
    peer.send(ARCHIVER);
    peer.send("PSYNC " + rig.replication.history().id() + " 1");
    assertThat(replicas.progress(PEER_SESSION).state()).isNotEqualTo(ReplicaProgress.State.WAITING);

    pass(1_000);
    assertThat(replicas.refusedPartialResyncs()).isEqualTo(1);
    assertThat(replicas.fullResyncs()).isZero();
  }

  @Test
  void aBackupWaitsWhileAReplicaReceivesItsSnapshot() {
    writeValues();
    requestSnapshot();
    rig.connect().send("PSYNC ? -1");
    pass(200);

    assertThat(replicas.progress(3).state()).isEqualTo(ReplicaProgress.State.RECEIVING);
    assertThat(replicas.progress(PEER_SESSION).state()).isEqualTo(ReplicaProgress.State.WAITING);
  }

  @Test
  void anArchiverIsDisconnectedBeforeItsLagExhaustsTheMemory() {
    rig.log.resizeBacklog(1 << 20);
    followStream();
    writeValues();
    replicas.freeMemory(() -> 8 << 20);
    pass(100);
    assertThat(isPeerConnected()).isTrue();
    replicas.freeMemory(() -> 4 << 20);
    pass(100);
    assertThat(isPeerConnected()).isFalse();
    assertThat(replicas.throttlesWrites()).isFalse();
  }
}
