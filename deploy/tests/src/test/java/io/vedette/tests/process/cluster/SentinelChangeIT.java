package io.vedette.tests.process.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cli.command.VedetteCommand;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.SteadyWriter;
import io.vedette.tests.process.TestDeployment;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Adds, removes and replaces the sentinels of a running cluster. */
@BorrowsCluster(ClusterKind.ONE_SHARD)
@Order(BorrowsCluster.LAST)
class SentinelChangeIT {
  private static final long WRITE_INTERVAL_NS = 5_000_000;

  private static int run(TestDeployment cluster, String... command) {
    return VedetteCommand.execute(
        Stream.concat(Stream.of(command), Stream.of("--dir", cluster.cluster().dir().toString()))
            .toArray(String[]::new));
  }

  private static List<String> voters(TestDeployment cluster) {
    cluster.awaitReady();
    return cluster.view().group().voters().stream().map(SentinelGroup.Member::name).toList();
  }

  @Test
  void allSentinelsAreReplacedUnderLoad(TestDeployment cluster) throws Exception {
    try (cluster) {
      cluster.configure("confirm-writes", "majority");
      Running replica =
          cluster.state().members(ProcessRole.NODE).stream()
              .filter(node -> !node.equals(cluster.nodeOfMaster(0)))
              .findFirst()
              .orElseThrow();
      Path file = replica.member().configFile(cluster.cluster().dir());
      String firstConfiguration = Files.readString(file);
      SteadyWriter writer = SteadyWriter.start(cluster.proxy(), "steady", WRITE_INTERVAL_NS);

      assertThat(run(cluster, "join", "--sentinel")).isZero();
      assertThat(run(cluster, "join", "--sentinel")).isZero();
      assertThat(voters(cluster)).hasSize(5);
      assertThat(run(cluster, "leave", "sentinel-1")).isZero();
      cluster.kill(cluster.state().members(ProcessRole.SENTINEL).get(1));
      assertThat(run(cluster, "leave", "sentinel-2")).isZero();
      assertThat(run(cluster, "join", "--sentinel")).isZero();
      assertThat(run(cluster, "leave", "sentinel-3")).isZero();
      assertThat(voters(cluster)).containsExactly("sentinel-4", "sentinel-5", "sentinel-6");

      // The node's file names only sentinels that are gone.
      Files.writeString(file, firstConfiguration);
      cluster.restart(List.of(replica.member().name()));
      cluster.kill(cluster.nodeOfMaster(0));
      try (RespClient reader = cluster.connect()) {
        writer.stopAndVerify(reader);
      }
    }
  }

  @Test
  void aLocalClusterRestartsWhenThePortOfItsSentinelIsTaken() throws Exception {
    try (TestDeployment cluster =
        TestDeployment.startSmall("sentinel-moved", 1, "requirepass=it's \"quoted\"")) {
      try (RespClient client = cluster.connect()) {
        client.require("SET", "kept", "yes");
      }
      int port = cluster.state().members(ProcessRole.SENTINEL).getFirst().member().controlPort();
      assertThat(run(cluster, "down")).isZero();
      try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        assertThat(run(cluster, "up")).isZero();
      }
      assertThat(voters(cluster)).containsExactly("sentinel-1");
      assertThat(Servers.call(cluster.proxy(), "GET", "kept").text()).startsWith("NOAUTH");
      try (RespClient client = cluster.connect()) {
        assertThat(client.require("GET", "kept").text()).isEqualTo("yes");
      }
    }
  }
}
