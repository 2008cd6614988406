package io.vedette.tests.process.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.RespClient;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests values of up to 50 MB across sockets, the replication log, files and replicas. */
class LargeValuesIT {
  private static final int LONG = 100_000;
  private static final int VERY_LONG = 50_000_000;

  @AutoClose private static TestServer master;

  @BeforeAll
  static void start() {
    master =
        TestServer.start(
            "long-values", "--enable-debug-command", "yes", "--appendonly", "yes", "--save", "");
  }

  private static String value(int length, int seed) {
    Random random = new Random(seed);
    StringBuilder text = new StringBuilder(length);
    while (text.length() < length) {
      text.append(Long.toString(random.nextLong(), Character.MAX_RADIX)).append("\r\n");
    }
    text.setLength(length);
    return text.toString();
  }

  @Test
  void largeValuesFromEveryKindOfWriteAreReplicatedAndPersisted() throws IOException {
    try (TestServer replica =
            TestServer.start(
                "long-values-replica",
                "--enable-debug-command",
                "yes",
                "--replicaof",
                "127.0.0.1",
                master.port());
        RespClient client = master.connect();
        RespClient follower = replica.connect()) {
      write(client, "before:");
      Servers.awaitLink(replica.address());
      write(client, "after:");
      assertThat(client.call("WAIT", "1", "60000").text()).isEqualTo("1");
      String digest = client.call("DEBUG", "DIGEST").text();
      assertThat(follower.call("DEBUG", "DIGEST").text()).isEqualTo(digest);
      assertThat(client.call("WAITAOF", "1", "0", "60000").items().getFirst().text())
          .isEqualTo("1");
      master = master.again();
      try (RespClient again = master.connect()) {
        assertThat(again.call("DEBUG", "DIGEST").text()).isEqualTo(digest);
      }
    }
  }

  /** Writes values, several commands at once, and reads them back. */
  private static void write(RespClient client, String prefix) throws IOException {
    String one = value(LONG, 1);
    String two = value(10 * LONG, 2);
    client.send("SET", prefix + "a", one);
    client.send("SET", prefix + "b", one, "EX", "1000", "GET");
    client.send("GETSET", prefix + "a", two);
    client.send("APPEND", prefix + "b", two);
    client.send("SETRANGE", prefix + "a", "5", "changed");
    client.send("GETRANGE", prefix + "b", Integer.toString(LONG - 5), Integer.toString(LONG + 4));
    client.send("MULTI");
    client.send("SET", prefix + "c", two);
    client.send("RENAME", prefix + "c", prefix + "d");
    client.send("EXEC");
    client.send("RPUSH", prefix + "list", one, two, "short");
    client.send("MGET", prefix + "a", prefix + "d");
    client.flush();
    assertThat(client.read().is("OK")).isTrue();
    assertThat(client.read().text()).isEmpty();
    assertThat(client.read().text()).isEqualTo(one);
    assertThat(client.read().text()).isEqualTo(Integer.toString(11 * LONG));
    assertThat(client.read().text()).isEqualTo(Integer.toString(10 * LONG));
    assertThat(client.read().text()).isEqualTo(one.substring(LONG - 5) + two.substring(0, 5));
    for (int i = 0; i < 4; i++) {
      client.read();
    }
    assertThat(client.read().text()).isEqualTo("3");
    var both = client.read().items();
    assertThat(both.getFirst().text())
        .isEqualTo(two.substring(0, 5) + "changed" + two.substring(12));
    assertThat(both.getLast().text()).isEqualTo(two);
  }

  @Test
  void aSlowReaderGetsTheOriginalValueDespiteAnOverwrite() throws IOException {
    String before = value(VERY_LONG, 3);
    String after = value(VERY_LONG, 4);
    try (RespClient slow = master.connect();
        RespClient quick = master.connect()) {
      assertThat(quick.call("SET", "slow", before).is("OK")).isTrue();
      slow.send("GET", "slow");
      slow.flush();
      slow.input().mark(1);
      assertThat(slow.input().read()).isEqualTo('$');
      slow.input().reset();
      assertThat(quick.call("SET", "slow", after).is("OK")).isTrue();
      assertThat(quick.call("SET", "other", after).is("OK")).isTrue();
      assertThat(slow.read().text()).isEqualTo(before);
      assertThat(quick.call("GET", "slow").text()).isEqualTo(after);
      assertThat(quick.call("DEL", "slow", "other").text()).isEqualTo("2");
    }
  }
}
