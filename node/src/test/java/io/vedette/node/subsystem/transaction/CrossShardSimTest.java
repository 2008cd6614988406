package io.vedette.node.subsystem.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.protocol.resp.CommandText;
import io.vedette.testkit.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests cross-shard commands against real shard cores. */
class CrossShardSimTest {
  private static final int ACCOUNTS = 8;
  private static final int EACH = 100;

  private static final Pattern PLACEHOLDER = Pattern.compile("\\b[KV]\\b");

  private static final List<String> COMMANDS =
      List.of(
          "SET K V",
          "GET K",
          "DEL K",
          "INCRBY K 3",
          "APPEND K V",
          "RPUSH K V w V",
          "SADD K V x y",
          "ZADD K 1 V 2 z",
          "HSET K f V",
          "TYPE K",
          "RENAME K K",
          "RENAMENX K K",
          "COPY K K",
          "COPY K K REPLACE",
          "COPY K K DB 1",
          "COPY K K REPLACE DB 1",
          "LMOVE K K LEFT RIGHT",
          "RPOPLPUSH K K",
          "SMOVE K K V",
          "SUNION K K",
          "SINTERSTORE K K K",
          "SUNIONSTORE K K K",
          "SDIFF K K K",
          "ZUNIONSTORE K 2 K K",
          "ZINTER 2 K K",
          "MSETNX K V K V",
          "PFMERGE K K K",
          "BITOP AND K K K",
          "LCS K K",
          "EXPIREAT K 4000000000",
          "PEXPIRETIME K",
          "MULTI|RENAME K K|GET K|INCR K|EXEC",
          "WATCH K K K|GET K|MULTI|APPEND K V|TYPE K|EXEC",
          "WATCH K K|INCR K|MULTI|SET K V|EXEC",
          "WATCH K K|DEL K|UNWATCH|MULTI|EXEC",
          "MULTI|SET K V|SET K V|MGET K K K|EXEC",
          "MULTI|DEL K|RPUSH K a|LPOP K|STRLEN K|EXEC",
          "LMOVE K K RIGHT LEFT",
          "MULTI|LMOVE K K LEFT LEFT|SMOVE K K V|LLEN K|SCARD K|EXEC",
          "MULTI|MOVE K 1|SET K V|EXEC",
          "MULTI|COPY K K DB 1 REPLACE|RENAME K K|EXEC",
          "MULTI|MSET K V K V K V|DEL K K K|EXISTS K K K|EXEC",
          "MULTI|SET K V|DBSIZE|DEL K|KEYS k*|EXEC",
          "MULTI|SELECT 1|APPEND K V|RENAME K K|SELECT 0|GET K|EXEC",
          "MULTI|SET K V|SELECT 1|FLUSHDB|SELECT 0|EXEC");

  static long[] twoSeeds() {
    return Seeds.range(1, 2);
  }

  static long[] fourSeeds() {
    return Seeds.range(1, 4);
  }

  static long[] sixSeeds() {
    return Seeds.range(1, 6);
  }

  static long[] eightSeeds() {
    return Seeds.range(1, 8);
  }

  /** The replies and the data must equal those of a single server. */
  @ParameterizedTest
  @MethodSource("fourSeeds")
  void threeShardsReplyLikeASingleShard(long seed) {
    Random random = new Random(seed);
    ShardsRig sim = new ShardsRig(random, 3, 1);
    ShardRig one = new ShardRig(DebugAccess.NO);
    ShardRig.Connection direct = one.connect();
    ProxyHarness.FakeClient client = sim.proxies.getFirst().client();
    for (int i = 0; i < 250; i++) {
      String line =
          PLACEHOLDER
              .matcher(COMMANDS.get(random.nextInt(COMMANDS.size())))
              .replaceAll(found ->
                  found.group().equals("K") ? "k" + random.nextInt(7) : "v" + random.nextInt(3));
      String[] lines = line.split("\\|");
      StringBuilder expected = new StringBuilder();
      for (String command : lines) {
        expected.append(expected.isEmpty() ? "" : " ").append(direct.send(command));
      }
      String got = sim.call(client, lines).replace("|", " ");
      assertThat(sorted(got)).as("seed %s, %s: %s", seed, i, line).isEqualTo(sorted(expected + ""));
    }
    for (int key = 0; key < 7; key++) {
      String name = "k" + key;
      String dump = direct.send("TYPE " + name) + direct.send("PEXPIRETIME " + name);
      String ours = sim.call(client, "TYPE " + name) + sim.call(client, "PEXPIRETIME " + name);
      assertThat(ours).as("seed %s, %s", seed, name).isEqualTo(dump);
    }
    for (String last : List.of("SELECT 1", "MGET k0 k1 k2 k3 k4 k5 k6", "DBSIZE")) {
      assertThat(sim.call(client, last).replace("|", " ")).isEqualTo(direct.send(last));
    }
    sim.settle();
    sim.awaitRest();
    assertThat(sim.shards.stream().mapToLong(shard -> shard.keyspace.size()).sum())
        .isEqualTo(one.keyspace.size());
  }

