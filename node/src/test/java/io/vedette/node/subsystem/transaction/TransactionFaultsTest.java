package io.vedette.node.subsystem.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.proxy.client.AtomicCommandsMode;
import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.event.EventSelection;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.eviction.EvictionPolicy;
import io.vedette.store.transaction.TransactionRecords;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Cross-shard transactions together with other features, each held at a chosen step. Keys tagged b
 * are on shard 0, c on shard 1, and a on shard 2.
 */
class TransactionFaultsTest {
  private final ShardsRig rig = new ShardsRig(new Random(1), 3, 1);
  private final FakeClient client = rig.proxies.getFirst().client();
  private final FakeClient other = rig.proxies.getFirst().client();
  private final ShardRig shardB = rig.shards.get(0);
  private final ShardRig shardA = rig.shards.get(2);

  /** Sends commands that shard 2 coordinates, and stops them when shard 0 is prepared. */
  private void prepareOnShardB(String... lines) {
    rig.call(client, "MULTI", "GET a", "GET b", "EXEC");
    rig.deaf.add(2);
    client.send(lines);
    rig.runUntil(() -> !shardB.keyspace.locks().isEmpty());
  }

  private String finish(FakeClient waiting) {
    rig.deaf.clear();
    rig.runUntil(() -> !waiting.session.hasUnanswered());
    return waiting.replies();
  }

  @Test
  void aCommitIsAppliedWhileTheParticipantRefusesWrites() {
    rig.call(client, "MSET a 100 b 100");
    prepareOnShardB("MULTI", "INCRBY a 7", "DECRBY b 7", "EXEC");
    shardB.state.writeRefusal = Refusal.parse("NOREPLICAS Not enough good replicas to write.");

    assertThat(finish(client)).endsWith("*2|:107|:93");
    assertThat(rig.call(client, "MGET a b")).isEqualTo("*2|$3|107|$2|93");
  }

  @Test
  void aReadWithoutConfirmationsDoesNotWaitForTheDisk() {
    rig.call(client, "MSET a 1 b 2");
    rig.awaitRest();
    Durability blocked =
        (Durability)
            Proxy.newProxyInstance(
                Durability.class.getClassLoader(),
                new Class<?>[] {Durability.class},
                (_, method, arguments) ->
                    method.getName().equals("storedOffset")
                        ? 0L
                        : method.invoke(Durability.NONE, arguments));
    rig.shards.forEach(shard -> shard.replication.setDisk(blocked));
    assertThat(rig.call(client, "MULTI", "GET a", "GET b", "EXEC")).endsWith("*2|$1|1|$1|2");
  }

  @Test
  void aRefusedPrepareChangesNothing() {
    shardB.state.writeRefusal = Refusal.parse("NOREPLICAS Not enough good replicas to write.");

    assertThat(rig.call(client, "MULTI", "INCR a", "INCR b", "EXEC")).contains("-NOREPLICAS");
    assertThat(rig.call(client, "EXISTS a b")).isEqualTo(":0");
    rig.awaitRest();
  }

  @ParameterizedTest
  @CsvSource({
    "0, NOREPLICAS too few",
    "2, NOREPLICAS too few",
    "0, MISCONF full",
    "2, MISCONF full"
  })
  void scriptsThatOnlyReadRunWhileAShardRefusesWrites(int shard, String refusal) {
    rig.call(client, "MSET a 1 b 2", "PFADD {a}h x", "PFADD {b}h y");
    rig.shards.get(shard).state.writeRefusal = Refusal.parse(refusal);
    String read = "return(redis.call('get','a')+redis.call('get','b'))";
    String write = "redis.call('get','b')redis.call('incr','a')redis.call('incr','b')";

    assertThat(rig.call(client, "EVAL " + read + " 2 a b")).isEqualTo(":3");
    assertThat(rig.call(client, "EVAL " + read + " 1 a")).as("undeclared key").isEqualTo(":3");
    assertThat(rig.call(client, "MULTI", "GET b", "EVAL " + read + " 2 a b", "EXEC"))
        .endsWith("*2|$1|2|:3");
    assertThat(rig.call(client, "PFCOUNT {a}h {b}h")).isEqualTo(":2");
    assertThat(rig.call(client, "EVAL " + write + " 2 a b")).startsWith("-" + refusal);
    assertThat(rig.call(client, "MGET a b")).isEqualTo("*2|$1|1|$1|2");
    rig.awaitRest();
  }

