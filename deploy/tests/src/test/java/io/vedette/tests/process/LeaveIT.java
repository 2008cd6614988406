package io.vedette.tests.process;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.view.ClusterView;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests nodes that leave a database and rejoin it under client load. */
class LeaveIT {
  private static ExternalProgram.Output leave(TestDeployment cluster, String node) {
    return Launcher.ofCheckout()
        .run(
            WAIT_TIMEOUT,
            List.of("leave", node, "--sentinel", cluster.sentinels().getFirst().toString()));
  }

  private static void awaitCopies(TestDeployment cluster, String node, int copies) {
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(
            () -> {
              ClusterView view = ClusterView.look(cluster.state().inventory());
              assertThat(view.nodes().values().stream().filter(node::equals)).hasSize(copies);
              assertThat(view.missing().stream().filter(word -> !word.startsWith(node))).isEmpty();
            });
  }

  @Test
  void aNodeLeavesAndComesBackAndNoClientNotices() throws Exception {
    try (TestDeployment cluster = TestDeployment.start("leave", 2);
        RespClient client = cluster.connect()) {
      Running node = cluster.nodeOfMaster(0);
      String name = node.member().name();
      assertThat(leave(cluster, name).text())
          .contains("too few nodes for 2 replicas per shard")
          .contains("CONFIG SET replicas 1");
      SteadyWriter writer = SteadyWriter.start(cluster.proxy());
      writer.awaitMore(100);
      assertThat(client.call("CONFIG", "SET", "replicas", "1").is("OK")).isTrue();
      ExternalProgram.Output left = leave(cluster, name);
      assertThat(left.status()).as(left.text()).isZero();
      assertThat(node.id().isAlive()).isFalse();
      awaitCopies(cluster, name, 0);
      cluster.restart(node);
      // Rejected until the node has rejoined.
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> client.call("CONFIG", "SET", "replicas", "2").is("OK"));
      awaitCopies(cluster, name, 2);
      writer.awaitMore(100);
      writer.stop();
      assertThat(writer.errors()).isEmpty();
      for (String key : writer.acknowledged()) {
        client.send("GET", key);
      }
      client.flush();
      for (String key : writer.acknowledged()) {
        assertThat(client.read()).isEqualTo(new Reply.Text(key));
      }
    }
  }
}