  /** Sorts a reply's elements, because set members come in any order. */
  private static List<String> sorted(String reply) {
    return java.util.Arrays.stream(reply.split(" ")).sorted().toList();
  }

  /** The sum of all accounts is constant despite failures, and every reader sees that sum. */
  @ParameterizedTest
  @MethodSource("eightSeeds")
  void concurrentTransfersPreserveTheTotalBalance(long seed) {
    Random random = new Random(seed);
    ShardsRig sim = new ShardsRig(random, 3, 3);
    String[] keys = new String[ACCOUNTS];
    for (int i = 0; i < ACCOUNTS; i++) {
      keys[i] = "account:" + i;
      sim.call(sim.proxies.getFirst().client(), "SET " + keys[i] + " " + EACH);
    }
    List<ProxyHarness.FakeClient> clients = new ArrayList<>();
    sim.proxies.forEach(proxy -> {
      for (int i = 0; i < 4; i++) {
        clients.add(proxy.client());
      }
    });
    int seen = 0;
    for (int i = 0; i < 60_000; i++) {
      ProxyHarness.FakeClient client = clients.get(random.nextInt(clients.size()));
      if (!client.session.hasUnanswered()) {
        seen += check(seed, client.replies());
        String from = keys[random.nextInt(ACCOUNTS)];
        String to = keys[random.nextInt(ACCOUNTS)];
        if (random.nextInt(4) == 0) {
          client.send("MULTI", "MGET " + String.join(" ", keys), "EXEC");
        } else {
          client.send("MULTI", "DECRBY " + from + " 7", "INCRBY " + to + " 7", "EXEC");
        }
      }
      sim.step();
      if (random.nextInt(3000) == 0) {
        sim.breakConnection();
      }
      if (random.nextInt(2000) == 0) {
        sim.breakPeerConnection();
      }
      if (i == 30_000) {
        ProxyHarness gone = sim.proxies.getLast();
        sim.kill(gone);
        clients.subList(8, 12).clear();
      }
    }
    sim.settle();
    sim.awaitRest();
    String all =
        sim.call(
            sim.proxies.getFirst().client(), "MULTI", "MGET " + String.join(" ", keys), "EXEC");
    assertThat(check(seed, all)).isEqualTo(1);
    assertThat(seen).as("seed %s", seed).isGreaterThan(20);
  }

  /** Checks the sum in each complete read of the accounts, and returns the number of reads. */
  private static int check(long seed, String replies) {
    int found = 0;
    String head = "*1|*" + ACCOUNTS + "|";
    for (int at = replies.indexOf(head); at >= 0; at = replies.indexOf(head, at + 1)) {
      String[] lines = replies.substring(at + head.length()).split("\\|");
      int sum = 0;
      for (int i = 0; i < ACCOUNTS; i++) {
        sum += Integer.parseInt(lines[2 * i + 1]);
      }
      assertThat(sum).as("seed %s: %s", seed, replies).isEqualTo(ACCOUNTS * EACH);
      found++;
    }
    return found;
  }

  /** In atomic mode, all keys change at once even without MULTI. */
  @ParameterizedTest
  @MethodSource("twoSeeds")
  void msetAndMgetAcrossShardsAreAtomicIfConfigured(long seed) {
    Random random = new Random(seed);
    ShardsRig sim = new ShardsRig(random, 3, 0);
    for (int i = 0; i < 2; i++) {
      sim.add(new ProxyHarness("", true), i);
    }
    ProxyHarness.FakeClient writer = sim.proxies.getFirst().client();
    ProxyHarness.FakeClient reader = sim.proxies.getLast().client();
    StringBuilder seen = new StringBuilder();
    int written = 0;
    for (int i = 0; i < 20_000; i++) {
      if (!writer.session.hasUnanswered()) {
        written++;
        writer.send("MSET a " + written + " b " + written + " c " + written);
      }
      if (!reader.session.hasUnanswered()) {
        seen.append(reader.replies().replace('|', ' ')).append('\n');
        reader.send("MGET a b c");
      }
      sim.step();
    }
    assertThat(seen.toString().lines().filter(line -> line.startsWith("*3 $")))
        .as("seed %s", seed)
        .hasSizeGreaterThan(20)
        .allMatch(line -> line.matches("\\*3 (\\$-1|\\$\\d+ \\d+) \\1 \\1"));
  }