  @Test
  void aParticipantWithABusyScriptRefusesAtOnce() {
    rig.call(client, "MULTI", "GET a", "GET b", "EXEC");
    shardB.connect().send("EVAL \"while true do end\" 0");
    shardB.nowMs += 6000;
    shardB.fireTimers();

    assertThat(rig.call(client, "MULTI", "INCR a", "INCR b", "EXEC")).contains("-BUSY ");

    assertThat(rig.ask(0, "SCRIPT", "KILL")).contains("OK");
    shardB.fireTimers();
    assertThat(rig.call(client, "EXISTS a b")).isEqualTo(":0");
    rig.awaitRest();
  }

  @Test
  void anOutOfMemoryShardRefusesAllocatingWritesButAllowsDeletes() {
    rig.call(client, "SET b 1");
    shardB.state.lacksMemory = () -> true;

    assertThat(rig.call(client, "MULTI", "INCR a", "INCR b", "EXEC")).contains("-OOM");
    assertThat(rig.call(client, "EVAL redis.call('incr','a')redis.call('incr','b') 2 a b"))
        .startsWith("-OOM");
    assertThat(rig.call(client, "MULTI", "INCR a", "DEL b", "EXEC")).endsWith("*2|:1|:1");
  }

  @Test
  void aLockedKeyDelaysOnlyItsOwnClient() {
    rig.call(client, "SET {b}other fine");
    prepareOnShardB("MULTI", "INCR a", "INCR b", "EXEC");
    other.send("INCR b", "SET {b}behind 1");
    FakeClient third = rig.proxies.getFirst().client();

    assertThat(rig.call(third, "GET {b}other", "EXISTS {b}behind")).isEqualTo("$4|fine|:0");
    assertThat(other.replies()).isEmpty();
    assertThat(finish(other)).isEqualTo(":2|+OK");
  }

  @Test
  void aRolledBackScriptDoesNotWaitForAnFsync() {
    String script = "redis.call('incr','b') redis.call('get','a')";
    rig.ask(0, "SCRIPT", "LOAD", script);
    shardB.state.holdsReplies = true;
    shardB.held.onStored(shardB.log.offset());

    assertThat(rig.ask(0, "EVAL", script, "1", "b")).contains("non local key");
  }

  @Test
  void aVoteIsNotDroppedJustAfterAConnectionBroke() {
    rig.call(client, "MULTI", "INCR a", "INCR b", "EXEC");
    rig.awaitRest();
    long startMs = shardA.nowMs;
    rig.breakPeerConnectionsFrom(shardB);

    assertThat(rig.call(client, "MULTI", "INCR a", "INCR b", "EXEC")).endsWith("*2|:2|:2");
    assertThat(shardA.nowMs - startMs).isLessThan(1_000);
  }

  @Test
  void aCommandFailsWithTryAgainIfItsKeyStaysLocked() {
    prepareOnShardB("MULTI", "INCR a", "INCR b", "EXEC");

    assertThat(rig.call(other, "INCR b", "INCR {b}behind")).startsWith("-TRYAGAIN").endsWith(":1");
  }

  @Test
  void aDemotionAnswersAProxyThatWaitsForALockedKey() {
    prepareOnShardB("MULTI", "INCR a", "INCR b", "EXEC");
    ShardRig.Connection proxy = shardB.connect();
    proxy.client.session().proxy(new ProxySocket("proxy"));
    assertThat(proxy.send("VEDETTE RESERVE 7 5000 b")).isEqualTo("+OK");

    shardB.inTurn(
        () -> shardB.transactions.onMasterChanged(Optional.of(new Endpoint("127.0.0.1", 1))));

    assertThat(proxy.take()).isEqualTo(">3 $4 wait :7 :0");
  }

  @Test
  void aBlockedMoveWaitsForItsLockedDestination() {
    rig.call(client, "RPUSH a x");
    ShardRig.Connection worker = shardB.connect();
    worker.send("BLMOVE {b}src {b}dst LEFT RIGHT 0");
    prepareOnShardB("RENAME a {b}dst");
    rig.ask(0, "RPUSH", "{b}src", "job");

    assertThat(worker.take()).isEmpty();
    assertThat(finish(client)).isEqualTo("+OK");
    rig.awaitRest();
    assertThat(worker.take()).isEqualTo("$3 job");
    assertThat(rig.call(client, "LRANGE {b}dst 0 -1")).isEqualTo("*2|$1|x|$3|job");
  }

  @Test
  void sortPatternsAndFlushesWaitForLocks() {
    rig.call(client, "RPUSH {b}l 1");
    prepareOnShardB("MULTI", "INCR a", "SET {b}n_1 one", "EXEC");
    other.send("SORT {b}l GET {b}n_*");
    ShardRig.Connection direct = shardB.connect();

    assertThat(direct.send("SWAPDB 1 2")).isEmpty();
    assertThat(finish(other)).isEqualTo("*1|$3|one");
    assertThat(direct.take()).isEqualTo("+OK");
  }

