package io.vedette.node.subsystem.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.proxy.client.SessionSnapshot;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.RespArrayBuilder;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Scripts whose commands run on other shards. Keys tagged b are on shard 0, c on shard 1, and a on
 * shard 2.
 */
class RemoteCallsTest {
  private final ShardsRig rig = new ShardsRig(new Random(1), 3, 1);
  private final FakeClient client = rig.proxies.getFirst().client();
  private final FakeClient other = rig.proxies.getFirst().client();

  /** Returns a call that shard 0 coordinates. {@code call} stands for {@code redis.call}. */
  private static String eval(String script) {
    return "EVAL " + script.replaceAll("\\bcall\\(", "redis.call(").replace(' ', '\t') + " 2 b c";
  }

  /** The rig has no process commands. This TIME returns only the seconds. */
  private void registerTime() {
    for (ShardRig shard : rig.shards) {
      shard.commands.register(
          "time",
          x -> {
            x.reply().array(1);
            x.reply().bulkLong(shard.nowMs / 1_000);
          });
    }
  }

  private long runs() {

    return rig.shards.getFirst().stats.calls(CommandTable.standard().find("echo"));
  }

  private void fill(int shard, String script) {
    assertThat(rig.ask(shard, "EVAL", script, "0")).isEqualTo("$-1");
  }

  private String replyOf(FakeClient waiting) {
    rig.runUntil(() -> !waiting.session.hasUnanswered());
    return waiting.replies();
  }

  @Test
  void aScriptWithRandomKeysRunsOnce() {
    fill(2, "for i=1,2000 do redis.call('set','{a}'..i,1) redis.call('sadd','a',i) end");
    String script =
        "call('echo',1) local n=0 for _,id in ipairs(call('spop','a',500)) do n=n+call('getdel','{a}'..id) end return n";
    assertThat(rig.call(client, eval(script))).isEqualTo(":500");
    assertThat(runs()).isEqualTo(1);
    assertThat(rig.peerRequests).isLessThan(20);
    assertThat(rig.call(client, "SCARD a", "DBSIZE")).isEqualTo(":1500|:1501");
  }

  @Test
  void unusedRepliesAreNotAwaited() {
    assertThat(rig.call(client, eval("for i=1,1000 do call('incr','{a}'..i) end return 1")))
        .isEqualTo(":1");
    assertThat(rig.peerRequests).isLessThanOrEqualTo(3);
    assertThat(rig.call(client, "DBSIZE")).isEqualTo(":1000");
  }

  @Test
  void anErrorInAnUnusedReplyEndsTheScriptWhereItOccurs() {
    rig.call(client, "SET {a}3 text");
    String loop = "for i=1,5 do call('incr','{a}'..i) call('incr','b') end";
    assertThat(rig.call(client, eval(loop))).startsWith("-ERR value is not an integer");
    assertThat(rig.call(client, "MGET b {a}2 {a}4")).isEqualTo("*3|$1|2|$1|1|$-1");
    assertThat(
            rig.call(
                client,
                eval("local ok=pcall(function() " + loop + " end) return {ok,call('get','b')}")))
        .isEqualTo("*2|$-1|$1|4");
  }