  /** Each client increments by read-modify-write, and no increment may be lost. */
  @ParameterizedTest
  @MethodSource("fourSeeds")
  void watchPreventsLostUpdates(long seed) {
    Random random = new Random(seed);
    ShardsRig sim = new ShardsRig(random, 3, 2);
    for (String key : List.of("k1", "k2", "k3")) {
      sim.call(sim.proxies.getFirst().client(), "SET " + key + " 0");
    }
    List<ProxyHarness.FakeClient> clients = new ArrayList<>();
    sim.proxies.forEach(proxy -> clients.addAll(List.of(proxy.client(), proxy.client())));
    int[] step = new int[clients.size()];
    String[] read = new String[clients.size()];
    int done = 0;
    for (int i = 0; i < 30_000; i++) {
      int who = random.nextInt(clients.size());
      ProxyHarness.FakeClient client = clients.get(who);
      if (!client.session.hasUnanswered()) {
        String replies = client.replies();
        if (step[who] == 0) {
          client.send("WATCH k1 k2 k3", "GET k2");
        } else if (step[who] == 1) {
          read[who] = replies.substring(replies.lastIndexOf('|') + 1);
          String next = Integer.toString(Integer.parseInt(read[who]) + 1);
          client.send("MULTI", "SET k1 " + next, "SET k2 " + next, "SET k3 " + next, "EXEC");
        } else {
          done += replies.contains("*3|+OK") ? 1 : 0;
        }
        step[who] = (step[who] + 1) % 3;
      }
      sim.step();
    }
    sim.settle();
    for (int who = 0; who < clients.size(); who++) {
      done += clients.get(who).replies().contains("*3|+OK") ? 1 : 0;
    }
    String end = sim.call(sim.proxies.getFirst().client(), "MGET k1 k2 k3");
    String each = "|$" + Integer.toString(done).length() + "|" + done;
    assertThat(end).as("seed %s", seed).isEqualTo("*3" + each.repeat(3));
    assertThat(done).isGreaterThan(20);
  }

  /** {@code %} stands for a random number. Scripts use tabs instead of spaces. */
  private static final List<String> SCRIPTS =
      List.of(
          "SET p% %",
          "SET k% %",
          "RPUSH l% % %",
          "EVAL return(redis.call('append','k'..ARGV[1],'x')) 0 %",
          "EVAL return(redis.call('get','k'..redis.call('get','p%'))) 0",
          "EVAL redis.call('incr',KEYS[1]..'n')redis.call('set',KEYS[1],ARGV[1])return(1) 1 k% %",
          "EVAL redis.call('incr','c%')return(redis.call('lmove','l%','l%','LEFT','RIGHT')) 1 k%",
          "EVAL for\ti=0,4\tdo\tredis.call('incr','c'..i)end\treturn(redis.call('get','c%')) 1 k%",
          "EVAL return(redis.pcall('incr','l%')) 0",
          "EVAL redis.call('set',KEYS[1],'y')return(redis.call('get','p%')) 1 k%|GET k%",
          "MULTI|INCR c%|EVAL redis.call('incr','c%')return(redis.call('get','c%')) 0|INCR c%|EXEC",
          "MULTI|RPUSH l% x|EVAL return(redis.call('llen','l%')) 1 k%|EXEC|LLEN l%");

  /** Written like {@link #SCRIPTS}. {@code call} stands for {@code redis.call}. */
  private static final List<String> ALL_KEYS_SCRIPTS =
      List.of(
          "MSET k% % k%% % k%%% %",
          "MSET k%% % k%% % j% %",
          "RPUSH l% %",
          "HSET h% f %",
          "ZADD z% 1 %",
          "SADD s% %",
          "XADD x% 1-* f %",
          eval("call('select',1) return call('incr','k%')"),
          eval("return call('dbsize')"),
          eval("call('set','k%',1) call('del','k%%') return call('dbsize')"),
          eval("local n=#call('keys','*') call('del','l%','x%') return {n,call('dbsize')}"),
          eval("call('set','k%%',1) local t=call('keys','k*') table.sort(t) return t"),
          eval("local n=0 for _,k in ipairs(call('keys','k%*')) do n=n+call('del',k) end return n"),
          eval("local n=0 for _,k in ipairs(call('keys','k*')) do n=n+call('get',k) end return n"),
          eval(
              "local t=call('keys','[jk]%*') if t[1] then call('unlink',unpack(t)) end"
                  + " return {#t,call('incr','k%'),#call('keys','k*'),call('exists','j%')}"),
          eval(
              "local at,n='0',0 repeat local s=call('scan',at,'count',2,'type',"
                  + "({'list','hash','zset','set','stream'})[1+%]) at=s[1] for _,k in"
                  + " ipairs(s[2]) do n=n+call('del',k) end until at=='0' return n"),
          eval(
              "local old=call('get','k%') call('flushdb') call('rpush','l%',old or 'none')"
                  + " call('select',1) local n=call('incr','k%') call('select',0)"
                  + " return {n,call('dbsize'),call('keys','*'),call('get','k%')}"),
          eval("if %==0 then call('flushall') end call('select',1) return call('dbsize')"),
          eval("call('swapdb',0,1) call('incr','k%') return {call('dbsize'),call('get','k%')}"),
          eval("return {redis.pcall('flushdb','never'),#redis.pcall('keys','*')}"),
          eval("return {#call('keys','*'),redis.pcall('flushdb').err and 1}")
              .replace("EVAL", "EVAL_RO"),
          "MULTI|SET n% 1|" + eval("return #call('keys','n*')") + "|DEL n%|EXEC");