  @Test
  void sortStoreResolvesGetPatternsOnAnotherShard() {
    rig.call(client, "RPUSH {b}l 1 2", "MSET {b}n_1 one {b}n_2 two");

    assertThat(rig.call(client, "SORT {b}l GET {b}n_* STORE a")).isEqualTo(":2");
    assertThat(rig.call(client, "LRANGE a 0 -1")).isEqualTo("*2|$3|one|$3|two");
  }

  @Test
  void aLockedKeyNeitherExpiresNorIsEvicted() {
    rig.call(client, "SET b 1 PX 20000");
    prepareOnShardB("EVAL redis.call('persist','b')return(redis.call('incr','b')) 2 a b");
    shardB.nowMs += 20_000;
    shardB.memory.eviction().policy(EvictionPolicy.ALLKEYS_RANDOM);
    shardB.memory.eviction().run(() -> 2, 1, () -> 0, 1);
    shardB.tick();

    assertThat(finish(client)).isEqualTo(":2");
    assertThat(rig.call(client, "GET b", "TTL b")).isEqualTo("$1|2|:-1");
  }

  @Test
  void anExpiredKeyThatAScriptDiscoversStartsEmpty() {
    rig.call(client, "SET b 41 PX 50");
    shardB.keyspace.activeExpiryEnabled(false);
    rig.shards.forEach(shard -> shard.nowMs += 100);

    assertThat(
            rig.call(
                client,
                "MULTI",
                "GET a",
                "EXISTS b",
                "EVAL return(redis.call('incr','b')) 0",
                "EXEC"))
        .endsWith(":0|:1");
    assertThat(rig.call(client, "GET b")).isEqualTo("$1|1");
  }

