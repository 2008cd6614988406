package io.vedette.node.subsystem.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.InvalidValueException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the effects of {@code maxmemory} on clients, replicas and subscribers. */
class MaxMemoryEnforcerTest {
  private static final String OOM = "-OOM command not allowed when used memory > 'maxmemory'.";

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();

  @BeforeEach
  void fill() {
    for (int i = 0; i < 100; i++) {
      client.send("SET k" + i + " " + "v".repeat(1000));
    }
  }

  private void set(String... namesAndValues) {
    try {
      rig.config.change(List.of(namesAndValues), false);
    } catch (InvalidValueException e) {
      throw new IllegalArgumentException(e);
    }
  }

  @Test
  void withoutPolicyCommandsThatNeedMemoryAreRefused() {
    set("maxmemory", "50kb");
    assertThat(client.send("SET k v")).isEqualTo(OOM);
    assertThat(client.send("APPEND k1 v")).isEqualTo(OOM);
    assertThat(client.send("GET k1")).startsWith("$1000");
    assertThat(client.send("EXPIRE k1 100")).isEqualTo(":1");
    assertThat(client.send("DEL k1")).isEqualTo(":1");
    assertThat(client.send("DBSIZE")).isEqualTo(":99");
    set("maxmemory", "0");
    assertThat(client.send("SET k v")).isEqualTo("+OK");
  }

  @Test
  void aTransactionGetsAnOomErrorAtExecOrWhileQueuing() {
    client.send("MULTI");
    client.send("SET k v");
    set("maxmemory", "50kb");
    assertThat(client.send("EXEC"))
        .isEqualTo("-EXECABORT Transaction discarded because of: " + OOM.substring(1));
    assertThat(client.send("MULTI")).isEqualTo("+OK");
    assertThat(client.send("GET k1")).isEqualTo("+QUEUED");
    assertThat(client.send("SET k v")).isEqualTo(OOM);
    assertThat(client.send("EXEC"))
        .isEqualTo("-EXECABORT Transaction discarded because of previous errors.");
  }

  @Test
  void aScriptGetsAnOomErrorOnlyIfItHasNotWrittenYet() {
    set("maxmemory", "50kb");
    assertThat(client.send("EVAL \"return redis.call('set','k','v')\" 0")).startsWith(OOM);
    assertThat(client.send("EVAL \"redis.call('del','k1') return redis.call('set','k','v')\" 0"))
        .isEqualTo("+OK");
    assertThat(client.send("EVAL \"return redis.call('get','k')\" 0")).isEqualTo("$1 v");
  }

  @Test
  void evictionPrecedesTheCommandAndIsReplicated() {
    long before = rig.log.offset();
    set("maxmemory-policy", "allkeys-lru", "maxmemory", "50kb");
    assertThat(rig.memory.usedBytes()).isLessThanOrEqualTo(50 * 1024);
    long left = rig.keyspace.size();
    assertThat(rig.keyspace.stats().evictedKeys()).isEqualTo(100 - left);
    assertThat(rig.logged(before).split("DEL", -1)).hasSize(101 - (int) left);
    set("lazyfree-lazy-eviction", "yes");
    before = rig.log.offset();
    client.send("SET large " + "v".repeat(10_000));
    client.send("SET small v");
    assertThat(rig.logged(before)).contains("UNLINK").endsWith("$3 SET $5 small $1 v");
    assertThat(rig.keyspace.size()).isLessThan(left);
  }

  @Test
  void replicatedDeletionsFollowTheLazyFreeSettings() {
    set("lazyfree-lazy-expire", "yes", "lazyfree-lazy-server-del", "yes");
    client.send("SADD s a b");
    client.send("SET x v PX 10");
    long before = rig.log.offset();
    client.send("EXPIRE k1 -1");
    client.send("SPOP s 2");
    client.send("DEL k2");
    rig.nowMs += 20;
    client.send("GET x");
    assertThat(rig.logged(before))
        .containsSubsequence("$6 UNLINK $2 k1", "$6 UNLINK $1 s", "$3 DEL $2 k2", "$6 UNLINK $1 x");
  }

  @Test
  void evictionNotifiesSubscribers() {
    ShardRig.Connection subscriber = rig.connect();
    subscriber.send("SUBSCRIBE __keyevent@0__:evicted");
    set("notify-keyspace-events", "Ee", "maxmemory-policy", "allkeys-random", "maxmemory", "90kb");
    assertThat(subscriber.take()).contains("__keyevent@0__:evicted $");
  }

  @Test
  void evictsNothingWhileWritesArePaused() {
    rig.state.holdsWrites = true;
    set("maxmemory-policy", "allkeys-lru", "maxmemory", "50kb");
    assertThat(rig.keyspace.size()).isEqualTo(100);
    rig.state.holdsWrites = false;
    rig.tick();
    assertThat(rig.keyspace.size()).isLessThan(100);
  }

  @Test
  void aReplicaEvictsOnlyIfReplicaIgnoreMaxmemoryIsOff() {
    rig.replication.follow(new Endpoint("127.0.0.1", 1), 0, rig.nowMs);
    set("maxmemory-policy", "allkeys-lru", "maxmemory", "50kb");
    assertThat(rig.keyspace.size()).isEqualTo(100);
    assertThat(rig.memory.isFull()).isFalse();
    set("replica-ignore-maxmemory", "no");
    rig.tick();
    assertThat(rig.keyspace.size()).isLessThan(100);
  }

  @Test
  void evictsTheLargestClientsFirst() {
    ShardRig.Connection large = rig.connect();
    ShardRig.Connection spared = rig.connect();
    large.untakenBytes = 80_000;
    spared.untakenBytes = 90_000;
    client.untakenBytes = 30_000;
    spared.send("CLIENT NO-EVICT on");
    set("maxmemory-clients", "150000");
    rig.tick();
    assertThat(large.isClosed()).isTrue();
    assertThat(spared.isClosed()).isFalse();
    assertThat(client.isClosed()).isFalse();
    assertThat(rig.memory.evictedClients()).isOne();
  }

  @Test
  void anEvictionByAReadSendsItsInvalidationBeforeTheReply() {
    client.send("HELLO 3");
    client.send("CLIENT TRACKING ON");
    client.send("SETEX v 1000 x");
    client.send("GET v");
    set("maxmemory-policy", "volatile-random", "maxmemory", "300kb");
    client.send("SETBIT big 8000000 0");
    assertThat(client.send("GETBIT big 0")).isEqualTo(">2 $10 invalidate *1 $1 v :0");
  }

  @Test
  void setRangeOnANewKeyDoesNotOverallocate() {
    long before = rig.memory.usedBytes();
    client.send("SETRANGE sparse 100000 x");
    assertThat(rig.memory.usedBytes() - before).isBetween(100_000L, 120_000L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"noeviction", "allkeys-random"})
  void expiredKeysMakeRoomBeforeAWriteIsRefusedOrAKeyIsEvicted(String policy) {
    set("maxmemory", "300kb", "maxmemory-policy", policy);
    for (int round = 0; round < 10; round++) {
      for (int i = 0; i < 100; i++) {
        assertThat(client.send("SET " + round + ":" + i + " " + "v".repeat(1000) + " PX 50"))
            .isEqualTo("+OK");
      }
      rig.nowMs += 60;
    }
    assertThat(rig.keyspace.stats().evictedKeys()).isZero();
  }
}
