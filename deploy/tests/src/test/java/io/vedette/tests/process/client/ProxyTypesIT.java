package io.vedette.tests.process.client;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Compares every command family through a proxy with three shards against one {@code redis-server}.
 */
@BorrowsCluster(ClusterKind.CONTAINER)
class ProxyTypesIT {
  private static final int KEYS = 12;

  @AutoClose private static RealRedis redis;
  private static TestDeployment cluster;
  private static final Reply OK = new Reply.Text("OK");
  private RespClient proxied;
  private RespClient real;

  @BeforeAll
  static void start(TestDeployment borrowed) throws IOException {
    redis = RealRedis.start("proxy-types-redis");
    cluster = borrowed;
    cluster.configure("notify-keyspace-events", "AKE");
    cluster.configure("slowlog-log-slower-than", "0");
  }

  @BeforeEach
  void connect() throws IOException {
    proxied = cluster.connect();
    real = RespClient.connect(redis.address(), TIMEOUT_MS);
    same("FLUSHALL");
  }

  @AfterEach
  void disconnect() throws IOException {
    proxied.close();
    real.close();
  }

  /** Sends the command to the proxy and to Redis, and returns the reply, which must be equal. */
  private Reply same(String... command) throws IOException {
    Reply expected = real.call(command);
    assertThat(proxied.call(command)).as(String.join(" ", command)).isEqualTo(expected);
    return expected;
  }

  private static String[] words(String command) {
    return command.split(" ");
  }

  @Test
  void everyTypeIsServedWhereverItsKeyIs() throws IOException {
    for (int i = 0; i < KEYS; i++) {
      for (String form :
          List.of(
              "SET s%d v%<d",
              "APPEND s%d x",
              "SETRANGE s%d 3 abc",
              "GETRANGE s%d 0 -1",
              "INCRBYFLOAT n%d 1.5",
              "SETBIT b%d 77 1",
              "BITCOUNT b%d",
              "BITPOS b%d 1",
              "BITFIELD b%d SET u8 0 200 GET i5 3",
              "PFADD p%d a b c",
              "PFCOUNT p%d",
              "HSET h%d f 1 g 2",
              "HINCRBY h%d f 5",
              "HGETALL h%d",
              "HMGET h%d f none g",
              "RPUSH l%d a b c d",
              "LINSERT l%d BEFORE c x",
              "LPOS l%d c",
              "LRANGE l%d 0 -1",
              "LMOVE l%d l%<d LEFT RIGHT",
              "LMPOP 1 l%d LEFT COUNT 2",
              "SADD t%d 3 1 2",
              "SMISMEMBER t%d 1 9",
              "SINTERCARD 1 t%d",
              "SORT t%d DESC",
              "ZADD z%d 1 a 2.5 b 3 c",
              "ZINCRBY z%d 4 a",
              "ZRANGE z%d 0 -1 WITHSCORES",
              "ZRANGE z%d (2 +inf BYSCORE LIMIT 0 2",
              "ZRANK z%d a",
              "ZPOPMIN z%d",
              "GEOADD g%d 13.361389 38.115556 Palermo 15.087269 37.502669 Catania",
              "GEODIST g%d Palermo Catania km",
              "GEOSEARCH g%d FROMMEMBER Palermo BYRADIUS 200 km ASC WITHDIST",
              "XADD x%d 1-1 f v",
              "XADD x%d 1-2 g w",
              "XRANGE x%d - + COUNT 1",
              "XREAD COUNT 1 STREAMS x%d 1-1",
              "OBJECT ENCODING z%d",
              "TYPE g%d",
              "PEXPIREAT s%d 99999999999999",
              "PEXPIRETIME s%d",
              "LPUSH s%d x")) {
        same(words(String.format(Locale.ROOT, form, i)));
      }
    }
    same("DBSIZE");
  }

