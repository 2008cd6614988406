package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Compares directives, keyspace events and merged replies with those of Redis. */
@BorrowsCluster(ClusterKind.EMBEDDED_THREE_ZONES)
class SettingsDifferentialIT {
  /** Setting these would end the test's connection or change files. */
  private static final String UNSAFE =
      "port|bind|requirepass|tls-.*|dir|appendonly|maxclients|maxmemory|oom-score-adj|enable-.*";

  private static final String EVENTS = "g$lshzocKESTIV";
  private static final List<String> KEYS =
      List.of(
          "SET s 1", "SET s2 2", "RPUSH l 1 2", "SADD t 1 2", "ZADD z 1 a", "HSET h a 1 b 2 c 3");
  private static final List<String> COMMANDS =
      List.of(
          "HSET h a 1 dd 2 a 3",
          "HSET h|\nx a\nb 1",
          "HDEL h a zz a",
          "HSETNX h n 1",
          "HINCRBY h a 1",
          "HINCRBYFLOAT h a 1.5",
          "HEXPIRE h 100 FIELDS 3 c zz c;HPERSIST h FIELDS 2 a c",
          "HEXPIRE h 0 FIELDS 2 c zz",
          "HGETDEL h FIELDS 3 a b c",
          "HGETEX h EX 100 FIELDS 2 a zz;HGETEX h PERSIST FIELDS 2 a b",
          "HSETEX h EX 100 FIELDS 2 x 1 y 2",
          "HSETEX h PXAT 1 FIELDS 1 a 1",
          "SET s 2",
          "SET l 2",
          "SET new 1",
          "SETEX s 10 1",
          "GETSET s 1",
          "MSET s 1 l 1 n 1",
          "MSETEX 2 s 1 l 1 EX 10",
          "INCR s",
          "APPEND s 1",
          "RENAME s l",
          "RENAME s s2",
          "RENAME l s",
          "COPY s l REPLACE",
          "COPY h s REPLACE",
          "SUNIONSTORE l t",
          "SINTERSTORE t t",
          "ZUNIONSTORE l 1 z",
          "ZRANGESTORE s z 0 -1",
          "SORT l STORE s",
          "BITOP NOT l s",
          "MULTI;HSET h q 1;SET l 1;HDEL h a;SET s 3;EXEC");

  @AutoClose private static RealRedis redis;
  @AutoClose private static TestServer server;

  @BeforeAll
  static void start() {
    redis = RealRedis.startReference("settings-redis");
    server = TestServer.start("settings-vedette");
  }

  @Test
  void everyDirectiveAcceptsTheDefaultAndTheChoicesOfRedis() throws IOException {
    try (RespClient reference = redis.connect();
        RespClient ours = server.connect()) {
      Map<String, Reply> directives = reference.call("CONFIG", "GET", "*").fields();
      assertThat(directives).hasSizeGreaterThan(200);
      List<String> refused = new ArrayList<>();
      for (String name : directives.keySet()) {
        if (!name.matches(UNSAFE)) {
          for (String value : valuesOf(name, directives.get(name).text(), reference)) {
            if (reference.call("CONFIG", "SET", name, value).is("OK")
                && !ours.call("CONFIG", "SET", name, value).is("OK")) {
              refused.add(name + " " + value);
            }
          }
        }
      }
      assertThat(refused).isEmpty();
    }
  }

  /** Returns the choices that the error for an invalid value lists, and last the current value. */
  private static List<String> valuesOf(String name, String current, RespClient reference)
      throws IOException {
    List<String> values = new ArrayList<>();
    String[] error =
        reference.call("CONFIG", "SET", name, "invalid").text().split("one of the following: ");
    if (error.length > 1) {
      values.addAll(List.of(error[1].split(", ")));
    }
    values.add(current);
    return values;
  }

  @Test
  void aServerPublishesTheSameEvents() throws IOException {
    assertThat(events(server.address())).containsExactlyElementsOf(events(redis.address()));
  }

