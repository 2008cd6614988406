package io.vedette.node.subsystem.replication.master;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.PersistenceReport;
import io.vedette.node.subsystem.replication.common.PersistenceReport.Mode;
import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.node.subsystem.snapshot.FakeSnapshotSaver;
import io.vedette.protocol.psync.MasterEpoch;
import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ShardPersistenceTest {
  private static final long SESSION = 77;

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardPersistence persistence = rig.replication.persistence();
  private final FakeSnapshotSaver saver = new FakeSnapshotSaver();

  /** Connects a replica, then writes a key; returns the offset of that write. */
  private long writeWithReplica(String... handshake) {
    replconf(List.of(handshake));
    String history = rig.replication.history().id();
    rig.replication.requests().psync(SESSION, "host", ShardRig.unread(), history, 1, rig.nowMs);
    rig.connect().send("SET a 1");
    return rig.log.offset();
  }

  private long writeWithCopy() {
    return writeWithReplica("vedette-copy", "c".repeat(40), "listening-port", "7001");
  }

  private Optional<String> replconf(List<String> arguments) {
    return rig.replication
        .requests()
        .replconf(SESSION, "host", ShardRig.unread(), arguments, rig.nowMs);
  }

  private void report(long applied, long fsynced, Mode mode, long saved, boolean isFailing) {
    receive(new PersistenceReport(mode, saved, isFailing).acknowledgement(applied, fsynced));
  }

  private void receive(byte[] acknowledgement) {
    try {
      rig.replication.on(new ReplicaInput(SESSION).parse(acknowledgement), rig.nowMs);
    } catch (ProtocolException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void anOffsetIsPersistedOnceMasterAndReplicaHaveSavedSnapshots() {
    persistence.attach(saver);
    long offset = writeWithCopy();
    persistence.requestSnapshot(offset);
    assertThat(rig.logged(offset)).contains("SAVE:" + offset);
    report(offset, -1, Mode.SNAPSHOT, offset, false);
    assertThat(isPersisted(offset, offset, 1)).isFalse();
    saver.complete();
    assertThat(isPersisted(offset, offset, 1)).isTrue();
    assertThat(isPersisted(offset, offset, 2)).isFalse();
    report(offset, -1, Mode.SNAPSHOT, offset - 1, true);
    assertThat(isPersisted(offset, offset, 1)).isFalse();
    assertThat(persistence.failure().orElseThrow()).contains("replica host:7001");
  }

  @Test
  void anOffsetIsPersistedOnAnAofReplicaOnlyAfterItsFsync() {
    long offset = writeWithCopy();
    report(offset, -1, Mode.AOF, -1, false);
    assertThat(isPersisted(offset, -1, 1)).isFalse();
    report(offset, offset, Mode.AOF, -1, false);
    assertThat(isPersisted(offset, -1, 1)).isTrue();
  }

  @Test
  void persistenceOnAnOlderReleaseReplicaIsInferredFromItsAck() {
    long offset = writeWithCopy();
    assertThat(isPersisted(offset, -1, 1)).isFalse();
    receive(Replconf.acknowledgement(offset, -1));
    assertThat(isPersisted(offset, -1, 1)).isTrue();
    receive(Replconf.acknowledgement(offset, 0));
    assertThat(isPersisted(offset, -1, 1)).isFalse();
  }

  @Test
  void announcesTheFirstSnapshotOfAnyCopy() {
    long offset = writeWithCopy();
    persistence.announceIfChanged();
    report(offset, -1, Mode.SNAPSHOT, offset, false);
    persistence.announceIfChanged();
    persistence.announceIfChanged();
    assertThat(rig.logged(offset)).containsOnlyOnce("MEMORY_ONLY").containsOnlyOnce("ON_DISK");
  }

  @Test
  void aRestartedCopyAppendsNothingUntilItBecomesMaster() {
    long offset = 1_000;
    String id = "a".repeat(40);
    rig.replication.restore(new RecoveredState.History(id, "0".repeat(40), -1, offset, 0), 1);
    persistence.announceIfChanged();
    persistence.requestSnapshot(offset);
    persistence.requestFsync(offset);
    assertThat(rig.log.offset()).isEqualTo(offset);
    rig.replication.becomeMaster(2);
    persistence.announceIfChanged();
    assertThat(rig.logged(offset)).containsOnlyOnce("MEMORY_ONLY");
  }

  @Test
  void anExternalReplicaDoesNotCountTowardPersistence() {
    long offset = writeWithReplica("listening-port", "7001");
    receive(Replconf.acknowledgement(offset, -1));
    assertThat(isPersisted(offset, -1, 1)).isFalse();
  }

  @Test
  void aReplicaSavesOnRequestAndReportsIt() {
    persistence.attach(saver);
    rig.replication.follow(new Endpoint("127.0.0.1", 1), 0, rig.nowMs);
    LinkEvent.Origin origin = new LinkEvent.Origin(MasterEpoch.NONE, List.of(), -1);
    rig.replication.on(
        new ReplicationMessage.FromMaster(new LinkEvent.Continued(1, null, origin)), rig.nowMs);
    assertThat(rig.asked.toString()).contains("mode=SNAPSHOT, savedOffset=-1");
    CommandBatch batch = new CommandBatch();
    batch.addCommand(
        Stream.of("REPLCONF", "GETACK", "SAVE:12").map(word -> word.getBytes(US_ASCII)).toList());
    rig.replication.on(
        new ReplicationMessage.FromMaster(new LinkEvent.Stream(1, batch)), rig.nowMs);
    saver.complete();
    rig.replication.tick(rig.nowMs);
    assertThat(rig.asked.getLast()).contains("mode=SNAPSHOT, savedOffset=12");
  }

  @Test
  void aSlotSnapshotIsFollowedByTheScriptsOfScriptLoad() {
    ShardRig.Connection client = rig.connect();
    client.send("SCRIPT LOAD 'return 1'");
    client.send("EVAL 'return 2' 0");
    rig.replication.requests().setExportedSlots(_ -> SlotSet.even(0, 2));
    replconf(List.of("vedette-slots", "0-10", "capa", "eof"));
    rig.replication.requests().psync(SESSION, "host", ShardRig.unread(), "?", -1, rig.nowMs);
    long offset = rig.log.offset();
    rig.replication.tick(rig.nowMs + 1_000);
    assertThat(rig.logged(offset)).contains("kept-script:return 1").doesNotContain("return 2");
  }

  private boolean isPersisted(long offset, long snapshotOffset, int replicas) {
    return persistence.isPersisted(offset, snapshotOffset)
        && rig.replication.replicas().attached().stream()
                .filter(replica -> ShardPersistence.hasPersisted(replica, offset, snapshotOffset))
                .count()
            >= replicas;
  }
}