  /** Each script makes the predictions wrong in another way. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "if call('incr',k)%3==0 then n=n+call('del',k) end",
        "n=n+call('hincrby','a',n%7,i)",
        "if call('exists',k)==1 then n=n+call('incrby',k,n%5) else call('set',k,n) end",
        "n=n+call('incr','{a}'..(n%50)) if i%40==0 then n=n+call('dbsize') end",
        "n=n+call('incr',k) if i%25==0 then call('rename',k,'{c}'..i) n=n+call('incr','{a}'..(i+1)) end",
        "call('select',i%2) n=n+call('incr','{a}'..(n%9))"
      })
  void mispredictedCallsDoNotAffectAScriptsReplyOrWrites(String body) {
    String fill =
        "for i=1,300 do if i%4~=0 then redis.call('set','{a}'..i,i) end redis.call('hset','a',i,'1'..i) end";
    fill(2, fill);
    ShardRig.Connection single = new ShardRig(DebugAccess.NO).connect();
    single.sendRaw(RespArrayBuilder.text(CommandText.of("EVAL", fill, "0")));
    String script = eval("local n=0 for i=1,300 do local k='{a}'..i " + body + " end return n");
    String all =
        eval(
            "local t=call('hmget','a',0,1,2,3) for i=0,301 do t[#t+1]=call('get','{a}'..i) end return t");
    for (String line : List.of(script, all, "DBSIZE")) {
      assertThat(rig.call(client, line).replace('|', ' '))
          .isEqualTo(single.sendRaw(RespArrayBuilder.text(CommandText.of(line.split(" ")))));
    }
  }

  @Test
  void aPredictionDoesNotChangeTheStateOfALibrary() {
    String library =
        "#!lua name=l\nlocal calls=0 redis.register_function('f',function() for i=1,100 do"
            + " calls=calls+redis.call('incr','{a}'..i) end return calls end)";
    assertThat(rig.ask(0, "FUNCTION", "LOAD", library)).contains("l");
    assertThat(rig.call(client, "FCALL f 2 b c")).isEqualTo(":100");
    assertThat(rig.peerRequests).isLessThan(20);
  }

  @Test
  void aWaitingScriptHidesItsWritesAndBlocksOnlyItsKeys() {
    rig.call(client, "MSET a 1 b 1 c 1");
    rig.awaitRest();
    ShardRig coordinator = rig.shards.getFirst();
    long offset = coordinator.log.offset();
    ShardRig.Connection subscriber = coordinator.connect();
    subscriber.send("SUBSCRIBE {b}news");
    rig.deaf.add(2);
    String script =
        "local keys=KEYS call('set','{b}new',1) call('publish','{b}news',1) call('select',1)"
            + " local a=coroutine.wrap(function() return call('incr','a') end)()"
            + " return {a,keys[1],KEYS[2],call('exists','b')}";
    client.send(eval(script));
    byte[] key = RespArrayBuilder.bytes("{b}new");
    rig.runUntil(() ->
        !client.session.hasUnanswered()
            || coordinator.keyspace.locks().isLocked(key, 0, key.length, true));
    assertThat(client.replies()).isEmpty();

    assertThat(rig.call(other, "EVAL return(KEYS[1]) 2 {b}x {b}y")).isEqualTo("$4|{b}x");
    assertThat(rig.ask(0, "DBSIZE")).isEqualTo(":1");
    assertThat(subscriber.take()).isEmpty();
    assertThat(coordinator.logged(offset)).doesNotContain("$6 {b}new");

    rig.deaf.clear();
    assertThat(replyOf(client)).isEqualTo("*4|:1|$1|b|$1|c|:0");
    assertThat(subscriber.take()).isEqualTo("*3 $7 message $7 {b}news $1 1");
  }

  @Test
  void scriptsThatLockInOppositeOrderBothFinishAtOnce() {
    String script = "EVAL redis.call('incr',KEYS[1])return(redis.call('incr',ARGV[1])) 2 ";
    rig.call(client, script + "b {c}1 a", script + "a {c}2 b", "DEL a b");
    long startMs = rig.shards.getFirst().nowMs;
    client.send(script + "b {c}1 a");
    other.send(script + "a {c}2 b");
    assertThat(List.of(replyOf(client), replyOf(other))).containsExactlyInAnyOrder(":1", ":2");
    assertThat(rig.shards.getFirst().nowMs - startMs).isLessThan(300);
  }

  @Test
  void anEndlessScriptKeepsItsLocksUntilItIsKilled() {
    client.send(
        eval(
            "call('set','c',1) while true do call('incr','a') local _=call('get','a')..call('hlen','{a}'..math.random(1e9)) if call('memory','usage','a') then end end"));
    long startMs = rig.shards.getFirst().nowMs;
    rig.runUntil(() -> rig.shards.getFirst().nowMs > startMs + 12_000);
    assertThat(rig.call(other, "INCR {b}x", "INCR {a}x")).isEqualTo(":1|:1");
    assertThat(rig.ask(0, "FUNCTION", "KILL")).startsWith("-NOTBUSY");
    assertThat(rig.ask(0, "SCRIPT", "KILL")).isEqualTo("+OK");
    assertThat(replyOf(client)).startsWith("-ERR Script killed");
    assertThat(rig.call(client, "EXISTS a c")).isEqualTo(":0");
  }

  @Test
  void anEndlessScriptIsRolledBackAtItsTimeLimit() throws Exception {
    rig.shards.getFirst().config.change(List.of("script-timeout-ms", "5"), false);

    client.send(
        eval(
            "call('set','c',1) while true do for i=1,1e5 do end call('incr','b') if call('memory','usage','a') then end end"));

    assertThat(replyOf(client)).startsWith("-ERR Script killed");
    assertThat(rig.call(client, "EXISTS b c")).isEqualTo(":0");
  }

  @Test
  void sortReadsItsPatternsOnAllShards() {
    rig.call(client, "RPUSH ids 1 2 3 4", "MSET w1 9 w2 3 w3 5", "HSET o1 n one", "HSET o2 n two");
    assertThat(rig.call(client, "SORT ids BY w* GET # GET o*->n LIMIT 1 3"))
        .isEqualTo("*6|$1|2|$3|two|$1|3|$-1|$1|1|$3|one");
    assertThat(
            rig.call(
                client, "MULTI", "SET w4 7", "SORT ids BY w* STORE w1", "LRANGE w1 0 -1", "EXEC"))
        .endsWith("*3|+OK|:4|*4|$1|2|$1|3|$1|4|$1|1");
  }

  @Test
  void pipelinedTransactionsShareOneCommitAndKeepTheirOrder() {
    String script = eval("call('incr','b') return call('incr','c')");
    rig.call(client, "MSET b 0 c 0");
    rig.peerRequests = 0;
    String local = "EVAL return(redis.call('get','b')) 1 b";
    assertThat(
            rig.call(client, script, local, "MULTI", "INCR b", "INCR c", "EXEC", script, "GET c"))
        .isEqualTo(":1|$1|1|+OK|+QUEUED|+QUEUED|*2|:2|:2|:3|$1|3");
    assertThat(rig.peerRequests).isEqualTo(1);
  }

  @Test
  void aRefusalReachesOnlyThePipelinedCommandThatCausedIt() {
    rig.call(client, "MSET b 0 c 0");
    rig.shards.get(1).state.lacksMemory = () -> true;
    assertThat(rig.call(client, eval("return call('incr','b')"), "MSET b 7 c 7", "DEL b c"))
        .matches(":1\\|-OOM [^|]*\\|:2");
  }

  @Test
  void keylessCommandsWaitUntilAnAcknowledgedCommitIsApplied() {
    rig.call(client, "MSET b 0 c 0", "DEL b c");
    rig.awaitRest();
    client.send(eval("call('set','b',1) call('set','c',1)"));
    rig.runUntil(() -> rig.shards.get(1).keyspace.locks().hasPreparedLock());
    rig.deaf.add(1);
    assertThat(replyOf(client)).as("the commit has not reached shard 1").isEqualTo("$-1");

    other.send("KEYS c");
    client.send("WAIT 1 0");
    for (int i = 0; i < 1_000; i++) {
      rig.step();
    }
    assertThat(client.replies() + other.replies()).isEmpty();
    rig.deaf.clear();
    assertThat(replyOf(other)).isEqualTo("*1|$1|c");
    assertThat(replyOf(client)).isEqualTo(":1");
  }

  private void commitWhileAParticipantIsUnreachable() {
    rig.call(client, "MSET b 0 c 0", "DEL b c");
    rig.awaitRest();
    client.send(eval("call('set','b',1) call('set','c',1)"));
    rig.runUntil(() -> rig.shards.get(1).keyspace.locks().hasPreparedLock());
    rig.deaf.add(1);
    assertThat(replyOf(client)).isEqualTo("$-1");
  }

  @Test
  void waitKeepsItsTimeoutAndCountsNoCopyUntilACommitIsApplied() {
    commitWhileAParticipantIsUnreachable();

    long startMs = rig.proxies.getFirst().core.nowMs();
    assertThat(rig.call(client, "WAIT 1 20", "WAITAOF 0 1 20", "WAIT 1 20"))
        .isEqualTo(":0|*2|:0|:0|:0");
    assertThat(rig.proxies.getFirst().core.nowMs() - startMs).isBetween(60L, 75L);
    rig.deaf.clear();
    assertThat(rig.call(client, "WAIT 1 5000", "GET c")).isEqualTo(":1|$1|1");
  }

  @Test
  void waitAfterAProxyTakeoverCountsNoCopyUntilACommitIsApplied() {
    commitWhileAParticipantIsUnreachable();

    SessionSnapshot.of(SessionSnapshot.capture(client.session).toBytes())
        .restoreInto(other.session, client.session.info().account());

    assertThat(rig.call(other, "WAIT 1 20")).isEqualTo(":0");
    rig.deaf.clear();
    assertThat(rig.call(other, "WAIT 1 5000")).isEqualTo(":1");
  }

  @Test
  void sortDoesNotSeeAPredictedWrite() {
    fill(2, "for i=1,2000 do redis.call('rpush','a',i) redis.call('set','{a}'..i,i) end");
    String script =
        "local n=0 for i=1,8 do n=n+call('get','{a}'..i) end call('sort','a','by','{a}*','limit',0,1,'store','b')"
            + " call('set','{a}1',9999) return call('lindex','b',0)";
    assertThat(rig.call(client, eval(script))).isEqualTo("$1|1");
  }

  @Test
  void execSeesAnAnsweredWriteToAWatchedKey() {
    rig.call(other, "WATCH c", "MULTI", "SET {c}other 1");
    client.send(eval("call('set','b',1) call('set','c',1)"));
    rig.runUntil(() -> rig.shards.get(1).keyspace.locks().hasPreparedLock());
    rig.deaf.add(1);
    replyOf(client);

    other.send("EXEC");
    rig.settle();
    rig.deaf.clear();
    assertThat(replyOf(other)).isEqualTo("*-1");
  }

  @Test
  void otherCallsDoNotChangeTheLuaStateOfAWaitingFunction() {
    String library =
        "#!lua name=l\nlocal mine redis.register_function('f',function(keys,args) mine=args[1]"
            + " math.randomseed(mine) local _=redis.call('get',args[2]) return {mine,math.random(1e6)} end)";
    rig.ask(0, "FUNCTION", "LOAD", library);
    String alone = rig.call(client, "FCALL f 2 b c 1 a");
    rig.awaitRest();
    rig.deaf.add(2);
    client.send("FCALL f 2 b c 1 a");
    rig.settle();
    assertThat(rig.call(other, "FCALL f 2 {b}2 {c}2 2 {b}2", "FCALL f 1 {b}2 3 {b}2"))
        .contains("$1|2", "$1|3");
    rig.deaf.clear();
    assertThat(replyOf(client)).isEqualTo(alone);
  }

  @Test
  void commandsPipelinedAfterAScriptsFirstRunExecuteInOrder() {
    String script = "EVAL return(redis.call('set','c','script')) 1 b";
    assertThat(rig.call(client, script, "SET c later", "GET c")).isEqualTo("+OK|+OK|$5|later");
    assertThat(rig.call(client, "MULTI", script.replace("'c'", "'a'"), "EXEC", "GET a"))
        .endsWith("$6|script");
    assertThat(rig.call(client, "GET c")).isEqualTo("$5|later");
  }

  @Test
  void commandsBehindASlowScriptDoNotTimeOut() {
    String script = "EVAL if(ARGV[1])then(redis.call)('get','a')end 1 b";
    for (int i = 0; i < 10; i++) {
      rig.call(client, script);
    }
    rig.deaf.add(2);
    client.send(script + " remote", "INCR b");
    rig.runUntil(() -> rig.peerBytes > 0);
    rig.proxies.getFirst().advance(11_000);
    rig.deaf.clear();
    assertThat(replyOf(client)).isEqualTo("$-1|:1");
  }

  @Test
  void aShortLoopOverListedIdsFetchesItsKeysTogether() {
    fill(0, "for i=10,19 do redis.call('zadd','b',1,i) end");
    fill(2, "for i=10,19 do redis.call('hset','{a}'..i,'queue',i%2) end");
    String script =
        "local ids,n=call('zscan','b',0)[2],0 for i=1,#ids,2 do local k='{a}'..ids[i]"
            + " if call('hget',k,'queue')=='1' then n=n+call('del',k) end end return n";

    assertThat(rig.call(client, eval(script))).isEqualTo(":5");
    assertThat(rig.peerRequests).isLessThanOrEqualTo(3);
    assertThat(rig.call(client, "DBSIZE")).isEqualTo(":6");
  }

  @Test
  void aCountUpToTheTimeIncludesEveryEarlierEntry() {
    registerTime();
    rig.deaf.add(2);
    client.send(eval("local now=call('time')[1] call('incr','c') return call('zcount','a',0,now)"));
    rig.settle();
    rig.shards.forEach(shard -> shard.nowMs += 1_000);
    fill(2, "redis.call('zadd','a',redis.call('time')[1],'request')");
    rig.deaf.clear();

    assertThat(replyOf(client)).isEqualTo(":1");
  }

  @Test
  void timeIsNotBehindAValueThatTheScriptReads() {
    registerTime();
    rig.deaf.add(2);
    client.send(
        eval(
            "local now=call('time')[1] call('incr','b') call('incr','c') call('incr','{a}runs')"
                + " return now-call('get','a')"));
    rig.settle();
    rig.shards.forEach(shard -> shard.nowMs += 1_000);
    fill(2, "redis.call('set','a',redis.call('time')[1])");
    rig.deaf.clear();

    assertThat(replyOf(client)).matches(":[01]");
    assertThat(rig.call(client, "MGET b c {a}runs")).isEqualTo("*3|$1|1|$1|1|$1|1");
  }

  @Test
  void aScriptThatReadsTheTimeAndRandomKeysFinishes() {
    registerTime();
    fill(2, "for i=1,2000 do redis.call('set','{a}'..i,'payload') redis.call('sadd','a',i) end");

    assertThat(rig.call(client, eval("call('time') return call('getdel','{a}'..call('spop','a'))")))
        .isEqualTo("$7|payload");
    assertThat(rig.call(client, "SCARD a", "DBSIZE")).isEqualTo(":1999|:2000");
  }

  @Test
  void scriptKillSparesAScriptThatOnlyWaits() {
    rig.deaf.add(2);
    client.send(eval("return call('incr','a')"));
    rig.settle();

    assertThat(rig.ask(0, "SCRIPT", "KILL")).startsWith("-NOTBUSY");
    rig.deaf.clear();
    assertThat(replyOf(client)).isEqualTo(":1");
  }
}
