package io.vedette.node.subsystem.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.proxy.client.AtomicCommandsMode;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.node.subsystem.memory.MaxMemoryEnforcer;
import io.vedette.node.subsystem.transaction.execution.CommandSplitter;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.type.string.StringBytes;
import io.vedette.store.type.string.StringPieces;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that cross-shard work is proportional to what a command asks for, and fits into memory.
 * Keys tagged b are on shard 0, c on shard 1, and a on shard 2.
 */
class LargeValuesTest {
  private static final String MEGABYTE = "v".repeat(1 << 20);

  private final ShardsRig rig = new ShardsRig(new Random(1), 3, 1);
  private final FakeClient client = rig.proxies.getFirst().client();

  private void fillStreams() {
    for (int i = 1; i <= 2_000; i++) {
      rig.ask(0, "XADD", "b", i + "-0", "f", Integer.toString(i));
      rig.ask(2, "XADD", "a", i + "-0", "f", Integer.toString(-i));
    }
    rig.ask(0, "XGROUP", "CREATE", "b", "g", "0");
  }

  @Test
  void aCrossShardXreadDoesNotTransferWholeStreams() {
    fillStreams();
    rig.ask(2, "XGROUP", "CREATE", "a", "g", "0");
    String first = "*2|*2|$1|b|*1|*2|$3|1-0|*2|$1|f|$1|1|*2|$1|a|*1|*2|$3|1-0|*2|$1|f|$2|-1";
    assertThat(rig.call(client, "XREAD COUNT 1 STREAMS b c a 0 0 0")).isEqualTo(first);
    assertThat(rig.call(client, "XREAD STREAMS b a $ $")).isEqualTo("*-1");
    assertThat(rig.call(client, "XREADGROUP GROUP g me COUNT 1 STREAMS b a > >")).isEqualTo(first);
    assertThat(rig.call(client, "XREAD STREAMS b a 0")).startsWith("-ERR Unbalanced");
    assertThat(rig.peerBytes).isLessThan(8_000);
  }