  @Test
  void multiKeyCommandsWorkWithinAndAcrossShards() throws IOException {
    for (String form :
        List.of(
            "SADD {x}a 1 2 3",
            "SADD {x}b 2 3 4",
            "SINTERSTORE {x}c {x}a {x}b",
            "SINTERCARD 2 {x}a {x}b",
            "SMOVE {x}a {x}b 1",
            "ZADD {x}y 1 a 2 b",
            "ZADD {x}z 5 b 6 c",
            "ZUNIONSTORE {x}u 2 {x}y {x}z WEIGHTS 2 1",
            "ZRANGESTORE {x}r {x}u 0 1",
            "ZDIFF 2 {x}y {x}z WITHSCORES",
            "ZMPOP 2 {x}none {x}u MAX",
            "SET {x}p abc",
            "SET {x}q abd",
            "BITOP XOR {x}o {x}p {x}q",
            "LCS {x}p {x}q LEN",
            "MSETNX {x}p 1 {x}new 2",
            "COPY {x}a {x}copy",
            "RENAME {x}copy {x}renamed",
            "PFADD {x}h1 a",
            "PFADD {x}h2 b",
            "PFMERGE {x}h3 {x}h1 {x}h2",
            "PFCOUNT {x}h1 {x}h2",
            "RPUSH {x}l 3 1 2",
            "SORT {x}l STORE {x}sorted",
            "LMOVE {x}l {x}m LEFT LEFT",
            "GEOADD {x}g 1 1 p",
            "GEOSEARCHSTORE {x}near {x}g FROMLONLAT 1 1 BYRADIUS 1 km")) {
      same(words(form));
    }
    for (String form :
        List.of(
            "SADD a 1 2 3",
            "SADD b 3",
            "SUNIONSTORE e a b c d",
            "SMOVE a b 1",
            "ZUNIONSTORE z 3 b c d",
            "RENAME e f",
            "SORT a STORE l",
            "LMPOP 4 l m n o LEFT",
            "MSETNX p 1 q 2 r 3",
            "BITOP AND o p q r",
            "EVAL return{redis.call('incr',KEYS[1]),redis.call('incr',KEYS[2])} 2 p q",
            "MULTI",
            "INCR p",
            "INCR q",
            "DEL a",
            "MGET p q r",
            "EXEC")) {
      same(words(form));
    }
    same("DBSIZE");
    for (String form :
        List.of(
            "RPUSH a 1 2 3",
            "BLMOVE a b LEFT LEFT 0",
            "BLMOVE a p LEFT LEFT 0",
            "BLMOVE a b UP LEFT 0",
            "BRPOPLPUSH a d 0.01",
            "BRPOPLPUSH a d 0.01",
            "BRPOPLPUSH a d 0.01",
            "COPY b c DB 3",
            "COPY b d DB 3",
            "COPY b c DB 3",
            "COPY d c DB 3 REPLACE",
            "COPY b c DB 99",
            "COPY b c DB",
            "SELECT 3",
            "LRANGE c 0 -1",
            "LRANGE d 0 -1",
            "DBSIZE",
            "SELECT 0",
            "DBSIZE")) {
      same(words(form));
    }
    for (String form : List.of("MULTI", "COPY b d DB 4", "EXEC")) {
      same(words(form));
    }
  }

  /** Tests non-blocking reads. IDs are explicit, so that they match on both sides. */
  @Test
  void streamsOfSeveralShardsAreReadTogether() throws IOException {
    for (String form :
        List.of(
            "XADD a 1-1 f v",
            "XADD b 1-1 f v",
            "XADD b 1-2 f w",
            "XADD d 1-1 f v",
            "XREAD BLOCK 10 STREAMS a b c d 0 0 0 0",
            "XREAD COUNT 1 BLOCK 10 STREAMS d c b a 0 0 0 0",
            "XREAD BLOCK 10 STREAMS a b c d $ $ $ $",
            "XREAD BLOCK -1 STREAMS a b 0 0",
            "XGROUP CREATE a g 0",
            "XGROUP CREATE b g 0",
            "XGROUP CREATE c g 0 MKSTREAM",
            "XREADGROUP GROUP g me BLOCK 10 STREAMS c b a > > >",
            "XREADGROUP GROUP g me BLOCK 10 STREAMS c b a > > >",
            "XREADGROUP GROUP g me BLOCK 10 STREAMS c b a 0 0 0",
            "XPENDING b g",
            "XACK a g 1-1")) {
      same(words(form));
    }
  }