  private static String eval(String script) {
    return "EVAL " + script.replaceAll("\\bcall\\(", "redis.call(").replace(' ', '\t') + " 0";
  }

  /** Scripts can access undeclared keys on any shard. */
  @ParameterizedTest
  @MethodSource("sixSeeds")
  void scriptsWithComputedKeyNamesBehaveAsOnASingleServer(long seed) {
    compareWithOneServer(seed, SCRIPTS);
  }

  @ParameterizedTest
  @MethodSource("fourSeeds")
  void scriptsListCountAndFlushAllShards(long seed) {
    compareWithOneServer(seed, ALL_KEYS_SCRIPTS);
  }

  private static void compareWithOneServer(long seed, List<String> scripts) {
    Random random = new Random(seed);
    ShardsRig sim = new ShardsRig(random, 3, 1);
    ShardRig one = new ShardRig(DebugAccess.NO);
    ShardRig.Connection direct = one.connect();
    ProxyHarness.FakeClient client = sim.proxies.getFirst().client();
    for (int i = 0; i < 250; i++) {
      String line = scripts.get(random.nextInt(scripts.size()));
      String same = Integer.toString(random.nextInt(5));
      while (line.contains("%")) {
        // Commands after a script must use the script's key, so they get the same number.
        String number = line.contains("|") ? same : Integer.toString(random.nextInt(5));
        line = line.replaceFirst("%", number);
      }
      String[] lines = line.split("\\|");
      StringBuilder expected = new StringBuilder();
      for (String command : lines) {
        String request = new String(CommandText.of(command.split(" ")), StandardCharsets.UTF_8);
        expected.append(expected.isEmpty() ? "" : " ").append(direct.sendRaw(request));
      }
      String got = sim.call(client, lines).replace("|", " ");
      assertThat(got).as("seed %s, %s: %s", seed, i, line).isEqualTo(expected.toString());
    }
    sim.settle();
    sim.awaitRest();
    assertThat(sim.shards.stream().mapToLong(shard -> shard.keyspace.size()).sum())
        .isEqualTo(one.keyspace.size());
  }

  @Test
  void watchWorksWithUndeclaredScriptKeys() {
    ShardsRig sim = new ShardsRig(new Random(5), 3, 1);
    ProxyHarness.FakeClient client = sim.proxies.getFirst().client();
    String script = "EVAL for\ti=0,4\tdo\tredis.call('incr','c'..i)end\treturn(5) 0";
    String[] lines = {"WATCH k1", "MULTI", script, "EXEC"};

    assertThat(sim.call(client, lines)).isEqualTo("+OK|+OK|+QUEUED|*1|:5");
    assertThat(sim.call(client, "MGET c0 c1 c2 c3 c4")).isEqualTo("*5" + "|$1|1".repeat(5));
  }

  /** Shards do not track reads made by a coordinator, so those keys are invalidated at once. */
  @Test
  void aCrossShardReadIsInvalidatedAtOnceForATrackingClient() {
    ShardsRig sim = new ShardsRig(new Random(5), 3, 1);
    ProxyHarness.FakeClient client = sim.proxies.getFirst().client();
    sim.call(client, "HELLO 3", "CLIENT TRACKING ON", "MSET k1 a k2 b k3 c");
    client.send("MULTI", "MGET k1 k2 k3", "EXEC", "PING");
    sim.settle();
    assertThat(client.replies())
        .endsWith("*1|*3|$1|a|$1|b|$1|c|>2|$10|invalidate|*3|$2|k1|$2|k2|$2|k3|+PONG");
  }

  @Test
  void aScriptMayNameKeysOfSeveralShards() {
    ShardsRig sim = new ShardsRig(new Random(5), 3, 1);
    ProxyHarness.FakeClient client = sim.proxies.getFirst().client();
    sim.call(client, "SET k1 5", "SET k2 6", "SET k3 7");
    String script =
        "return(redis.call('incrby',KEYS[1],redis.call('get',KEYS[2])+redis.call('get',KEYS[3])))";
    assertThat(sim.call(client, "EVAL " + script + " 3 k1 k2 k3")).isEqualTo(":18");
    assertThat(sim.call(client, "GET k1")).isEqualTo("$2|18");
  }
}
