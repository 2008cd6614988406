package io.vedette.node.subsystem.slots;

import static io.vedette.node.subsystem.slots.MigratingKeysRig.in;
import static io.vedette.node.subsystem.slots.MigratingKeysRig.out;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.SlotMoveProgress.Stage;
import io.vedette.node.engine.ShardRig.Connection;
import io.vedette.node.subsystem.snapshot.FakeSnapshotSaver;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.store.command.ProxySocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class MigratingKeysReplicationTest {
  private final MigratingKeysRig rig = new MigratingKeysRig();
  private final Connection client = rig.shard.connect();

  private static String moved(String key) {
    int slot = KeyPlacement.DEFAULT.slotOf(key.getBytes(StandardCharsets.US_ASCII));
    return "-MOVED " + slot + " 127.0.0.1:7001";
  }

  @Test
  void importedKeysAreHiddenUntilTheHandover() {
    client.send("SET " + out(0) + " 1");
    rig.arriving();
    client.client.session().proxy(new ProxySocket("p"));
    client.send("SET " + in(0) + " 1 PX 50");
    client.send("SET " + in(1) + " 1");
    assertThat(client.send("DBSIZE")).isEqualTo(":1");
    assertThat(client.send("KEYS *")).isEqualTo("*1 $" + out(0).length() + " " + out(0));
    assertThat(client.send("SCAN 0")).startsWith("*2 $1 0 *1 ");
    assertThat(client.send("RANDOMKEY")).endsWith(out(0));
    rig.passMs(100);
    rig.shard.tick();
    assertThat(rig.shard.keyspace.size()).isEqualTo(3);
    assertThat(rig.hidden.progress()).isEmpty();
    rig.arrived();
    client.client.session().proxy(null);
    assertThat(client.send("DBSIZE")).isEqualTo(":3");
    rig.shard.tick();
    assertThat(client.send("DBSIZE")).isEqualTo(":2");
  }

  @Test
  void keysOfMovedSlotsAreHiddenAndDeleted() {
    for (int i = 0; i < 500; i++) {
      client.send("SET " + in(i) + " " + i);
      client.send("SET " + out(i) + " " + i);
    }
    rig.leaving();
    assertThat(client.send("DBSIZE")).isEqualTo(":1000");
    client.send("CONFIG SET notify-keyspace-events KEA");
    long before = rig.shard.log.offset();
    rig.left();
    assertThat(client.send("DBSIZE")).isEqualTo(":500");
    assertThat(rig.hidden.progress().getFirst().stage()).isEqualTo(Stage.DELETING);
    assertThat(rig.hidden.progress().getFirst().keys()).isEqualTo(500);
    rig.shard.state.publishRefusal = Refusal.parse("READONLY");
    rig.passMs(100);
    assertThat(rig.shard.keyspace.size()).isEqualTo(1000);
    rig.shard.state.publishRefusal = null;
    rig.passMs(100);
    assertThat(rig.shard.keyspace.size()).isEqualTo(500);
    assertThat(rig.hidden.progress().getFirst().stage()).isEqualTo(Stage.CLEAN);
    assertThat(rig.hidden.progress().getFirst().keys()).isZero();
    assertThat(client.send("DBSIZE")).isEqualTo(":500");
    String stream = rig.shard.logged(before);
    assertThat(stream).contains("UNLINK", " " + in(0) + " ").doesNotContain(" " + out(0) + " ");
    rig.over();
    assertThat(rig.hidden.progress()).isEmpty();
  }

  @Test
  void keysOfAFinishedMoveInAnOldSnapshotAreHiddenAndDeleted() {
    // The data that a restarted copy loads before it gets its first topology.
    client.send("MSET " + in(0) + " 1 " + out(0) + " 1");
    long before = rig.shard.log.offset();
    rig.over();
    rig.hidden.tick();
    assertThat(client.send("DBSIZE")).isEqualTo(":1");
    assertThat(client.send("KEYS *")).startsWith("*1 ").endsWith(out(0));
    assertThat(client.send("SCAN 0")).startsWith("*2 $1 0 *1 ");
    rig.passMs(10);
    rig.hidden.tick();
    assertThat(rig.shard.keyspace.size()).isOne();
    assertThat(rig.shard.logged(before))
        .containsPattern("UNLINK \\S+ " + in(0) + " .* vedette-migrated:\\d+$");
    assertThat(client.send("DBSIZE")).isEqualTo(":1");
  }

  @Test
  void aPromotedReplicaDeletesKeysOfAFinishedMove() {
    becomeReplicaThatMissedTheDeletion();
    long before = rig.shard.log.offset();
    rig.promoted();
    assertThat(rig.shard.connect().send("DBSIZE")).isEqualTo(":1");
    rig.passMs(100);
    assertThat(rig.shard.keyspace.size()).isOne();
    assertThat(rig.shard.logged(before))
        .containsPattern("UNLINK \\S+ " + in(0) + " .* vedette-migrated:\\d+$");
  }

  @Test
  void theDeletionOfOtherShardsKeysIsReported() {
    List<String> warnings = new ArrayList<>();
    rig.shard.keyspace.dropped().reportTo(warnings::add);
    becomeReplicaThatMissedTheDeletion();
    rig.promoted();
    rig.passMs(100);
    rig.hidden.tick();
    assertThat(warnings).containsExactly("Dropped keys in slots that other shards own: 1 in total");
  }

  @Test
  void aPromotedReplicaKeepsKeysOfAnImport() {
    becomeReplicaThatMissedTheDeletion();
    rig.returning();
    rig.promoted();
    rig.passMs(100);
    assertThat(rig.shard.keyspace.size()).isEqualTo(2);
  }

  @Test
  void theSweepAfterAPromotionSkipsAnImportThatStartsLater() {
    becomeReplicaThatMissedTheDeletion();
    rig.promoted();
    rig.returning();
    rig.passMs(100);
    assertThat(rig.shard.keyspace.size()).isEqualTo(2);
  }

  @Test
  void aPromotedReplicaKeepsAllKeysUntilSlotsHaveMoved() {
    client.send("MSET " + in(0) + " 1 " + out(0) + " 1");
    rig.arriving();
    rig.replaced();
    rig.moveEnded();
    rig.promoted();
    rig.passMs(100);
    assertThat(rig.shard.keyspace.size()).isEqualTo(2);
  }

  private void becomeReplicaThatMissedTheDeletion() {
    client.send("MSET " + in(0) + " 1 " + out(0) + " 1");
    rig.leaving();
    rig.left();
    rig.replaced();
    rig.moveEnded();
    rig.hidden.tick();
    rig.passMs(100);
    assertThat(rig.shard.keyspace.size()).isEqualTo(2);
  }

  @Test
  void aCancelledFirstMoveEndsWhenItsDeletionIsSaved() {
    FakeSnapshotSaver saver = new FakeSnapshotSaver();
    rig.shard.replication.persistence().attach(saver);
    client.send("SET " + in(0) + " 1");
    rig.dropping();
    rig.passMs(10);
    assertThat(rig.shard.keyspace.size()).isZero();
    assertThat(rig.hidden.progress().getFirst().stage()).isEqualTo(Stage.DELETING);
    rig.hidden.tick();
    saver.complete();
    assertThat(rig.hidden.progress().getFirst().stage()).isEqualTo(Stage.CLEAN);
  }

  @Test
  void directClientsGetMovedForMigratedKeys() {
    rig.leaving();
    assertThat(client.send("SET " + in(0) + " 1")).isEqualTo("+OK");
    rig.left();
    assertThat(client.send("GET " + in(0))).isEqualTo(moved(in(0)));
    assertThat(client.send("MGET " + out(0) + " " + in(1))).isEqualTo(moved(in(1)));
    assertThat(client.send("EVAL 'return 1' 1 " + in(0))).isEqualTo(moved(in(0)));
    assertThat(client.send("SET " + out(0) + " 1")).isEqualTo("+OK");
    client.send("MULTI");
    assertThat(client.send("INCR " + in(0))).isEqualTo(moved(in(0)));
    assertThat(client.send("EXEC")).startsWith("-EXECABORT");
    client.client.session().proxy(new ProxySocket("p"));
    assertThat(client.send("GET " + out(0))).isEqualTo("$1 1");
  }

  @Test
  void execReturnsMovedIfItsKeysMigratedAfterQueuing() {
    client.send("MULTI");
    client.send("SET " + in(0) + " 1");
    rig.leaving();
    rig.left();
    assertThat(client.send("EXEC")).isEqualTo(moved(in(0)));
    assertThat(client.send("GET " + out(0))).isEqualTo("$-1");
  }

  @Test
  void aBlockedClientIsNotifiedWhenItsKeyMoves() {
    rig.leaving();
    Connection staying = rig.shard.connect();
    client.send("BLPOP " + in(0) + " 0");
    staying.send("BLPOP " + out(0) + " 0");
    rig.left();
    assertThat(client.take()).isEqualTo(moved(in(0)));
    assertThat(client.send("PING")).isEqualTo("+PONG");
    assertThat(staying.take()).isEmpty();
    client.send("RPUSH " + out(0) + " a");
    assertThat(staying.take()).endsWith("a");
  }

  @Test
  void watchedKeysThatLeaveCountAsChanged() {
    rig.leaving();
    Connection staying = rig.shard.connect();
    client.send("WATCH " + in(0));
    staying.send("WATCH " + out(0));
    rig.left();
    client.send("MULTI");
    client.send("SET " + out(1) + " 1");
    assertThat(client.send("EXEC")).isEqualTo("*-1");
    staying.send("MULTI");
    staying.send("SET " + out(1) + " 1");
    assertThat(staying.send("EXEC")).isEqualTo("*1 +OK");
  }

  @Test
  void clientSideCachesAreInvalidated() {
    rig.leaving();
    client.send("HELLO 3");
    client.send("CLIENT TRACKING ON");
    client.send("GET " + in(0));
    rig.left();
    assertThat(client.take()).isEqualTo(">2 $10 invalidate _");
  }
}
