package io.vedette.node.subsystem.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.table.MigratingKeys;
import io.vedette.store.keyspace.value.StringValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Scripts that call KEYS, SCAN, DBSIZE or FLUSHDB. Keys tagged b are on shard 0, c on shard 1, and
 * a on shard 2.
 */
class AllKeysScriptsTest {
  private static final String DELETE_ALL =
      "local n=0 for _,k in ipairs(redis.call('keys','*')) do n=n+redis.call('del',k) end return n";
  private static final int MANY_KEYS = 100_001;
  private static final String SUM_ALL = DELETE_ALL.replace("'del'", "'get'");

  private final ShardsRig rig = new ShardsRig(new Random(1), 3, 1);
  private final FakeClient client = rig.proxies.getFirst().client();

  /** Returns a call that shard 0 coordinates. */
  private static String eval(String script) {
    return "EVAL " + script.replace(' ', '\t') + " 1 b";
  }

  private void fill(int shard, String prefix, int count) {
    Database database = rig.shards.get(shard).keyspace.database(0);
    for (int i = 0; i < count; i++) {
      byte[] key = RespArrayBuilder.bytes(prefix + i);
      database.putInteger(key, 0, key.length, 1, Database.NO_EXPIRY);
    }
  }

  @Test
  void deletingListedKeysNeedsNoValues() {
    fill(2, "{a}", 12_000);
    rig.ask(2, "SETRANGE", "{a}large", "30000000", "x");

    assertThat(rig.call(client, eval(DELETE_ALL))).isEqualTo(":12001");
    assertThat(rig.peerBytes).isLessThan(10_000_000);
    assertThat(rig.call(client, "DBSIZE")).isEqualTo(":0");
  }

  @Test
  void aScriptThatFillsTheMemoryWithRepliesOfAnotherShardIsKilled() {
    rig.ask(2, "SETRANGE", "{a}large", "500000", "x");
    String keepsReplies =
        "redis.call('dbsize') local t={} for i=1,400 do t[i]=redis.call('get','{a}large') end return #t";
    MemoryLedger ledger = MemoryLedger.ofProcess();
    MemoryBudgets budgets = ledger.budgets();
    ledger.setBudgets(MemoryBudgets.of(new HeapCapacity(96 << 20), 0));
    try {
      assertThat(rig.call(client, eval(keepsReplies))).startsWith("-ERR Script killed");
    } finally {
      ledger.setBudgets(budgets);
    }
  }

  @Test
  void aScriptFollowsAChainOfKeys() {
    for (int i = 0; i < 200; i++) {
      rig.ask(2, "SET", "{a}" + i, "{a}" + (i + 1));
    }
    String followsLinks =
        "redis.call('dbsize') local k='{a}0' while k do k=redis.call('get',k) end return 1";

    assertThat(rig.call(client, eval(followsLinks))).isEqualTo(":1");
  }

  @Test
  void theValuesOfListedKeysAreReadTogether() {
    fill(2, "{a}", 500);
    String script = SUM_ALL.replace("n=n+", "n=n+1 assert('1'==").replace(",k)", ",k))");

    assertThat(rig.call(client, eval(script))).isEqualTo(":500");
    assertThat(rig.peerRequests).isLessThan(20);
  }

  @Test
  void listingKeysShipsNoValues() {
    fill(2, "{a}", 1);
    Database database = rig.shards.get(2).keyspace.database(0);
    // The keys share one value of 1 MiB, which keeps the test fast.
    StringValue value = new StringValue(new byte[1 << 20], 1 << 20);
    for (int i = 0; i < 1_000; i++) {
      byte[] key = RespArrayBuilder.bytes("{a}large" + i);
      database.putValue(key, 0, key.length, value, Database.NO_EXPIRY);
    }

    assertThat(rig.call(client, eval("redis.call('keys','*') return redis.call('get','{a}0')")))
        .isEqualTo("$1|1");
    rig.awaitRest();
  }

