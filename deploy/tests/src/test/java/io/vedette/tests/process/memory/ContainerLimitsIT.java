package io.vedette.tests.process.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.tests.process.BorrowsCluster;
import io.vedette.tests.process.ClusterKind;
import io.vedette.tests.process.ContainerLimits;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Checks that the cluster that other classes have used runs under {@link ContainerLimits}. */
@BorrowsCluster(ClusterKind.CONTAINER)
@Order(BorrowsCluster.LAST - 1)
class ContainerLimitsIT {
  private static final int VALUE_BYTES = 60_000;

  @Test
  void theProxyAndEveryCopyUseEpoll(TestDeployment cluster) throws IOException {
    assertThat(Servers.info(cluster.proxy(), "server")).containsEntry("multiplexing_api", "epoll");
    assertThat(cluster.copies())
        .isNotEmpty()
        .allSatisfy(copy ->
            assertThat(Servers.info(copy, "server")).containsEntry("multiplexing_api", "epoll"));
  }

  @Test
  void everyHeapIsSizedForItsLimit(TestDeployment cluster) throws IOException {
    for (Running process : cluster.state().processes()) {
      URI uri = URI.create("http://127.0.0.1:" + process.member().httpPort() + "/metrics");
      try (InputStream metrics = uri.toURL().openStream()) {
        assertThat(new String(metrics.readAllBytes(), StandardCharsets.UTF_8).lines())
            .filteredOn(line -> line.startsWith("jvm_memory_max_bytes"))
            .map(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
            .as(process.member().name())
            .singleElement()
            .matches(bytes -> bytes < ContainerLimits.memoryBytes(process.member().role()));
      }
    }
  }

  @Test
  void aFullClusterStaysWithinItsLimits(TestDeployment cluster) throws IOException {
    long limitBytes = ContainerLimits.memoryBytes(ProcessRole.NODE);
    long keys = 0;
    try (RespClient client = cluster.connect()) {
      Reply reply;
      do {
        reply = client.call("SETRANGE", "key:" + keys++, Integer.toString(VALUE_BYTES - 1), "v");
      } while (reply instanceof Reply.Number && keys * VALUE_BYTES < limitBytes);
      assertThat(reply.text()).startsWith("OOM");
    }
    assertThat(keys * VALUE_BYTES).isGreaterThan(limitBytes / 3);
    for (Running process : cluster.state().processes()) {
      assertThat(Servers.peakResidentBytes(process.id()))
          .as(process.member().name())
          .isLessThan(ContainerLimits.memoryBytes(process.member().role()));
    }
  }
}
