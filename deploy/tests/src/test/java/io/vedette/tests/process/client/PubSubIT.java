package io.vedette.tests.process.client;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests Pub/Sub on one server, across replication with Redis, and through the proxy. */
@BorrowsCluster(ClusterKind.CONTAINER)
class PubSubIT {
  private static final int SILENCE_MS = 300;
  private static final int IMPATIENT_SUBSCRIBERS = 50;

  @Test
  void publishedMessagesReachRedisAndVedetteReplicas() throws IOException {
    try (TestServer ours = TestServer.start("pubsub-ours");
        RealRedis real = RealRedis.start("pubsub-real")) {
      hears(ours.address(), real.address());
      Servers.call(real.address(), "REPLICAOF", "NO", "ONE");
      hears(real.address(), ours.address());
    }
  }

  private static void hears(Address master, Address replica) throws IOException {
    try (RespClient publisher = RespClient.connect(master, TIMEOUT_MS);
        RespClient subscriber = RespClient.connect(replica, TIMEOUT_MS);
        RespClient operator = RespClient.connect(replica, TIMEOUT_MS)) {
      operator.call("REPLICAOF", master.host(), Integer.toString(master.port()));
      operator.call("CONFIG", "SET", "notify-keyspace-events", "KEA");
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> operator.call("INFO", "replication").text().contains("link_status:up"));
      subscriber.call("SUBSCRIBE", "news", "__keyevent@0__:set");
      subscriber.read();
      publisher.call("PUBLISH", "news", "one");
      publisher.call("SET", "k", "v");
      assertThat(words(subscriber.read())).containsExactly("message", "news", "one");
      assertThat(words(subscriber.read())).containsExactly("message", "__keyevent@0__:set", "k");
    }
  }

  @Test
  void aSubscriberThatDoesNotReadIsClosedAtItsLimit() throws IOException {
    try (TestServer server =
            TestServer.start("pubsub-limit", "--client-output-buffer-limit", "pubsub 1mb 0 0");
        RespClient publisher = RespClient.connect(server.address(), TIMEOUT_MS);
        RespClient subscriber = RespClient.connect(server.address(), TIMEOUT_MS)) {
      subscriber.call("SUBSCRIBE", "flood");
      String message = "x".repeat(100_000);
      await()
          .atMost(WAIT_TIMEOUT)
          .pollInterval(Duration.ofMillis(1))
          .until(() -> publisher.call("PUBLISH", "flood", message).equals(new Reply.Number(0)));
      assertThat(publisher.call("PING")).isEqualTo(new Reply.Text("PONG"));
    }
  }

  @Test
  void proxySubscribersGetMessagesFromAllShardsAndAreClosedInAFailover(TestDeployment cluster)
      throws Exception {
    try (RespClient subscriber = cluster.connect();
        RespClient publisher = cluster.connect()) {
      subscriber.call("PSUBSCRIBE", "p*");
      assertThat(words(subscriber.call("SUBSCRIBE", "a", "b")))
          .containsExactly("subscribe", "a", "2");
      subscriber.read();
      assertThat(publisher.call("PUBLISH", "a", "1")).isEqualTo(new Reply.Number(1));
      assertThat(words(subscriber.read())).containsExactly("message", "a", "1");
      publisher.call("PUBLISH", "pq", "2");
      assertThat(words(subscriber.read())).containsExactly("pmessage", "p*", "pq", "2");
      for (int shard = 0; shard < cluster.state().shards(); shard++) {
        try (RespClient direct = master(cluster, shard)) {
          direct.call("PUBLISH", "b", "from " + shard);
        }
        assertThat(words(subscriber.read())).containsExactly("message", "b", "from " + shard);
      }
      subscriber.call("SSUBSCRIBE", "s");
      publisher.call("SPUBLISH", "s", "3");
      assertThat(words(subscriber.read())).containsExactly("smessage", "s", "3");
      assertDeliveredRightAfterSubscribe(cluster, publisher);

      cluster.kill(cluster.nodeOfMaster(0));
      assertThat(subscriber.input().read()).as("it may have missed messages").isNegative();
    }
    try (RespClient publisher = cluster.connect()) {
      for (int shard = 0; shard < cluster.state().shards(); shard++) {
        try (RespClient direct = newMaster(cluster, shard)) {
          publishUntilReceived(direct, "again " + shard, cluster);
        }
      }
      publishUntilReceived(publisher, "last", cluster);
    }
  }

  /** Publishes without awaiting the SUBSCRIBE reply, with clients on any event loop. */
  private static void assertDeliveredRightAfterSubscribe(
      TestDeployment cluster, RespClient publisher) throws IOException {
    for (int i = 0; i < IMPATIENT_SUBSCRIBERS; i++) {
      try (RespClient subscriber = cluster.connect()) {
        subscriber.require("PING");
        subscriber.send("SUBSCRIBE", "channel" + i);
        subscriber.flush();
        publisher.require("PUBLISH", "channel" + i, "now");
        subscriber.read();
        assertThat(words(subscriber.read())).containsExactly("message", "channel" + i, "now");
      }
    }
  }

  /** Subscribes and publishes until the proxy has reached the new master and delivers a message. */
  private static void publishUntilReceived(
      RespClient publisher, String message, TestDeployment cluster) {
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> {
          try (RespClient subscriber = cluster.connect()) {
            subscriber.call("SUBSCRIBE", "b");
            subscriber.setReadTimeoutMs(SILENCE_MS);
            publisher.require("PUBLISH", "b", message);
            return words(subscriber.read()).equals(List.of("message", "b", message));
          }
        });
  }

  /** Returns a connection to the shard's master, once it accepts PUBLISH. */
  private static RespClient newMaster(TestDeployment cluster, int shard) throws IOException {
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptions()
        .until(() -> {
          try (RespClient direct = master(cluster, shard)) {
            return !(direct.call("PUBLISH", "none", "m") instanceof Reply.Failure);
          }
        });
    return master(cluster, shard);
  }

  private static RespClient master(TestDeployment cluster, int shard) throws IOException {
    return RespClient.connect(cluster.masterOf(shard), TIMEOUT_MS, cluster.state().password());
  }

  private static List<String> words(Reply reply) {
    List<String> words = new ArrayList<>();
    for (Reply element : reply.items()) {
      words.add(element instanceof Reply.Number number ? "" + number.value() : element.text());
    }
    return words;
  }
}