  @Test
  void aFlushedDatabaseNeedsNoListing() {
    fill(2, "{a}", MANY_KEYS);
    String script =
        "redis.call('flushdb') redis.call('set','{a}',1)"
            + " return {redis.call('keys','*'),redis.call('scan',0,'match','{a}*')[2]}";

    assertThat(rig.call(client, eval(script))).isEqualTo("*2|*1|$3|{a}|*1|$3|{a}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"*", "{a}*"})
  void scanCursorsAreInterchangeableBetweenScriptsAndTheProxy(String pattern) {
    fill(0, "{b}", 300);
    fill(2, "{a}", 300);
    List<String> keys = new ArrayList<>();
    String cursor = "0";
    int page = 0;
    do {
      String scan = "EVAL return(redis.call('scan',ARGV[1],'match',ARGV[2],'count',40)) 1 ";
      String line =
          ++page % 3 == 0
              ? "SCAN " + cursor + " MATCH " + pattern + " COUNT 40"
              : scan + (page % 3 == 1 ? "a " : "b ") + cursor + " " + pattern;
      List<String> reply = List.of(rig.call(client, line).split("\\|"));
      cursor = reply.get(2);
      reply.stream().filter(word -> word.startsWith("{")).forEach(keys::add);
    } while (!cursor.equals("0"));
    assertThat(keys).doesNotHaveDuplicates().hasSize(pattern.equals("*") ? 600 : 300);
    assertThat(rig.call(client, eval("return redis.call('scan','x')")))
        .startsWith("-ERR invalid cursor");
  }

  @ParameterizedTest
  @ValueSource(strings = {"s[1]", "tonumber(s[1])", "tostring(tonumber(s[1]))"})
  void aScanOfAllShardsReturnsEachKeyOnce(String cursor) {
    fill(2, "{a}", 3_000);
    String script =
        "local s,n={'0'},0 repeat s=redis.call('scan',%s,'count',100) n=n+#s[2] until s[1]=='0'"
            + " return n";

    assertThat(rig.call(client, eval(script.replace("%s", cursor)))).isEqualTo(":3000");
  }

  @Test
  void aScriptScansAndDeletesAnyNumberOfKeys() {
    fill(2, "{a}", MANY_KEYS);
    String script =
        "local s,n={'0'},0 repeat s=redis.call('scan',s[1],'count',5000) for _,k in ipairs(s[2]) do"
            + " n=n+redis.call('del',k) end until s[1]=='0' return n";
    assertThat(rig.call(client, eval(script))).isEqualTo(":" + MANY_KEYS);
    assertThat(rig.call(client, "DBSIZE")).isEqualTo(":0");
  }

  @Test
  void randomKeySeesTheScriptsOwnChanges() {
    rig.call(client, "MSET a 1 {a}2 1 b 2 c 3");
    String script =
        "redis.call('del','a','b','c') local only=redis.call('randomkey') redis.call('flushall')"
            + " local none=redis.call('randomkey') redis.call('set','c',1)"
            + " return {only,none,redis.call('randomkey')}";
    assertThat(rig.call(client, eval(script))).isEqualTo("*3|$4|{a}2|$-1|$1|c");
  }

  @Test
  void anAbortedScriptHasFlushedNothing() {
    rig.call(client, "MSET a 1 b 2 c 3");
    rig.awaitRest();
    long offset = rig.shards.getFirst().log.offset();
    rig.shards.get(2).state.lacksMemory = () -> true;
    String flush = "redis.call('incr','b') redis.call('flushall') redis.call('mset','a',7,'b',7)";
    assertThat(rig.call(client, eval(flush))).startsWith("-OOM");
    assertThat(rig.call(client, "MGET a b c", "DBSIZE")).isEqualTo("*3|$1|1|$1|2|$1|3|:3");
    assertThat(rig.shards.getFirst().logged(offset)).doesNotContainIgnoringCase("$8 flushall");
  }

  @Test
  void expiredKeysAreNeitherListedNorCountedTwice() {
    rig.call(client, "SET a 1 PX 5000", "SET c 1");
    rig.shards.forEach(shard -> shard.nowMs += 6000);
    String script =
        "local found=redis.call('keys','*') redis.call('dbsize') redis.call('incr','a')"
            + " return {found,redis.call('dbsize')}";

    assertThat(rig.call(client, eval(script))).isEqualTo("*2|*1|$1|c|:2");
  }

  /** Shard 0 coordinates, and shard 1 participates. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void keysThatAShardIsImportingCountOnce(int importer) {
    fill(2, "{a}", 5);
    fill(importer, "{a}", 3);
    Keyspace keyspace = rig.shards.get(importer).keyspace;
    keyspace
        .migration()
        .set(
            new MigratingKeys(
                KeyPlacement.DEFAULT, SlotSet.even(2, 3), MigratingKeys.Fate.ARRIVING));
    String script =
        "local n=redis.call('dbsize') redis.call('set','{a}new',1)"
            + " return {n,#redis.call('keys','*'),redis.call('dbsize')}";

    client.send(eval(script));
    rig.settle();
    keyspace.migration().continueCount(() -> 0, 1);
    rig.runUntil(() -> !client.session.hasUnanswered());

    assertThat(client.replies()).isEqualTo("*3|:5|:6|:6");
    assertThat(keyspace.database(0).size()).isEqualTo(3);
  }

  /** A new master knows which slots it is importing before it has counted their keys. */
  @Test
  void dbsizeIsExactBeforeTheImportedKeysAreCounted() {
    fill(2, "{a}", 5);
    fill(1, "{a}", 30_000);
    Keyspace importer = rig.shards.get(1).keyspace;
    importer
        .migration()
        .set(
            new MigratingKeys(
                KeyPlacement.DEFAULT, SlotSet.even(2, 3), MigratingKeys.Fate.ARRIVING));
    assertThat(importer.migration().countIncrementally()).as("one attempt is short").isFalse();

    assertThat(rig.call(client, "DBSIZE")).isEqualTo(":5");
  }

  @Test
  void aPatternWithTheScriptsOwnHashTagNeedsNoOtherShard() {
    rig.call(client, "SET {b}:1 x");

    assertThat(rig.call(client, eval("return redis.call('keys','{b}:*')")))
        .isEqualTo("*1|$5|{b}:1");
    assertThat(rig.peerBytes).isZero();
  }

  @Test
  void aCommandOnAllKeysDoesNotBreakTheWatch() {
    String[] lines = {"WATCH b", "MULTI", "INCR b", eval("return redis.call('dbsize')"), "EXEC"};
    rig.call(client, "SET a 1");

    assertThat(rig.call(client, lines)).endsWith("*2|:1|:2");
  }

  @Test
  void aShardThatRefusesWritesCanBeListedButNotFlushed() {
    rig.call(client, "MSET a 1 b 1");
    ShardRig shard = rig.shards.get(2);
    shard.state.writeRefusal = Refusal.parse("NOREPLICAS Not enough good replicas to write.");

    assertThat(rig.call(client, eval("return redis.call('flushdb')"))).startsWith("-NOREPLICAS");
    assertThat(rig.call(client, eval("return #redis.call('keys','*')"))).isEqualTo(":2");
  }

  @Test
  void aScanWithTheDefaultCountSharesItsRoundTrips() {
    fill(2, "{a}", 5_000);
    String script =
        "local s,n={'0'},0 repeat s=redis.call('scan',s[1]) for _,k in ipairs(s[2]) do"
            + " n=n+redis.call('del',k) end until s[1]=='0' return n";

    assertThat(rig.call(client, eval(script))).isEqualTo(":5000");
    assertThat(rig.peerRequests).isLessThan(150);
  }

  @Test
  void aScanDeletesOnlyTheKeysThatTheScriptChooses() {
    fill(2, "{a}", 300);
    String script =
        "local s,n={'0'},0 repeat s=redis.call('scan',s[1]) for _,k in ipairs(s[2]) do"
            + " if k:sub(4)%3>0 then n=n+redis.call('del',k) end end until s[1]=='0'"
            + " return {n,redis.call('dbsize')}";

    assertThat(rig.call(client, eval(script), "DBSIZE")).isEqualTo("*2|:200|:100|:100");
  }
}