  /** Redis 7.0 lacks the ID {@code +}, so it is asked for the same entries by explicit IDs. */
  @Test
  void xreadWithPlusReturnsTheLastEntryOnOneOrSeveralShards() throws IOException {
    for (String form : List.of("XADD a 1 f v", "XADD a 2 f w", "XADD b 1 f v", "XADD b 2 f w")) {
      same(words(form));
    }
    Reply both = real.call(words("XREAD STREAMS a b c 1 1 1"));
    assertThat(proxied.call(words("XREAD STREAMS a +")))
        .isEqualTo(real.call(words("XREAD STREAMS a 1")));
    assertThat(proxied.call(words("XREAD COUNT 5 STREAMS a b c + + +"))).isEqualTo(both);
    assertThat(proxied.call(words("XREAD BLOCK 0 STREAMS a b c + + +"))).isEqualTo(both);
    proxied.call("MULTI");
    proxied.call(words("XREAD BLOCK 0 STREAMS a b c + + +"));
    assertThat(proxied.call("EXEC").items()).containsExactly(both);
    try (RespClient worker = cluster.connect()) {
      String id = worker.call("CLIENT", "ID").text();
      for (String streams : List.of("c +", "d e f + + +")) {
        String key = streams.substring(0, 1);
        begin(worker, id, words("XREAD BLOCK 0 STREAMS " + streams));
        same("XADD", key, "1", "f", "v");
        assertThat(worker.read()).isEqualTo(real.call("XREAD", "STREAMS", key, "0"));
      }
    }
  }

  @Test
  void scansGiveEachElementOnce() throws IOException {
    Set<String> keys = new TreeSet<>();
    for (int i = 0; i < 300; i++) {
      keys.add("key:" + i);
      same("SET", "key:" + i, "v");
      same("HSET", "hash", "f" + i, "v" + i);
      same("SADD", "set", "m" + i);
      same("ZADD", "zset", Integer.toString(i), "m" + i);
    }
    assertThat(scanned("SCAN", null, "MATCH", "key:*", "COUNT", "20")).isEqualTo(keys);
    assertThat(scanned("SCAN", null, "TYPE", "zset")).containsExactly("zset");
    assertThat(scanned("HSCAN", "hash")).hasSize(600).contains("f299", "v299");
    assertThat(scanned("SSCAN", "set", "MATCH", "m29*")).hasSize(11);
    assertThat(scanned("ZSCAN", "zset")).contains("m0", "m299");
  }

  private Set<String> scanned(String scan, String key, String... options) throws IOException {
    Set<String> found = new TreeSet<>();
    String cursor = "0";
    do {
      List<String> command = new ArrayList<>(List.of(scan));
      if (key != null) {
        command.add(key);
      }
      command.add(cursor);
      command.addAll(List.of(options));
      List<Reply> reply = proxied.require(command.toArray(String[]::new)).items();
      cursor = reply.getFirst().text();
      reply.getLast().items().forEach(item -> found.add(item.text()));
    } while (!cursor.equals("0"));
    return found;
  }

