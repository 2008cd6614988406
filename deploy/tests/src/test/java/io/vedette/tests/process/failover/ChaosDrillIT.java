package io.vedette.tests.process.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.RespClient;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.view.ShardView;
import io.vedette.drill.fault.ChaosTarget;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Runs {@code vedette drill chaos} briefly, and checks that it passes and restores the cluster. */
@BorrowsCluster(ClusterKind.THREE_ZONES)
@Order(BorrowsCluster.LAST)
class ChaosDrillIT {
  /**
   * A seed that puts the slow restart of a node last, so that a slow machine still runs the other
   * faults.
   */
  private static final int SEED = 7;

  private static final Duration DRILL_TIMEOUT = Duration.ofMinutes(5);

  @Test
  void crossShardTransactionsSurviveAMixOfFaults(TestDeployment cluster) throws IOException {
    // A reshard turns on automatic rebalancing, which a reset cannot undo.
    try (cluster) {
      Path dir = cluster.cluster().dir();
      Path page = dir.resolve("chaos.html");
      List<String> command =
          List.of(
              "drill",
              "chaos",
              "--dir=" + dir,
              "--seed=" + SEED,
              "--seconds=20",
              "--faults=refuse-writes,reshard,kill-node",
              "--report=" + page);

      ExternalProgram.Output drill = Launcher.ofCheckout().run(DRILL_TIMEOUT, command);

      System.out.println(drill.text());
      assertThat(drill.status()).as(drill.text()).isZero();
      assertThat(drill.text()).contains("verdict: green").doesNotContain("not checked");
      assertThat(page).content().contains("Chaos drill: green");
      cluster.awaitReady();
      try (RespClient client = cluster.connect()) {
        assertThat(client.call("DBSIZE").text()).isEqualTo("0");
      }
      assertThat(cluster.view().shards())
          .hasSize(3)
          .allSatisfy(shard -> assertThat(minReplicas(cluster, shard)).isEqualTo("0"));
    }
  }

  private static String minReplicas(TestDeployment cluster, ShardView shard) {
    return ChaosTarget.setting(
        shard.master().address(), cluster.state().access(), "min-replicas-to-write");
  }
}