  /** Shards publish independently of each other. */
  @Test
  void aProxyPublishesTheSameEvents(TestDeployment cluster) throws IOException {
    cluster.configure("notify-keyspace-events", EVENTS);
    assertThat(events(cluster.proxy()))
        .containsExactlyInAnyOrderElementsOf(events(redis.address()));
  }

  private static List<String> events(Address server) throws IOException {
    List<String> events = new ArrayList<>();
    try (RespClient client = RespClient.connect(server, 30_000);
        RespClient subscriber = RespClient.connect(server, 30_000)) {
      client.require("CONFIG", "SET", "notify-keyspace-events", EVENTS);
      subscriber.call("PSUBSCRIBE", "__*");
      for (String commands : COMMANDS) {
        client.require("FLUSHALL");
        for (String command : KEYS) {
          client.require(command.split(" "));
        }
        readEvents(client, subscriber);
        for (String command : commands.split(";")) {
          client.require(command.split(" "));
        }
        readEvents(client, subscriber).forEach(event -> events.add(commands + ": " + event));
      }
    }
    return events;
  }

  /** Reads up to the events of one marker key in each shard. */
  private static List<String> readEvents(RespClient client, RespClient subscriber)
      throws IOException {
    for (String tag : List.of("a", "b", "c")) {
      client.require("INCR", "{" + tag + "}marker");
    }
    List<String> events = new ArrayList<>();
    for (int markers = 0; markers < 6; ) {
      List<Reply> message = subscriber.read().items();
      String event = message.get(2).text() + " " + message.get(3).text();
      if (event.contains("marker")) {
        markers++;
      } else {
        events.add(event);
      }
    }
    return events;
  }

  /** The end of the stream follows within microseconds, so a few races are tolerated. */
  @Test
  void quitClosesTheConnectionWithItsReply() throws IOException {
    int closed = 0;
    for (int i = 0; i < 200; i++) {
      try (SocketChannel client =
          SocketChannel.open(
              new InetSocketAddress(server.address().host(), server.address().port()))) {
        client.write(StandardCharsets.US_ASCII.encode("QUIT\r\n"));
        assertThat(client.read(ByteBuffer.allocate(16))).isEqualTo("+OK\r\n".length());
        client.configureBlocking(false);
        closed += client.read(ByteBuffer.allocate(1)) < 0 ? 1 : 0;
      }
    }
    assertThat(closed).isGreaterThan(180);
  }

  @Test
  void aProxyRepliesLikeOneServer(TestDeployment cluster) throws IOException {
    assertThat(replies(cluster.proxy())).isEqualTo(replies(redis.address()));
  }

  private static List<Object> replies(Address server) throws IOException {
    List<Object> replies = new ArrayList<>();
    try (RespClient client = RespClient.connect(server, 30_000)) {
      client.require("FLUSHALL");
      replies.add(client.call("SCAN", "0"));
      client.require("HOTKEYS", "START", "METRICS", "1", "NET", "COUNT", "10");
      for (int i = 0; i < 15; i++) {
        client.require("SET", "key:" + i, "x".repeat(i));
      }
      client.require("HOTKEYS", "STOP");
      replies.add(
          client
              .call("HOTKEYS", "GET")
              .items()
              .getFirst()
              .fields()
              .get("by-net-bytes")
              .items()
              .size());
      client.require("HOTKEYS", "RESET");
      List<Reply> page = client.call("SCAN", "0", "COUNT", "1000").items();
      replies.add(List.of(page.getFirst(), Set.copyOf(page.getLast().items())));
      client.require("XADD", "stream", "1-1", "a", "b");
      client.require("XGROUP", "CREATE", "stream", "group", "$", "ENTRIESREAD", "9");
      replies.add(client.call("XINFO", "GROUPS", "stream"));
      client.require("XGROUP", "SETID", "stream", "group", "$", "ENTRIESREAD", "9");
      replies.add(client.call("XINFO", "GROUPS", "stream"));
      client.require("MULTI");
      replies.add(client.call("EXEC", "surplus"));
      replies.add(client.call("PING"));
    }
    return replies;
  }
}