  @Test
  void waitingClientsAreServedAndUnblocked() throws IOException {
    try (RespClient worker = cluster.connect()) {
      String id = worker.call("CLIENT", "ID").text();
      for (String[] served :
          new String[][] {
            {"BLPOP q1 0", "RPUSH q1 a"},
            {"BLMOVE {q2}a {q2}b LEFT RIGHT 0", "RPUSH {q2}a a"},
            {"BZPOPMIN q3 0", "ZADD q3 1 a"},
            {"BLMPOP 0 1 q4 LEFT COUNT 2", "RPUSH q4 a b c"},
            {"BZMPOP 0 1 q5 MAX", "ZADD q5 1 a 2 b"},
            {"BLMOVE m1 m2 LEFT RIGHT 0", "RPUSH m1 a"},
            {"BRPOPLPUSH m3 m5 0", "RPUSH m3 b"},
            {"XREAD BLOCK 0 STREAMS t1 t2 t3 0 0 0", "XADD t2 1-1 f v"},
            {"XREAD BLOCK 0 COUNT 1 STREAMS t1 t3 t4 0 0 0", "XADD t4 1-1 f v"},
            {"BLPOP r1 r2 r3 r4 0", "RPUSH r3 a"},
            {"BRPOP r1 r2 r3 r4 0", "RPUSH r2 a"},
            {"BLMPOP 0 4 r1 r2 r3 r4 RIGHT COUNT 2", "RPUSH r4 a b"},
            {"BZPOPMIN s1 s2 s3 0", "ZADD s2 1 a"},
            {"BZPOPMAX s1 s2 s3 0", "ZADD s1 1 a"},
            {"BZMPOP 0 3 s1 s2 s3 MIN COUNT 5", "ZADD s3 1 a 2 b"}
          }) {
        begin(worker, id, words(served[0]));
        same(words(served[1]));
        assertThat(worker.read()).as(served[0]).isEqualTo(real.call(words(served[0])));
      }
      begin(worker, id, "BLPOP", "none", "nothing", "neither", "0");
      assertThat(proxied.call("CLIENT", "UNBLOCK", id)).isEqualTo(new Reply.Number(1));
      assertThat(worker.read()).isEqualTo(new Reply.Nil());
      begin(worker, id, "BZPOPMAX", "none", "nothing", "neither", "0");
      assertThat(proxied.call("CLIENT", "UNBLOCK", id, "ERROR")).isEqualTo(new Reply.Number(1));
      assertThat(worker.read())
          .isEqualTo(new Reply.Failure("UNBLOCKED client unblocked via CLIENT UNBLOCK"));
      assertThat(proxied.call("CLIENT", "UNBLOCK", id)).isEqualTo(new Reply.Number(0));
      same("RPUSH", "none", "a");
      assertThat(proxied.call("LLEN", "none")).isEqualTo(new Reply.Number(1));
    }
  }

  @Test
  void blockingPopsUseTheFirstNonEmptyKeyAcrossShards() throws IOException {
    for (int i = 0; i < KEYS; i++) {
      same("RPUSH", "l" + i, "a" + i, "b", "c", "d");
      same("ZADD", "z" + i, "1", "a", "2.5", "b" + i, "3", "c", "4", "d");
    }
    same("SET", "text", "v");
    for (int i = 0; i + 3 < KEYS; i++) {
      for (String form :
          List.of(
              "BLPOP none l%d l%d l%d 0.01",
              "BRPOP none l%2$d l%1$d l%3$d 0.01",
              "BLMPOP 0.01 3 none l%3$d l%2$d LEFT COUNT 2",
              "BLMPOP 0.01 3 none l%3$d l%2$d DOWN",
              "BLPOP none text l%d l%d 0.01",
              "BLPOP l%d l%d text 0.01",
              "BLPOP none l%d l%d -1",
              "BZPOPMIN none z%d z%d z%d 0.01",
              "BZPOPMAX none z%2$d z%1$d z%3$d 0.01",
              "BZMPOP 0.01 3 none z%3$d z%2$d MIN COUNT 2",
              "BZMPOP 0.01 4 none z%3$d z%2$d MIN",
              "BZPOPMIN none l%d z%d 0.01",
              "BLPOP none nothing neither 0.01")) {
        same(words(String.format(Locale.ROOT, form, i, i + 1, i + 2)));
      }
    }
    same("DBSIZE");
  }

  private void begin(RespClient worker, String id, String... command) throws IOException {
    worker.send(command);
    worker.flush();
    await()
        .atMost(WAIT_TIMEOUT)
        .until(() -> proxied.call("CLIENT", "LIST", "ID", id).text().contains(" flags=b "));
  }

  @Test
  void valuesMoveBetweenDatabases() throws IOException {
    same("RPUSH", "l", "a", "b");
    same("OBJECT", "REFCOUNT", "l");
    same("ZADD", "z", "1.5", "m");
    same("HSET", "h", "f", "v");
    for (String key : List.of("l", "z", "h")) {
      same("COPY", key, key, "DB", "3");
      same("MOVE", key, "4");
    }
    same("SWAPDB", "3", "4");
    same("SELECT", "4");
    same("LRANGE", "l", "0", "-1");
    same("HGETALL", "h");
    same("DBSIZE");
    same("SELECT", "0");
    same("DBSIZE");
  }

