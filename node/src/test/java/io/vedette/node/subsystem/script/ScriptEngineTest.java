package io.vedette.node.subsystem.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.protocol.rdb.Crc64;
import io.vedette.protocol.rdb.FunctionPayload;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.ProxySocket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests scripts on a shard copy: their effect on data, what is replicated, and their replies. */
class ScriptEngineTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();

  private String eval(String script, String... more) {
    String[] words = new String[more.length + 3];
    words[0] = "EVAL";
    words[1] = script;
    int keys = 0;
    while (keys < more.length && !more[keys].isEmpty()) {
      keys++;
    }
    words[2] = Integer.toString(keys);
    System.arraycopy(more, 0, words, 3, more.length);
    return send(client, words);
  }

  private static String send(ShardRig.Connection client, String... words) {
    StringBuilder request = new StringBuilder("*" + words.length + "\r\n");
    for (String word : words) {
      request.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
    }
    return client.sendRaw(request.toString());
  }

  @Test
  void aScriptReadsAndWritesItsDeclaredKeys() {
    assertThat(eval("return redis.call('set', KEYS[1], 'v')", "k")).isEqualTo("+OK");
    assertThat(eval("return redis.call('get', KEYS[1])", "k")).isEqualTo("$1 v");
  }

  @Test
  void wrapsSeveralWritesInMultiExecButNotASingleWrite() {
    eval("redis.call('set', 'a', 1)");
    assertThat(rig.logged(0)).doesNotContain("MULTI").contains("$3 set $1 a $1 1");
    long before = rig.log.offset();
    eval("redis.call('set', 'b', 1) redis.call('incr', 'b') redis.call('get', 'b')");
    assertThat(rig.logged(before))
        .endsWith("*1 $5 MULTI *3 $3 set $1 b $1 1 *2 $4 incr $1 b *1 $4 EXEC");
  }

  @Test
  void scriptWritesInsideMultiAreReplicatedInTheSameTransaction() {
    client.send("MULTI");
    client.send("SET x 1");
    send(client, "EVAL", "return redis.call('incr', 'x')", "0");
    assertThat(client.send("EXEC")).isEqualTo("*2 +OK :2");
    assertThat(rig.logged(0)).endsWith("*2 $4 incr $1 x *1 $4 EXEC").containsOnlyOnce("MULTI");
  }

  @Test
  @Timeout(30)
  void aReplyThatExceedsItsLimitIsNotConvertedToItsEnd() {
    MemoryLedger ledger = MemoryLedger.ofProcess();
    long heapBytes = ledger.budgets().heap().heapBytes();
    ledger.add(MemoryKind.DATA, heapBytes);
    try {
      assertThat(eval("local t = {'x'} for i = 1, 34 do t = {t, t} end return t")).startsWith("-");
      assertThat(eval("return {1, {2}}")).isEqualTo("*2 :1 *1 :2");
    } finally {
      ledger.add(MemoryKind.DATA, -heapBytes);
    }
  }

  @Test
  void aCompressedLibraryCountsWithItsExpandedSize() {
    MemoryLedger ledger = MemoryLedger.ofProcess();
    long heapBytes = ledger.budgets().heap().heapBytes();
    byte[] payload =
        FunctionPayload.of(Collections.nCopies((int) (heapBytes / 10 / 60_000), new byte[60_000]));
    ledger.add(MemoryKind.DATA, heapBytes);
    try {
      assertThat(send(client, "FUNCTION", "RESTORE", RespArrayBuilder.text(payload)))
          .startsWith("-OOM not enough memory to execute");
    } finally {
      ledger.add(MemoryKind.DATA, -heapBytes);
    }
  }

  @Test
  void errorsNameScriptAndLine() {
    assertThat(eval("return redis.call('foo')"))
        .isEqualTo(
            "-ERR Unknown Redis command called from script script:"
                + " cc78c5a793d041f28ab0f6b117a82d1428ccfd13, on @user_script:1.");
    assertThat(eval("return redis.pcall('foo')"))
        .isEqualTo("-ERR Unknown Redis command called from script");
    assertThat(eval("error('abc')"))
        .isEqualTo(
            "-ERR user_script:1: abc script: 40f4debfbef65423a0809794fadc3c7709d71d9f, on"
                + " @user_script:1.");
  }

  @Test
  void pcallCountsAsAStackLevelForErrorPositions() {
    assertThat(eval("return {pcall(error, 'x', 1)}")).isEqualTo("*2 $-1 $1 x");
    assertThat(eval("return {pcall(error, 'x', 2)}")).isEqualTo("*2 $-1 $16 user_script:1: x");
    assertThat(eval("return {pcall()}")).isEqualTo("*2 $-1 $31 attempt to call a boolean value");
  }

  @Test
  void changesToKeysAndArgvDoNotLeakIntoTheNextScript() {
    eval(
        "KEYS[3] = 'c' KEYS.more = 1 setmetatable(ARGV, {__index = function() return 7 end})", "k");
    assertThat(eval("return {#KEYS, #ARGV, type(KEYS.more), type(ARGV[1]), type(KEYS[1])}"))
        .isEqualTo("*5 :0 :0 $3 nil $3 nil $3 nil");
  }

  @Test
  void valuesAreConvertedAsRedisDoes() {
    assertThat(eval("return {1, 2.9, 'a', false, true, {ok='fine'}, {err='MY fault'}, nil, 5}"))
        .isEqualTo("*7 :1 :2 $1 a $-1 :1 +fine -MY fault");
    assertThat(eval("return redis.call('echo', 0.1)")).isEqualTo("$3 0.1");
    assertThat(eval("return redis.call('echo', 1e15)")).isEqualTo("$16 1000000000000000");
    assertThat(eval("local a = {} a[1] = a return a")).endsWith("-ERR reached lua stack limit");
  }

  @Test
  void evalshaRunsALoadedScriptUntilScriptFlush() {
    String sha = send(client, "SCRIPT", "LOAD", "return 7").substring(4);
    assertThat(send(client, "EVALSHA", sha, "0")).isEqualTo(":7");
    assertThat(send(client, "SCRIPT", "EXISTS", sha, "x")).isEqualTo("*2 :1 :0");
    assertThat(client.send("SCRIPT FLUSH")).isEqualTo("+OK");
    assertThat(send(client, "EVALSHA", sha, "0")).startsWith("-NOSCRIPT ");
  }

  @Test
  void scriptsFromEvalAreEvictedButThoseFromScriptLoadStay() {
    String loaded = send(client, "SCRIPT", "LOAD", "return 'loaded'").substring(4);
    eval("return 'first'");
    for (int i = 0; i < 500; i++) {
      eval("return " + i);
    }
    String first = "6dc0ab5e3a5ad2b8c9a5c2f3a4c6bf2d6f2c3bd0";
    assertThat(send(client, "EVALSHA", loaded, "0")).isEqualTo("$6 loaded");
    assertThat(send(client, "SCRIPT", "EXISTS", loaded, first)).isEqualTo("*2 :1 :0");
  }

  @Test
  void aPushServesBlockedClientsAfterTheScript() {
    ShardRig.Connection waiting = rig.connect();
    assertThat(waiting.send("BLPOP list 0")).isEmpty();
    assertThat(eval("redis.call('rpush', 'list', 'x') return redis.call('llen', 'list')"))
        .isEqualTo(":1");
    assertThat(waiting.take()).isEqualTo("*2 $4 list $1 x");
  }

  @Test
  void aReadOnlyCopyLetsScriptsReadAndNotWrite() {
    client.send("SET k v");
    rig.state.writeRefusal = Refusal.parse("READONLY You can't write against a read only replica.");
    assertThat(eval("return redis.call('get', 'k')")).isEqualTo("$1 v");
    assertThat(eval("return redis.call('set', 'k', 1)"))
        .startsWith("-READONLY You can't write against a read only replica. script: ");
  }

  @Test
  void aLongScriptCausesBusyRepliesAndCanBeKilled() {
    assertThat(eval("while true do end")).isEmpty();
    ShardRig.Connection other = rig.connect();
    assertThat(other.send("GET k")).isEmpty();
    rig.nowMs += 6000;
    rig.fireTimers();
    assertThat(other.take())
        .isEqualTo(
            "-BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN"
                + " NOSAVE.");
    assertThat(other.send("FUNCTION KILL")).startsWith("-BUSY");
    // A proxy sends this first on the connection that it opens to kill a script.
    assertThat(other.send("HELLO 2 SETNAME proxy:a")).startsWith("*14 ");
    assertThat(other.send("SCRIPT KILL")).isEqualTo("+OK");
    rig.nowMs += 20;
    rig.fireTimers();
    assertThat(client.take())
        .startsWith("-ERR Script killed by user with SCRIPT KILL... script: ")
        .contains(", on @user_script:");
    assertThat(other.send("GET k")).isEqualTo("$-1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "redis.call('lrange', 'list', 0, -1)",
        "cjson.encode({})",
        "local _ = large .. 'x'"
      })
  void aLoopOfFewButSlowStepsYieldsAndCanBeKilled(String step) {
    String script =
        "local large = string.rep('x', 20000) for i = 1, 900 do " + step + " end return 1";
    assertThat(eval(script)).isEqualTo(":1");
    rig.scriptCallMs = 20;
    assertThat(eval(script)).isEmpty();

    assertThat(rig.connect().send("SCRIPT KILL")).isEqualTo("+OK");
    finishScripts();
    assertThat(client.take()).startsWith("-ERR Script killed by user");
  }

  private void finishScripts() {
    for (int i = 0; i < 1000 && rig.timers() > 0; i++) {
      rig.fireTimers();
    }
  }

  @Test
  void aLongScriptThatWroteIsUnkillableAndReplicatesAtomically() {
    assertThat(
            eval(
                "redis.call('set', 'a', 1) for i = 1, 3000000 do end redis.call('set', 'b', 1)"
                    + " return 'end'"))
        .isEmpty();
    ShardRig.Connection other = rig.connect();
    assertThat(other.send("SCRIPT KILL")).startsWith("-UNKILLABLE Sorry");
    assertThat(rig.logged(0)).doesNotContain("MULTI");
    finishScripts();
    assertThat(client.take()).isEqualTo("$3 end");
    assertThat(rig.logged(0)).contains("MULTI").endsWith("EXEC");
  }

  @Test
  void commandsPipelinedBehindALongScriptRunAfterIt() {
    ShardRig.Connection other = rig.connect();
    assertThat(other.send("BLPOP list 0")).isEmpty();
    String slow = "for i = 1, 3000000 do end return redis.call('incr', 'n')";
    String call = "*3\r\n$4\r\nEVAL\r\n$" + slow.length() + "\r\n" + slow + "\r\n$1\r\n0\r\n";
    assertThat(client.sendRaw(call + "INCR n\r\n" + call + "RPUSH list x\r\n")).isEmpty();
    client.send("GET n");
    rig.nowMs += 6000;
    finishScripts();
    assertThat(client.take()).isEqualTo(":1 :2 :3 :1 $1 3");
    assertThat(other.take()).isEqualTo("*2 $4 list $1 x");
  }

  @Test
  void aScriptThatPollsTimeSeesTheClockAdvance() {
    rig.commands.register(
        "time", x -> x.reply().integer(x.nowMicros(() -> rig.nowMs * 1000) / 1000));
    String script =
        "local from = redis.call('time') repeat local now = redis.call('time')"
            + " until now - from > 5000 return 'end'";
    assertThat(eval(script)).isEmpty();
    rig.nowMs += 6000;
    finishScripts();
    assertThat(client.take()).isEqualTo("$3 end");
  }

  @Test
  void commandsInAScriptDoNotBlock() {
    client.send("RPUSH list a b");
    assertThat(eval("return redis.call('blpop', KEYS[1], 0)", "list")).isEqualTo("*2 $4 list $1 a");
    assertThat(eval("return redis.call('bzpopmin', KEYS[1], 0)", "none")).isEqualTo("$-1");
    assertThat(eval("return redis.call('brpoplpush', 'list', 'to', 0)")).isEqualTo("$1 b");
  }

  @Test
  void aWritePauseDoesNotBlockReadOnlyTransactions() {
    String reads = "#!lua flags=no-writes\nreturn 1";
    client.send("CLIENT PAUSE 1000 WRITE");
    client.send("MULTI");
    send(client, "EVAL", reads, "0");
    assertThat(client.send("EXEC")).isEqualTo("*1 :1");
    client.send("MULTI");
    send(client, "EVAL", reads, "0");
    send(client, "EVAL", "return 2", "0");
    assertThat(client.send("EXEC")).isEmpty();
    assertThat(rig.connect().send("CLIENT UNPAUSE")).isEqualTo("+OK");
    assertThat(client.take()).isEqualTo("*2 :1 :2");
  }

  @Test
  void monitorShowsFailedScriptCalls() {
    ShardRig.Connection watching = rig.connect();
    watching.send("MONITOR");
    send(client, "EVALSHA", "0", "0");
    send(client, "FCALL", "none", "0");
    assertThat(watching.take()).contains("\"EVALSHA\" \"0\" \"0\"", "\"FCALL\" \"none\" \"0\"");
  }

  /** Earlier commands of the transaction keep their effects and are replicated. */
  @Test
  void aScriptThatAccessesAnotherShardsKeyIsRolledBack() {
    rig.state.foreignSlot = KeyPlacement.DEFAULT.slotOf("far".getBytes(StandardCharsets.US_ASCII));
    String script = "redis.call('rpush', 'near', 'x') redis.call('get', 'far')";
    assertThat(eval(script)).startsWith("-ERR Script attempted to access a non local key");
    assertThat(client.send("EXISTS near")).isEqualTo(":0");
    client.send("MULTI");
    client.send("RPUSH near 1");
    send(client, "EVAL", script, "0");
    client.send("RPUSH near 2");
    assertThat(client.send("EXEC")).startsWith("*3 :1 -ERR Script").endsWith(":2");
    assertThat(client.send("LRANGE near 0 -1")).isEqualTo("*2 $1 1 $1 2");
    assertThat(rig.logged(0)).contains("RPUSH $4 near $1 1 *3 $5 RPUSH $4 near $1 2 *1 $4 EXEC");
  }

  /** The proxy retries the script with all keys, so this attempt must have no visible effect. */
  @Test
  void theFirstMissingKeyIsReportedToTheProxy() {
    rig.state.foreignSlot = KeyPlacement.DEFAULT.slotOf("far".getBytes(StandardCharsets.US_ASCII));
    ShardRig.Connection proxy = rig.connect();
    proxy.client.session().proxy(new ProxySocket("p"));
    ShardRig.Connection subscriber = rig.connect();
    subscriber.send("SUBSCRIBE news");
    client.send("RPUSH near 1");
    client.send("SET gone x PX 1");
    rig.nowMs += 10;
    long before = rig.log.offset();
    String script =
        "redis.call('rpush', 'near', 'x') redis.call('publish', 'news', 'x')"
            + " redis.call('get', 'gone') redis.call('set', 'new', 'x')"
            + " if not redis.call('get', 'far') then redis.call('incr', '{far}2') end return 1";
    assertThat(send(proxy, "EVAL", script, "0")).startsWith("-ELSEWHERE 666172 ");
    assertThat(client.send("LRANGE near 0 -1")).isEqualTo("*1 $1 1");
    assertThat(client.send("EXISTS new {far}2")).isEqualTo(":0");
    assertThat(subscriber.take()).isEmpty();
    assertThat(rig.logged(before)).endsWith("return 1 *2 $3 DEL $4 gone");
    assertThat(proxy.send("GET near")).startsWith("-STALEPROXY");
  }

  /** The other commands of the transaction are retried with the script. */
  @Test
  void aProxysTransactionIsUndoneWithItsScript() {
    rig.state.foreignSlot = KeyPlacement.DEFAULT.slotOf("far".getBytes(StandardCharsets.US_ASCII));
    ShardRig.Connection proxy = rig.connect();
    proxy.client.session().proxy(new ProxySocket("p"));
    proxy.send("MULTI");
    proxy.send("RPUSH near 1");
    send(proxy, "EVAL", "return redis.call('get', 'far')", "0");
    proxy.send("RPUSH near 2");
    assertThat(proxy.send("EXEC")).startsWith("-ELSEWHERE 666172 ");
    assertThat(client.send("EXISTS near")).isEqualTo(":0");
    assertThat(rig.logged(0)).doesNotContain("near");
    assertThat(client.send("SET near x")).isEqualTo("+OK");
  }

  /** COPY is rolled back like any write, and a script that waits for a missing key is stopped. */
  @Test
  void aProxiedScriptThatAccessesAForeignKeyIsRolledBackAndRedirected() {
    rig.state.foreignSlot = KeyPlacement.DEFAULT.slotOf("far".getBytes(StandardCharsets.US_ASCII));
    ShardRig.Connection proxy = rig.connect();
    proxy.client.session().proxy(new ProxySocket("p"));
    client.send("SET a 1");
    String copies = "redis.call('copy', 'a', 'b') return redis.call('get', 'far')";
    assertThat(send(proxy, "EVAL", copies, "0")).startsWith("-ELSEWHERE 666172 ");
    assertThat(client.send("GET b")).isEqualTo("$-1");
    proxy.client.session().proxy(new ProxySocket("p"));
    String waits = "while not redis.call('get', 'far') do end return 1";
    assertThat(send(proxy, "EVAL", waits, "0")).startsWith("-ELSEWHERE 666172 ");
  }

  private static final String LIBRARY =
      "#!lua name=lib\n"
          + "redis.register_function('f', function(keys, args) return args[1] end)\n"
          + "redis.register_function{function_name='g', callback=function(keys)"
          + " return redis.call('get', keys[1]) end, flags={'no-writes'}}";

  @Test
  void functionsCanBeLoadedCalledReplicatedAndDeleted() {
    assertThat(send(client, "FUNCTION", "LOAD", LIBRARY)).isEqualTo("$3 lib");
    assertThat(send(client, "FCALL", "f", "0", "x")).isEqualTo("$1 x");
    client.send("SET k v");
    assertThat(send(client, "FCALL_RO", "g", "1", "k")).isEqualTo("$1 v");
    assertThat(send(client, "FCALL_RO", "f", "0", "x"))
        .isEqualTo("-ERR Can not execute a script with write flag using *_ro command.");
    assertThat(rig.logged(0)).contains("$8 FUNCTION $4 LOAD");
    assertThat(send(client, "FUNCTION", "LOAD", LIBRARY))
        .isEqualTo("-ERR Library 'lib' already exists");
    assertThat(rig.keyspace.libraries().names()).containsExactly("lib");
    assertThat(client.send("FUNCTION DELETE lib")).isEqualTo("+OK");
    assertThat(send(client, "FCALL", "f", "0", "x")).isEqualTo("-ERR Function not found");
  }

  @Test
  void registerFunctionWorksOnlyDuringFunctionLoad() {
    String library =
        "#!lua name=lib\nlocal register = redis.register_function\n"
            + "register('f', function() register('g', function() end) end)";
    send(client, "FUNCTION", "LOAD", library);
    assertThat(send(client, "FCALL", "f", "0"))
        .startsWith("-ERR redis.register_function can only be called on FUNCTION LOAD command");
  }

  @Test
  void aLibraryHasRestrictedGlobalsDuringFunctionLoad() {
    assertThat(
            send(
                client,
                "FUNCTION",
                "LOAD",
                "#!lua name=a\nlocal x=string.len('a') redis.register_function('f', print)"))
        .isEqualTo(
            "-ERR Error registering functions: ERR user_function:2: Script attempted to access"
                + " nonexistent global variable 'string'");
    assertThat(send(client, "FUNCTION", "LOAD", "#!lua name=a\nredis.call('get', 'k')"))
        .isEqualTo(
            "-ERR Error registering functions: ERR user_function:2: Script attempted to access"
                + " nonexistent global variable 'call'");
  }

  @Test
  void theApiIsAlsoNamedServer() {
    assertThat(eval("return server == redis and server.call('ping')")).isEqualTo("+PONG");
    assertThat(
            eval("return {server.SERVER_NAME, server.VALKEY_VERSION, server.VALKEY_VERSION_NUM}"))
        .isEqualTo("*3 $7 vedette $5 7.2.4 :459268");
    assertThat(eval("server.call = 1")).contains("Attempt to modify a readonly table");
    String library =
        "#!lua name=lib\nlocal name = server.SERVER_NAME\n"
            + "server.register_function('f', function() return server.call('echo', name) end)";
    assertThat(send(client, "FUNCTION", "LOAD", library)).isEqualTo("$3 lib");
    assertThat(client.send("FCALL f 0")).isEqualTo("$7 vedette");
    assertThat(send(client, "FUNCTION", "LOAD", "#!lua name=a\nserver.call('ping')"))
        .endsWith("nonexistent global variable 'call'");
  }

  @Test
  void aLoadedLibraryThatDoesNotCompileIsReportedAndKeptUntilItIsDeleted() {
    List<String> warnings = new ArrayList<>();
    rig.keyspace.dropped().reportTo(warnings::add);
    rig.keyspace.libraries().put("lib", "#!js name=lib\n".getBytes(StandardCharsets.US_ASCII));
    assertThat(client.send("FUNCTION LIST")).isEqualTo("*0");
    assertThat(warnings)
        .containsExactly(
            "Dropped the functions of a library: 'lib' fails to load: ERR Engine 'js' not found");
    assertThat(client.send("FUNCTION DUMP")).contains("#!js name=lib");
    assertThat(send(client, "FUNCTION", "LOAD", LIBRARY)).contains("already exists");
    assertThat(client.send("FUNCTION DELETE lib")).isEqualTo("+OK");
    assertThat(rig.keyspace.libraries().names()).isEmpty();
    assertThat(warnings).hasSize(1);
  }

  /** Earlier releases overwrite a library that they cannot compile, even without REPLACE. */
  @Test
  void aReplicatedFunctionLoadReplacesALibraryOfTheSameName() {
    rig.keyspace.libraries().put("lib", "#!js name=lib\n".getBytes(StandardCharsets.US_ASCII));
    ShardRig.Connection master = rig.connect();
    master.client.session().kind(ClientKind.MASTER);
    send(master, "FUNCTION", "LOAD", LIBRARY);
    assertThat(client.send("FCALL f 0 x")).isEqualTo("$1 x");
  }

  @Test
  void aNewerFunctionPayloadIsRestoredAndReplicatedInTheWrittenVersion() {
    byte[] written = FunctionPayload.of(List.of(LIBRARY.getBytes(StandardCharsets.US_ASCII)));
    ByteBuffer newer = ByteBuffer.wrap(written.clone()).order(ByteOrder.LITTLE_ENDIAN);
    newer.putShort(written.length - 10, (short) 81);
    newer.putLong(written.length - 8, Crc64.update(0, newer.array(), 0, written.length - 8));
    String payload = new String(newer.array(), StandardCharsets.ISO_8859_1);
    assertThat(send(client, "FUNCTION", "RESTORE", payload, "REPLACE")).isEqualTo("+OK");
    assertThat(client.send("FCALL f 0 x")).isEqualTo("$1 x");
    String footer = new String(written, written.length - 10, 10, StandardCharsets.ISO_8859_1);
    assertThat(rig.logged(0)).containsOnlyOnce("RESTORE").endsWith(footer + " $7 REPLACE");
  }
}