  @Test
  void theStreamsOfSeveralShardsFormOneMapInResp3() {
    List<byte[]> parts =
        Stream.of("%1\r\n+a\r\n:1\r\n", "_\r\n", "%1\r\n+b\r\n:2\r\n")
            .map(RespArrayBuilder::bytes)
            .toList();
    assertThat(RespArrayBuilder.text(CommandSplitter.merge(parts)))
        .isEqualTo("%2\r\n+a\r\n:1\r\n+b\r\n:2\r\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"b a > >", "a b > >", "b c > >", "c b > >"})
  void aGroupReadThatFailsDeliversNothing(String streams) {
    fillStreams();
    assertThat(rig.call(client, "XREADGROUP GROUP g me STREAMS " + streams)).startsWith("-NOGROUP");
    rig.awaitRest();
    assertThat(rig.ask(0, "XPENDING", "b", "g")).startsWith("*4 :0");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aValueMovesOnlyIfBothShardsHaveMemoryForIt(int fullShard) {
    new Random(1)
        .ints(2_000)
        .forEach(n -> rig.ask(0, "RPUSH", "b", Integer.toString(n).repeat(50)));
    MaxMemoryEnforcer memory = rig.shards.get(fullShard).memory;
    memory.tick();
    long taken = memory.freeBytes() - 100_000;
    assertThat(memory.tryReserve(taken)).isTrue();
    rig.ask(0, "RPUSH", "b", randomText());
    assertThat(rig.call(client, "RENAME b a")).startsWith("-OOM");
    assertThat(rig.call(client, "EXISTS b", "EXISTS a")).isEqualTo(":1|:0");
    memory.release(taken);
    assertThat(rig.call(client, "RENAME b a", "LLEN a")).isEqualTo("+OK|:2001");
    rig.awaitRest();
    assertThatNothingIsReserved();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  void aSparseBitmapCountsWithItsDecodedSize(int fullShard) {
    rig.ask(0, "SETBIT", "b", "64000000", "1");
    MaxMemoryEnforcer memory = rig.shards.get(fullShard).memory;
    memory.tick();
    assertThat(memory.tryReserve(memory.freeBytes() - 6_000_000)).isTrue();

    assertThat(rig.call(client, "RENAME b a")).startsWith("-OOM");
    assertThat(rig.call(client, "EXISTS b", "EXISTS a")).isEqualTo(":1|:0");
  }

  @Test
  void manyKeysCanBeDeletedWithoutFreeMemory() {
    StringBuilder unlink = new StringBuilder("UNLINK");
    for (int i = 0; i < 20_000; i++) {
      unlink.append(" key:").append(i);
    }
    rig.call(client, "MSET key:1 1 key:2 2 key:3 3", "GET a", "GET b", "GET c");
    rig.awaitRest();
    for (ShardRig shard : rig.shards) {
      shard.memory.tick();
      assertThat(shard.memory.tryReserve(shard.memory.freeBytes())).isTrue();
    }

    assertThat(rig.call(client, unlink.toString())).isEqualTo(":3");
  }

  private void leaveNoMemoryForAtomicCommands() {
    rig.proxies.getFirst().core.atomicity().setMode(AtomicCommandsMode.YES);
    for (ShardRig shard : rig.shards) {
      shard.memory.tick();
      assertThat(shard.memory.tryReserve(shard.memory.freeBytes() - 3_000_000)).isTrue();
    }
  }

  @Test
  void aMultiKeyCommandWithoutMemoryForATransactionIsSplitByShard() {
    String a = "{a}" + MEGABYTE;
    String b = "{b}" + MEGABYTE;
    leaveNoMemoryForAtomicCommands();

    assertThat(rig.call(client, "MSET " + a + " 1 " + b + " 2", "GET " + b)).isEqualTo("+OK|$1|2");
    assertThat(rig.call(client, "KEYS *").replace(MEGABYTE, "")).contains("*2", "{a}", "{b}");
    assertThat(rig.call(client, "DEL " + a + " " + b, "DBSIZE")).isEqualTo(":2|:0");
    rig.awaitRest();
  }

  @Test
  void aCommandThatCannotBeSplitStillFailsWithoutEffect() {
    leaveNoMemoryForAtomicCommands();

    assertThat(rig.call(client, "MSETNX a " + MEGABYTE + " b " + MEGABYTE)).startsWith("-OOM");
    assertThat(rig.call(client, "MULTI", "MSET a " + MEGABYTE + " b " + MEGABYTE, "EXEC"))
        .contains("OOM");
    assertThat(rig.call(client, "DBSIZE")).isEqualTo(":0");
  }

  private static String randomText() {
    byte[] bytes = new byte[200_000];
    new Random(2).nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  private void assertThatNothingIsReserved() {
    for (ShardRig shard : rig.shards) {
      shard.memory.tick();
      assertThat(shard.memory.tryReserve(shard.memory.freeBytes())).isTrue();
    }
  }

  @Test
  void aScriptFailsWithOomIfTheRemoteShardLacksMemory() {
    String script =
        "EVAL redis.call('incr','a')return(redis.call('append','b',string.rep('x',2^20))) 2 a b";
    MaxMemoryEnforcer memory = rig.shards.getFirst().memory;
    long taken = memory.freeBytes() - 1_000_000;
    assertThat(memory.tryReserve(taken)).isTrue();
    assertThat(rig.call(client, script)).startsWith("-OOM");
    assertThat(rig.call(client, "EXISTS a b")).isEqualTo(":0");
    memory.release(taken);
    assertThat(rig.call(client, script, "GET a")).isEqualTo(":1048576|$1|1");
    rig.awaitRest();
    assertThatNothingIsReserved();
  }

  @Test
  void aLargeStringIsRolledBackWithoutACopy() {
    rig.ask(0, "SET", "b", MEGABYTE);
    rig.ask(0, "SETBIT", "b", "0", "0");
    Object entry = rig.shards.getFirst().keyspace.database(0).peek(new byte[] {'b'}, 0, 1);
    byte[] untouched = StringPieces.of(entry).pieceFrom(500_000).array();
    String script =
        "redis.call('bitfield','b','incrby','u16','4','1')redis.call('setbit','b',100,1)"
            + "redis.call('setrange','b',9,redis.call('getrange','b',2,2))return(redis.call('incr','a'))";
    assertThat(rig.call(client, "EVAL " + script + " 1 b")).isEqualTo(":1");
    entry = rig.shards.getFirst().keyspace.database(0).peek(new byte[] {'b'}, 0, 1);
    assertThat(StringPieces.of(entry).pieceFrom(500_000).array()).isSameAs(untouched);
    assertThat(new String(StringBytes.of(entry).array(), 0, 14, StandardCharsets.ISO_8859_1))
        .isEqualTo("vv\u0086vvvvvv\u0086vv~v");
  }

  @Test
  void anAppendThatIsRolledBackLeavesNoBytesBehindTheString() {
    rig.ask(0, "SET", "b", MEGABYTE);
    rig.ask(0, "SETBIT", "b", "0", "0");
    rig.ask(0, "APPEND", "b", "w");
    String script = "if(not(redis.call('get','a')))then(redis.call)('append','b','xyz')end";
    rig.ask(2, "SET", "a", "1");
    rig.call(client, "EVAL " + script + " 1 b");
    rig.ask(0, "SETRANGE", "b", Integer.toString(MEGABYTE.length() + 4), "!");
    assertThat(rig.ask(0, "GETRANGE", "b", "-5", "-1")).isEqualTo("$5 w\0\0\0!");
  }

  @Test
  void aScriptMayDeleteTensOfThousandsOfUndeclaredKeys() {
    rig.ask(0, "EVAL", "for i=1,30000 do redis.call('set','{b}'..i,i) end", "0");
    String script = "local n=0 for i=1,30000 do n=n+redis.call('del','{b}'..i) end return n";
    String sha = rig.ask(2, "SCRIPT", "LOAD", script).substring(4);
    rig.ask(1, "SCRIPT", "LOAD", script);
    assertThat(rig.call(client, "EVALSHA " + sha + " 2 a c")).isEqualTo(":30000");
    rig.awaitRest();
    assertThat(rig.shards.getFirst().keyspace.size()).isZero();
  }

  @Test
  void theSlowLogShowsOnlyCommandsOfClients() {
    rig.ask(0, "SET", "b", "1");
    rig.shards.forEach(shard -> shard.observe.slowerThanMicros = 0);
    rig.call(client, "RENAME b a");
    String logs = rig.ask(0, "SLOWLOG", "GET", "99") + rig.ask(2, "SLOWLOG", "GET", "99");
    assertThat(logs).contains("$6 RENAME $1 b $1 a").doesNotContain("VEDETTE", "RESTORE");
  }

  @Test
  void hotKeysOfAllShardsAreMerged() {
    assertThat(rig.call(client, "HOTKEYS GET")).isEqualTo("$-1");
    assertThat(rig.call(client, "HOTKEYS START METRICS 1 NET")).isEqualTo("+OK");
    rig.call(client, "SET b 1", "SET a 123456", "GET a");
    assertThat(rig.call(client, "HOTKEYS STOP")).isEqualTo("+OK");
    assertThat(rig.call(client, "HOTKEYS GET"))
        .startsWith(
            "*1|*18|$15|tracking-active|:0|$12|sample-ratio|:1|$14|selected-slots|*1|*2|:0|:16383|")
        .endsWith("total-net-bytes|:101|$12|by-net-bytes|*4|$1|a|:69|$1|b|:32");
  }
}
