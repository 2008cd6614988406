package io.vedette.tests.process.cluster;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.SteadyWriter;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests nodes that host several shard copies on each event loop. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ManyShardsIT {
  private static final int SHARDS = 6;

  /** Keys of the first shard and of the third, whose masters start on the same node. */
  private static final String FIRST = "{k2}";

  private static final String THIRD = "{c}";

  private static TestDeployment cluster;

  @BeforeAll
  static void start() {
    // A killed node is detected at once, so long timeouts can prevent false failovers.
    cluster =
        TestDeployment.embedSmall(
            "many-shards", SHARDS, "confirm-writes=replica", "down-after-milliseconds=5000");
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  @Order(1)
  void largeValuesRoundTripThroughTheProxy() throws IOException {
    try (RespClient client = cluster.connect()) {
      client.require("DBSIZE");
      String value = "0123456789".repeat(500_000);
      for (String key : List.of(FIRST, THIRD)) {
        client.require("SET", key, key + value);
      }
      for (String key : List.of(FIRST, THIRD)) {
        assertThat(client.call("GET", key).text().equals(key + value)).as(key).isTrue();
      }
    }
  }

  @Test
  @Order(1)
  void aClientReadsItsOwnWritesFromReplicas() throws IOException {
    try (RespClient client = cluster.connect()) {
      client.require("CONFIG", "SET", "read-from-users", "default=replica");
      try {
        await()
            .pollInterval(Duration.ofMillis(1))
            .atMost(WAIT_TIMEOUT)
            .until(() -> {
              String first = client.call("INCR", FIRST + "own").text();
              String third = client.call("INCR", THIRD + "own").text();
              assertThat(client.call("GET", FIRST + "own").text()).isEqualTo(first);
              assertThat(client.call("MGET", FIRST + "own", THIRD + "own").items())
                  .containsExactly(new Reply.Text(first), new Reply.Text(third));
              String stats = client.call("INFO", "stats").text();
              return stats.lines().anyMatch(line -> line.matches("proxy_replica_reads:..+"));
            });
      } finally {
        client.require("CONFIG", "SET", "read-from-users", "");
      }
    }
  }

  @Test
  @Order(2)
  void aPausedShardDoesNotBlockOtherShards() throws IOException {
    String value = "v".repeat(200_000);
    int writes = 20;
    try (RespClient master = Servers.connect(cluster.masterOf(0));
        RespClient held = cluster.connect();
        RespClient other = cluster.connect()) {
      master.require("CLIENT", "PAUSE", Long.toString(2 * WAIT_TIMEOUT.toMillis()), "WRITE");
      for (int i = 0; i < writes; i++) {
        held.send("SET", FIRST + i, value);
      }
      held.flush();
      for (int i = 0; i < writes; i++) {
        other.require("SET", THIRD + i, value);
      }
      assertThat(master.call("EXISTS", FIRST + 0)).isEqualTo(new Reply.Number(0));
      master.require("CLIENT", "UNPAUSE");
      for (int i = 0; i < writes; i++) {
        assertThat(held.read()).isEqualTo(new Reply.Text("OK"));
      }
    }
  }

  @Test
  @Order(3)
  void nothingConfirmedIsLostWhenANodeDies() throws Exception {
    SteadyWriter writer = SteadyWriter.start(cluster.proxy());
    try {
      writer.awaitMore(200);
      Running node = cluster.nodeOfMaster(0);
      cluster.kill(node);
      cluster.restart(node);
      cluster.awaitReady();
      writer.awaitMore(200);
    } finally {
      writer.stop();
    }
    try (RespClient client = cluster.connect()) {
      for (String key : writer.acknowledged()) {
        assertThat(client.call("GET", key)).isEqualTo(new Reply.Text(key));
      }
    }
  }
}
