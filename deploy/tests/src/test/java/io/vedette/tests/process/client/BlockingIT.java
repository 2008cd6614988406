package io.vedette.tests.process.client;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests blocking commands on a server with a Redis replica, and through the proxy. */
@BorrowsCluster(ClusterKind.EMBEDDED_ONE_SHARD)
class BlockingIT {
  @Test
  void blockingPopsReplicateToRedis() throws IOException {
    try (TestServer ours = TestServer.start("blocking-ours", "--enable-debug-command", "yes");
        RealRedis real = RealRedis.start("blocking-real", "--enable-debug-command", "yes");
        RespClient worker = RespClient.connect(ours.address(), TIMEOUT_MS);
        RespClient mover = RespClient.connect(ours.address(), TIMEOUT_MS);
        RespClient producer = RespClient.connect(ours.address(), TIMEOUT_MS);
        RespClient replica = RespClient.connect(real.address(), TIMEOUT_MS)) {
      replica.call("REPLICAOF", ours.address().host(), Integer.toString(ours.address().port()));
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> replica.call("INFO", "replication").text().contains("link_status:up"));
      sendBlocking(producer, worker, 1, "BLPOP", "jobs", "0");
      sendBlocking(producer, mover, 2, "BLMOVE", "jobs", "done", "RIGHT", "LEFT", "0");
      producer.call("RPUSH", "jobs", "a", "b", "c");
      assertThat(worker.read().items().getLast().text()).isEqualTo("a");
      assertThat(mover.read().text()).isEqualTo("c");
      // WAIT would cover only the push, not the pops that follow it.
      Servers.awaitEqual(ours.address(), real.address());
      assertThat(replica.call("LRANGE", "jobs", "0", "-1").items())
          .extracting(Reply::text)
          .isEqualTo(List.of("b"));
      assertThat(worker.call("BLPOP", "nothing", "0.05")).isInstanceOf(Reply.Nil.class);
    }
  }

  @Test
  void blockingPopsThroughTheProxyWorkAcrossAFailover(TestDeployment cluster) throws IOException {
    try (RespClient worker = cluster.connect();
        RespClient producer = cluster.connect()) {
      worker.setReadTimeoutMs(TIMEOUT_MS);
      worker.send("BLPOP", "jobs", "0");
      worker.flush();
      awaitBlocked(cluster, 1);
      producer.call("RPUSH", "jobs", "a");
      assertThat(worker.read().items().getLast().text()).isEqualTo("a");
      try (RespClient leaving = cluster.connect()) {
        leaving.send("BLPOP", "jobs", "0");
        leaving.flush();
        awaitBlocked(cluster, 1);
      }
      awaitBlocked(cluster, 0);
      producer.call("RPUSH", "jobs", "b");
      assertThat(producer.call("LLEN", "jobs")).isEqualTo(new Reply.Number(1));

      worker.send("BLPOP", "other", "0");
      worker.flush();
      awaitBlocked(cluster, 1);
      cluster.kill(cluster.nodeOfMaster(0));
      assertThat(worker.read().toString()).contains("UNBLOCKED");
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> !(producer.call("RPUSH", "other", "c") instanceof Reply.Failure));
      assertThat(worker.call("BLPOP", "other", "60").items().getLast().text()).isEqualTo("c");
    }
  }

  private static void sendBlocking(
      RespClient observer, RespClient client, int blocked, String... command) throws IOException {
    client.send(command);
    client.flush();
    await().atMost(WAIT_TIMEOUT).until(() -> isBlocked(observer, blocked));
  }

  private static void awaitBlocked(TestDeployment cluster, int blocked) throws IOException {
    try (RespClient master =
        RespClient.connect(cluster.masterOf(0), TIMEOUT_MS, cluster.state().password())) {
      await().atMost(WAIT_TIMEOUT).until(() -> isBlocked(master, blocked));
    }
  }

  private static boolean isBlocked(RespClient observer, int clients) throws IOException {
    return observer.call("INFO", "clients").text().contains("blocked_clients:" + clients + "\r\n");
  }
}