  @Test
  void aBlpopWaitingForALockPopsNothingIfTheClientDisconnects() {
    prepareOnShardB("MULTI", "INCR a", "RPUSH b job", "EXEC");
    other.send("BLPOP b 0");
    rig.call(rig.proxies.getFirst().client(), "GET {b}x", "GET {b}y");
    other.session.onInputEnded();
    finish(client);
    finish(other);

    assertThat(rig.call(client, "LLEN b")).isEqualTo(":1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"VEDETTELOCKED", "ELSEWHERE", "STALEPROXY", "READONLY"})
  void aScriptErrorWithARefusalCodeIsReturnedAsAPlainError(String code) {
    String script = "EVAL redis.call('incr',KEYS[1])return{err=ARGV[1]} 1 b " + code;

    assertThat(rig.call(client, script, "GET b")).isEqualTo("-ERR " + code + "|$1|1");
  }

  @Test
  void sortPatternsNeedPermissionAcrossShardsToo() {
    rig.call(
        client, "RPUSH app:{b}l 1", "SET secret:{b}1 x", "ACL SETUSER ann on nopass ~app:* +@all");
    rig.call(other, "AUTH ann any");

    assertThat(rig.call(other, "SORT app:{b}l GET secret:{b}* STORE app:{a}"))
        .startsWith("-ERR GET option of SORT denied");
    assertThat(rig.call(client, "EXISTS app:{a}")).isEqualTo(":0");
  }

  @Test
  void aSilentConnectionBetweenMastersIsReplaced() {
    prepareOnShardB("MULTI", "INCR a", "INCR b", "EXEC");
    rig.silencePeerConnections();

    assertThat(finish(client)).containsAnyOf("*2|:1|:1", "-TRYAGAIN");
    assertThat(rig.call(client, "MULTI", "DEL a", "DEL b", "EXEC"))
        .containsAnyOf("*2|:1|:1", "*2|:0|:0");
    rig.awaitRest();
  }

  @Test
  void movingOneElementSendsNeitherList() {
    String jobs = " job-with-a-long-name".repeat(400);
    shardA.connect().send("RPUSH a" + jobs);
    shardB.connect().send("RPUSH b" + jobs);
    rig.peerBytes = 0;

    assertThat(rig.call(client, "LMOVE a b LEFT RIGHT")).isEqualTo("$20|job-with-a-long-name");
    rig.awaitRest();
    assertThat(rig.peerBytes).isLessThan(1_000);
    assertThat(rig.call(client, "LLEN a", "LLEN b")).isEqualTo(":399|:401");
  }

  @Test
  void aScriptRunsWhereMostOfItsDataIs() {
    rig.ask(0, "SET", "b", noise(500_000));
    rig.peerBytes = 0;

    assertThat(
            rig.call(
                client, "EVAL return(redis.call('incrby','a',redis.call('strlen','b'))) 2 a b"))
        .isEqualTo(":500000");
    assertThat(rig.peerBytes).isLessThan(2_000);
  }

  @Test
  void aLargeValueTravelsInChunks() {
    String value = noise(1_500_000);
    rig.ask(0, "SET", "b", value);

    assertThat(rig.call(client, "RENAME b a")).isEqualTo("+OK");
    rig.awaitRest();
    assertThat(rig.ask(2, "GET", "a")).isEqualTo("$1500000 " + value);
  }

  private static String noise(int length) {
    StringBuilder text = new StringBuilder();
    new Random(1).ints(length, 'a', 'z').forEach(text::appendCodePoint);
    return text.toString();
  }

  @Test
  void aShardsReplicationStreamContainsOnlyLocalKeys() {
    rig.call(client, "SADD {b}only-read member");

    assertThat(rig.call(client, "SUNIONSTORE a {b}only-read")).isEqualTo(":1");
    assertThat(shardA.logged(0)).contains("RESTORE").doesNotContain("only-read");
  }

  @Test
  void aFlushCanBeCombinedWithAScript() {
    rig.call(client, "SET a 1");
    assertThat(
            rig.call(client, "MULTI", "FLUSHDB", "EVAL return(redis.call('incr','a')) 0", "EXEC"))
        .endsWith("*2|+OK|:1");
  }

  @Test
  void aScanInsideMultiRunsInItsPlaceOnAllShards() {
    rig.proxies.getFirst().core.atomicity().setMode(AtomicCommandsMode.YES);
    rig.call(client, "SET a 1", "SET b 1");
    assertThat(rig.call(client, "MULTI", "DEL b", "SCAN 0", "RANDOMKEY", "DEL a", "EXEC"))
        .endsWith("*4|:1|*2|$1|0|*1|$1|a|$1|a|:1");
  }

  @Test
  void functionsChangeOnAllShardsAtTheCommit() {
    String load =
        "FUNCTION LOAD #!lua\tname=l\nredis.register_function('f',function(k)return(redis.call('incr',k[1]))end)";
    assertThat(rig.call(client, "MULTI", load, "FCALL f 1 a", "EXEC")).contains("-EXECABORT");
    assertThat(rig.call(client, "MULTI", load, "INCR a", "EXEC")).endsWith("*2|$1|l|:1");
    assertThat(rig.call(client, "FCALL f 1 a", "FCALL f 1 b", "FCALL f 1 c")).isEqualTo(":2|:1|:1");
  }

  @Test
  void slotsDoNotMoveWhileTheirKeysAreLocked() {
    prepareOnShardB("MULTI", "INCR a", "INCR b", "EXEC");
    SlotSet slots = shardB.state.slots;

    assertThat(shardB.transactions.drain(slots)).isFalse();
    assertThat(finish(client)).endsWith("*2|:1|:1");
    assertThat(shardB.transactions.drain(slots)).isTrue();
  }

  @Test
  void execFailsIfAWatchedKeyMovesToAnotherWatchedShard() {
    rig.call(client, "WATCH b c");
    rig.call(other, "SET c changed");
    // With two shards, c belongs to the shard of b.
    for (int i = 0; i < 2; i++) {
      rig.shards.get(i).state.slots = SlotSet.even(i, 2);
      rig.shards.get(i).transactions.onTopology(ProxyHarness.topology(2, 2, 1));
    }

    assertThat(rig.call(client, "MULTI", "SET b 1", "EXEC")).endsWith("|*-1");
  }

  @Test
  void aCommitRecordIsKeptUntilADelayedParticipantCommits() {
    prepareOnShardB("EVAL redis.call('incr','a')return(redis.call('incr','b')) 2 a b");
    rig.deaf.add(0);
    rig.deaf.remove(2);
    rig.runUntil(() -> !shardA.keyspace.commitRecords().all().isEmpty());
    rig.shards.forEach(shard -> shard.nowMs += 10 * 24 * 3_600_000L);
    rig.settle();

    assertThat(shardA.keyspace.commitRecords().all()).hasSize(1);
    assertThat(finish(client)).isEqualTo(":1");
    assertThat(rig.call(client, "MGET a b")).isEqualTo("*2|$1|1|$1|1");
    rig.awaitRest();
  }

  @Test
  void recordsOfFormat3Resolve() {
    rig.call(client, "MSET b 1 {b}aborted 1 c 1");
    load(shardB, "lent", "x", "shard-2", "0", "b");
    load(shardB, "lent", "y", "shard-2", "0", "{b}aborted");
    load(shardA, "decided", "x", "0", "b", "-2", "", "c", "-2", "");
    load(shardA, "decided", "leaked", "0", "c", "-2", "");
    load(shardA, "refused", "y", "0");
    rig.awaitRest();

    assertThat(rig.call(client, "MGET b {b}aborted c")).isEqualTo("*3|$-1|$1|1|$1|1");
  }

  private static void load(ShardRig shard, String... record) {
    RespArrayBuilder words = new RespArrayBuilder();
    for (String word : record) {
      words.add(word);
    }
    Keyspace keyspace = shard.keyspace;
    TransactionRecords.apply(words.toBytes(), keyspace.locks(), keyspace.commitRecords());
  }

  @Test
  void malformedPeerMessagesAreRefused() {
    ShardRig.Connection peer = shardB.connect();

    assertThat(peer.send("VEDETTE PEER shard-2 LAST x")).startsWith("-ERR no handshake");
    assertThat(peer.send("VEDETTE PEER shard-2 HELLO shard-1"))
        .startsWith("-ERR the two shards have different topologies");
    assertThat(peer.send("VEDETTE PEER shard-2 HELLO shard-0")).isEqualTo("+OK 2");
    assertThat(peer.send("VEDETTE PEER shard-2 LAST *9")).startsWith("-ERR malformed");
  }

  @Test
  void allShardsDecideExpiryByTheSameTime() {
    long deadlineMs = shardB.nowMs + 20_000;
    rig.call(client, "SET a 1 PXAT " + deadlineMs, "SET b 1 PXAT " + deadlineMs);
    prepareOnShardB("MULTI", "INCR a", "INCR b", "EXEC");
    shardB.nowMs = deadlineMs;

    assertThat(finish(client)).endsWith("*2|:2|:2");
  }

  @Test
  void aMoveDoesNotPushOntoAListThatHasExpired() {
    long deadlineMs = shardB.nowMs + 1_000;
    rig.call(client, "RPUSH a job", "RPUSH b old", "PEXPIREAT b " + deadlineMs);
    prepareOnShardB("LMOVE a b LEFT RIGHT");
    shardA.nowMs = deadlineMs;
    shardB.nowMs = deadlineMs;

    assertThat(finish(client)).isEqualTo("$3|job");
    assertThat(rig.call(client, "LRANGE b 0 -1")).isEqualTo("*1|$3|job");
  }

  @Test
  void eventsComeOnceAndFromTheShardOfTheirKey() {
    rig.call(client, "SET a 1");
    for (ShardRig shard : rig.shards) {
      shard.events.select(EventSelection.parse("KAn"));
      shard.keyspace.listeners().keyListener(shard.events);
    }
    ShardRig.Connection onA = shardA.connect();
    ShardRig.Connection onB = shardB.connect();
    onA.send("SUBSCRIBE __keyspace@0__:b");
    onB.send("SUBSCRIBE __keyspace@0__:b");

    rig.call(client, "RENAME a b");

    assertThat(onA.take()).isEmpty();
    String message = "*3 $7 message $16 __keyspace@0__:b ";
    assertThat(onB.take()).isEqualTo(message + "$3 new " + message + "$9 rename_to");
  }

  @Test
  void aMoveOfAMemberThatTheDestinationHasPublishesItsEvent() {
    rig.call(client, "ZADD a 1 m", "ZADD b 1 m");
    rig.shards.forEach(shard -> shard.events.select(EventSelection.parse("KA")));
    ShardRig.Connection onB = shardB.connect();
    onB.send("SUBSCRIBE __keyspace@0__:b");
    rig.call(client, "ZMOVE a b MIN");
    rig.awaitRest();
    assertThat(onB.take()).isEqualTo("*3 $7 message $16 __keyspace@0__:b $4 zadd");
  }

  @Test
  void aShippedValueDoesNotAdvanceTheTimeOfAWatchedKey() {
    long deadlineMs = shardA.nowMs + 2_000;
    rig.call(client, "SET a 100 PXAT " + deadlineMs, "SET b x", "WATCH a");
    rig.call(other, "MULTI", "GET a", "GET b", "EXEC");
    rig.deaf.add(2);
    client.send("MULTI", "DECR a", "RENAME b {a}b", "EXEC");
    rig.runUntil(() -> !shardB.keyspace.locks().isEmpty());
    shardA.nowMs = deadlineMs;

    assertThat(finish(client)).containsAnyOf("*2|:99|+OK", "*-1");
  }
}