  @Test
  void eventsComeFromTheKeysOfAllShards() throws IOException {
    try (RespClient subscriber = cluster.connect()) {
      subscriber.call("PSUBSCRIBE", "__keyevent@0__:*");
      Set<String> expected = new HashSet<>();
      for (int i = 0; i < KEYS; i++) {
        proxied.call("HSET", "h" + i, "f", "v");
        proxied.call("ZADD", "z" + i, "1", "m");
        proxied.call("LPUSH", "h" + i, "wrong type");
        expected.add("__keyevent@0__:hset h" + i);
        expected.add("__keyevent@0__:zadd z" + i);
        expected.add("__keyevent@0__:del h" + i);
        proxied.call("HDEL", "h" + i, "f");
        expected.add("__keyevent@0__:hdel h" + i);
      }
      Set<String> heard = new HashSet<>();
      while (heard.size() < expected.size()) {
        List<Reply> event = subscriber.read().items();
        heard.add(event.get(2).text() + " " + event.get(3).text());
      }
      assertThat(heard).isEqualTo(expected);
    }
  }

  @Test
  void configSetAndRewriteReachEveryNode() throws IOException {
    assertThat(proxied.call("CONFIG", "SET", "acllog-max-len", "77")).isEqualTo(OK);
    assertThat(proxied.call("CONFIG", "REWRITE")).isEqualTo(OK);
    assertThat(proxied.call("CONFIG", "GET", "acllog-max-len").items().getLast().is("77")).isTrue();
    for (Running node : cluster.state().members(ProcessRole.NODE)) {
      String file = "config/" + node.member().name() + ".conf";
      assertThat(cluster.cluster().dir().resolve(file)).content().contains("acllog-max-len 77");
    }
  }

  @Test
  void publishCountsEverySubscriberAndAppearsInMonitor() throws IOException {
    try (RespClient first = cluster.connect();
        RespClient second = cluster.connect();
        RespClient monitor = cluster.connect()) {
      first.call("SUBSCRIBE", "counted");
      second.call("SUBSCRIBE", "counted");
      assertThat(monitor.call("MONITOR")).isEqualTo(OK);
      assertThat(proxied.call("PUBLISH", "counted", "m")).isEqualTo(new Reply.Number(2));
      assertThat(monitor.read().text()).endsWith("\"PUBLISH\" \"counted\" \"m\"");
      assertThat(proxied.call("PUBSUB", "NUMSUB", "counted").items().getLast())
          .isEqualTo(new Reply.Number(2));
    }
  }

  @Test
  void monitorShowsTheCommandsOfScripts() throws IOException {
    try (RespClient monitor = cluster.connect()) {
      assertThat(monitor.call("MONITOR")).isEqualTo(OK);
      proxied.call("EVAL", "return redis.call('get', KEYS[1])", "1", "monitored");
      assertThat(monitor.read().text()).contains("\"EVAL\"");
      assertThat(monitor.read().text()).endsWith(" lua] \"get\" \"monitored\"");
    }
  }

  @Test
  void slowlogMergesTheEntriesOfAllShards() throws IOException {
    assertThat(proxied.call("SLOWLOG", "RESET")).isEqualTo(new Reply.Text("OK"));
    proxied.call("KEYS", "slow*");
    assertThat(((Reply.Number) proxied.call("SLOWLOG", "LEN")).value()).isGreaterThanOrEqualTo(3);
    List<Reply> entries = proxied.call("SLOWLOG", "GET", "-1").items();
    assertThat(entries)
        .filteredOn(entry -> entry.items().get(3).items().getFirst().is("KEYS"))
        .hasSize(3);
    assertThat(proxied.call("SLOWLOG", "GET", "2").items()).hasSize(2);
    same("SLOWLOG", "GET", "-2");
    assertThat(proxied.call("LATENCY", "RESET")).isInstanceOf(Reply.Number.class);
    assertThat(proxied.call("LATENCY", "HISTORY", "command").items()).isEmpty();
    for (String form : List.of("PSYNC ? -1", "LATENCY GRAPH command", "DEBUG RELOAD")) {
      assertThat(proxied.call(words(form)).text()).contains("not possible through the proxy");
    }
    assertThat(proxied.call("PING")).isEqualTo(new Reply.Text("PONG"));
  }
}
