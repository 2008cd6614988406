package io.vedette.node.subsystem.slots;

import static io.vedette.node.subsystem.slots.MigratingKeysRig.MOVING;
import static io.vedette.node.subsystem.slots.MigratingKeysRig.in;
import static io.vedette.node.subsystem.slots.MigratingKeysRig.out;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.SlotMoveProgress.Stage;
import io.vedette.node.engine.ShardRig.Connection;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.SnapshotSize;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.SlotMove.Phase;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.scripts.CachedScript;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.snapshot.SnapshotIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SlotImportTest {
  private static final String HISTORY = "a".repeat(40);
  private static final long FREE_BYTES = 1000;

  private final MigratingKeysRig rig = new MigratingKeysRig();
  private final Connection client = rig.shard.connect();
  private final List<String> asked = new ArrayList<>();
  private int link;
  private boolean slicesWait;
  private boolean ownsSlots = true;
  private boolean areReplicasBehind;
  private boolean isReadOnly;
  private boolean isReading = true;
  private SlotImport copying;

  private final SlotImportContext importContext =
      new SlotImportContext() {
        @Override
        public void connect(int number, SlotMove move, Endpoint master, String id, long nextByte) {
          link = number;
          asked.add("connect " + nextByte);
        }

        @Override
        public void disconnect() {
          asked.add("disconnect");
        }

        @Override
        public void setReading(boolean isOn) {
          isReading = isOn;
        }

        @Override
        public boolean isReadOnly() {
          return isReadOnly;
        }

        @Override
        public void recycle(CommandBatch batch) {}

        @Override
        public void sendHeartbeat() {}

        @Override
        public void requestSlice() {
          if (!slicesWait) {
            copying.slice();
          }
        }

        @Override
        public boolean ownsSlots() {
          return ownsSlots;
        }

        @Override
        public boolean lacksMemory() {
          return false;
        }

        @Override
        public boolean reserveMemory(long bytes) {
          return bytes <= FREE_BYTES;
        }

        @Override
        public boolean areReplicasBehind() {
          return areReplicasBehind;
        }

        @Override
        public void logInfo(String text) {}
      };

  @BeforeEach
  void begin() {
    client.send("SET " + out(0) + " 1");
    client.send("SET " + in(9) + " stale");
    rig.arriving();
    copying =
        new SlotImport(
            new SlotMove(new TopologyVersion(1, 1), MOVING, "shard-1", "shard-0", Phase.COPYING),
            new Endpoint("127.0.0.1", 7001),
            importContext,
            new UnownedKeyCleaner(rig.shard.copy, rig.shard.replication, rig.shard::isScriptPaused),
            new ImportedKeys(rig.shard.copy, rig.shard.replication),
            rig.shard.commands,
            () -> 0);
    load();
  }

  /** Delivers the source master's snapshot, with a key of each kind. */
  private void load() {
    rig.passMs(30);
    copying.tick(rig.shard.nowMs);
    Keyspace data = new Keyspace(16, new Random(1), (database, key) -> {});
    put(data.database(0), in(0), Database.NO_EXPIRY);
    put(data.database(3), in(1), rig.shard.nowMs + 1);
    data.scripts().add("return 1".getBytes(ISO_8859_1), false);
    copying.onLink(
        new LinkEvent.Loaded(link, new SnapshotIdentity(HISTORY, 100, 0), data, null),
        rig.shard.nowMs);
  }

  private static void put(Database database, String key, long expiresAtMs) {
    byte[] bytes = key.getBytes(ISO_8859_1);
    database.putString(bytes, 0, bytes.length, bytes, 0, bytes.length, expiresAtMs);
  }

  private void stream(String commands) {
    CommandBatch batch = new CommandBatch();
    byte[] bytes = commands.getBytes(ISO_8859_1);
    batch.append(bytes, 0, bytes.length);
    try {
      new RequestParser().parse(batch, RespLimits.AUTHENTICATED);
    } catch (ProtocolException e) {
      throw new IllegalArgumentException(e);
    }
    copying.onLink(new LinkEvent.Stream(link, batch), rig.shard.nowMs);
  }

  private static String resp(String... words) {
    StringBuilder text = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    return text.toString();
  }

  @Test
  void aSnapshotThatDoesNotFitIsAbandonedAndRetriedLater() {
    copying.onFlushed();
    rig.passMs(30);
    long nowMs = rig.shard.nowMs;
    copying.tick(nowMs);
    asked.clear();
    copying.onLink(
        new LinkEvent.Receiving(link, 1, new SnapshotSize(900, 100, 5000, false), null), nowMs);
    assertThat(asked).isEmpty();
    copying.onLink(
        new LinkEvent.Receiving(link, 2, new SnapshotSize(900, 101, 5000, false), null), nowMs);
    copying.tick(nowMs + 9_000);
    assertThat(asked).containsExactly("disconnect");
    assertThat(copying.progress(true, "").toString()).contains("not enough memory");
    copying.tick(nowMs + 10_000);
    assertThat(asked).containsExactly("disconnect", "connect -1");
  }

  @Test
  void copiesKeysAndThenAppliesTheStreamOfTheSource() {
    assertThat(copying.progress(true, "").stage()).isEqualTo(Stage.FOLLOWING);
    assertThat(client.send("DBSIZE")).isEqualTo(":1");
    assertThat(rig.shard.keyspace.size()).isEqualTo(3);
    String set = resp("SET", in(2), "x");
    String del = resp("DEL", out(5), in(0));
    stream(set + del);
    assertThat(copying.reachedOffset()).isEqualTo(100 + set.length() + del.length());
    rig.passMs(50);
    rig.shard.tick();
    rig.arrived();
    assertThat(client.send("GET " + in(2))).isEqualTo("$1 x");
    assertThat(client.send("EXISTS " + in(0) + " " + in(9))).isEqualTo(":0");
    client.send("SELECT 3");
    assertThat(client.send("GET " + in(1))).isEqualTo("$-1");
  }

  @Test
  void scriptsAreImportedAndPropagatedToReplicas() {
    stream(resp("REPLCONF", "capa", "vedette-kept-script:return 1"));
    stream(resp("REPLCONF", "capa", "vedette-script:return 2") + resp("REPLCONF", "GETACK", "*"));
    List<CachedScript> scripts = rig.shard.keyspace.scripts().all();
    assertThat(scripts).extracting(CachedScript::isKept).containsExactly(true, false);
    assertThat(client.send("EVALSHA " + scripts.getFirst().sha() + " 0")).isEqualTo(":1");
    assertThat(client.send("EVALSHA " + scripts.getLast().sha() + " 0")).isEqualTo(":2");
    assertThat(rig.shard.logged(0))
        .contains("vedette-script:return 1", "kept-script:return 1", "vedette-script:return 2")
        .doesNotContain("GETACK");
  }

  @Test
  void importedWritesCountTowardsSavePoints() {
    stream(resp("SET", in(2), "x"));
    assertThat(rig.shard.stats.changes()).as("two by the client, three imported").isEqualTo(5);
  }

  @Test
  void theImportPausesWhileReplicasLag() {
    copying.onFlushed();
    areReplicasBehind = true;
    load();
    assertThat(rig.shard.keyspace.size()).isEqualTo(1);
    assertThat(copying.progress(true, "").stage()).isEqualTo(Stage.COPYING);
    areReplicasBehind = false;
    copying.tick(rig.shard.nowMs);
    assertThat(rig.shard.keyspace.size()).isEqualTo(3);
    assertThat(copying.progress(true, "").stage()).isEqualTo(Stage.FOLLOWING);
  }

  /**
   * The replication stream is read while the snapshot's keys are imported. Otherwise the source
   * master would have to buffer its writes meanwhile.
   */
  @Test
  void theStreamIsAppliedWhileKeysAreStillBeingImported() {
    copying.onFlushed();
    slicesWait = true;
    load();
    String append = resp("APPEND", in(0), "+");
    String copy = resp("COPY", in(0), in(1), "DB", "3", "REPLACE");
    stream(append + copy);
    assertThat(copying.reachedOffset()).isEqualTo(100 + append.length() + copy.length());
    assertThat(copying.promise(HISTORY, 100, 7)).as("not all keys are here").isFalse();
    copying.slice();
    assertThat(copying.importedKeyCount()).isEqualTo(2);
    assertThat(copying.promise(HISTORY, 100, 7)).isTrue();
    rig.passMs(50);
    rig.shard.tick();
    rig.arrived();
    String value = in(0) + "+";
    assertThat(client.send("GET " + in(0))).isEqualTo("$" + value.length() + " " + value);
    client.send("SELECT 3");
    assertThat(client.send("GET " + in(1))).isEqualTo("$" + value.length() + " " + value);
  }

  @Test
  void aFencedMasterAppendsNothingAndContinuesWhenItIsReappointed() {
    copying.onFlushed();
    slicesWait = true;
    load();
    slicesWait = false;
    long fencedAt = rig.shard.log.offset();

    isReadOnly = true;
    copying.slice();
    stream(resp("SET", in(2), "a"));
    copying.tick(rig.shard.nowMs);
    assertThat(rig.shard.log.offset()).isEqualTo(fencedAt);
    assertThat(isReading).isFalse();

    isReadOnly = false;
    stream(resp("APPEND", in(2), "b"));
    copying.tick(rig.shard.nowMs);
    assertThat(isReading).isTrue();
    assertThat(copying.hasAllKeys()).isTrue();
    rig.arrived();
    assertThat(client.send("GET " + in(2))).isEqualTo("$2 ab");
  }

  @Test
  void aFlushOfTheImportedKeysRestartsTheCopy() {
    client.send("FLUSHALL");
    asked.clear();
    copying.onFlushed();
    assertThat(copying.progress(true, "").stage()).isEqualTo(Stage.COPYING);
    load();
    assertThat(asked).containsExactly("disconnect", "connect -1");
    assertThat(copying.progress(true, "").stage()).isEqualTo(Stage.FOLLOWING);
  }

  @Test
  void anEndedImportDeletesNoKeysAfterALaterPromotion() {
    copying.onFlushed();
    rig.replaced();
    copying.stop();
    rig.passMs(100);
    rig.arrived();
    rig.passMs(100);
    assertThat(client.send("EXISTS " + in(0))).isEqualTo(":1");
  }

  @Test
  void theImportDoesNotRestartDuringASlotHandover() {
    assertThat(copying.promise(HISTORY, 101, 7)).isFalse();
    assertThat(copying.promise(HISTORY, 100, 7)).isTrue();
    assertThat(copying.promise(HISTORY, 100, 6)).as("a late request of an earlier leader").isTrue();
    copying.onFlushed();
    assertThat(copying.progress(true, "").stage()).isEqualTo(Stage.FOLLOWING);
    assertThat(copying.promise(HISTORY, 100, 7)).isFalse();
    copying.follow(new Endpoint("127.0.0.1", 7001), 6, rig.shard.nowMs);
    assertThat(copying.progress(true, "").stage()).isEqualTo(Stage.FOLLOWING);
    copying.follow(new Endpoint("127.0.0.1", 7001), 7, rig.shard.nowMs);
    assertThat(copying.progress(true, "").stage()).isEqualTo(Stage.COPYING);
  }

  @Test
  void aWriteToADatabaseMissingOnTheTargetRestartsTheImport() {
    stream(resp("SELECT", "16") + resp("SET", in(2), "x"));
    assertThat(copying.hasAllKeys()).isFalse();
    assertThat(copying.reachedOffset()).isEqualTo(-1);
  }

  @Test
  void aWriteThatFailsOnTheTargetIsLoggedAsAWarning() {
    List<String> warnings = new ArrayList<>();
    rig.shard.keyspace.dropped().reportTo(warnings::add);
    stream(resp("LPUSH", in(0), "x"));
    assertThat(warnings).singleElement().asString().contains("'lpush'", in(0), "WRONGTYPE");
  }

  @Test
  void aFlushOnTheSourceDeletesOnlyTheImportedKeysOfItsDatabase() {
    asked.clear();
    stream(resp("FLUSHDB") + resp("SET", in(2), "x"));

    assertThat(copying.promise(HISTORY, 100, 7)).isTrue();
    assertThat(asked).isEmpty();
    assertThat(keysOf(0)).containsExactlyInAnyOrder(out(0), in(2));
    assertThat(keysOf(3)).containsExactly(in(1));
    assertThat(rig.shard.logged(0)).contains("UNLINK").doesNotContain("FLUSHDB");
  }

  @Test
  void aSwapOnTheSourceMovesOnlyTheImportedKeys() {
    stream(resp("SWAPDB", "0", "3"));

    assertThat(copying.hasAllKeys()).isTrue();
    assertThat(keysOf(0)).containsExactlyInAnyOrder(out(0), in(1));
    assertThat(keysOf(3)).containsExactly(in(0));
  }

  @Test
  void aLocalFlushSparesTheImportedKeys() {
    slicesWait = true;
    rig.shard.keyspace.setReplacementListener(copying::tryProtect);
    client.send("FLUSHALL");
    assertThat(copying.promise(HISTORY, 100, 7)).isFalse();
    copying.slice();

    assertThat(copying.promise(HISTORY, 100, 7)).isTrue();
    assertThat(keysOf(0)).containsExactly(in(0));
  }

  @Test
  void aFlushOfALargeDatabaseRestartsTheImportButASecondFlushDoesNot() {
    for (int i = 0; i < ImportedKeys.MAX_SCANNED_KEYS; i++) {
      put(rig.shard.keyspace.database(0), "{" + out(0) + "}" + i, Database.NO_EXPIRY);
    }
    stream(resp("FLUSHDB"));
    assertThat(copying.reachedOffset()).isEqualTo(-1);

    rig.passMs(10_000);
    load();
    stream(resp("FLUSHDB"));
    assertThat(copying.reachedOffset()).isGreaterThan(100);
  }

  @Test
  void onlyAShardWithoutSlotsFollowsTheFunctionsOfTheSource() {
    String source = "#!lua name=lib\nredis.register_function('f', function() return 1 end)";
    stream(resp("FUNCTION", "LOAD", source));
    assertThat(rig.shard.keyspace.libraries().names()).isEmpty();

    ownsSlots = false;
    stream(resp("FUNCTION", "LOAD", source));
    assertThat(rig.shard.keyspace.libraries().names()).containsExactly("lib");
  }

  private List<String> keysOf(int database) {
    List<String> keys = new ArrayList<>();
    rig.shard
        .keyspace
        .database(database)
        .forEach(entry -> keys.add(new String(Entry.copyKey(entry), ISO_8859_1)));
    return keys;
  }
}
