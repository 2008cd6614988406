package io.vedette.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.metrics.CopyStatsSnapshot;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

class CopyReadinessTest {
  private static final CopyLocation COPY =
      new CopyLocation("node-0", new Endpoint("node-0", 7000), new Endpoint("node-0", 7100));
  private static final Topology TOPOLOGY =
      new Topology(
          new TopologyVersion(1, 1),
          List.of(new Shard("shard-0", SlotSet.even(0, 1), 1, "node-0", 1, List.of(COPY))));

  private final CopyReadiness readiness = new CopyReadiness("node-0");

  @Test
  void aNodeWithoutCopiesIsReadyOnceItHasATopology() {
    CopyReadiness spare = new CopyReadiness("spare");
    assertThat(spare.ofNode(Topology.none(), List.of())).isNotEmpty();
    assertThat(spare.ofNode(TOPOLOGY, List.of())).isEmpty();
  }

  @Test
  void aNodeWaitsForEveryAssignedCopy() {
    assertThat(readiness.ofNode(TOPOLOGY, List.of())).containsExactly("shard-0 has not started");
    CopyStatsSnapshot replica = new CopyStatsSnapshot("shard-0");
    assertThat(readiness.ofNode(TOPOLOGY, List.of(replica)))
        .containsExactly("shard-0 is not a master and has no replication link");
    replica.text("master_link_status", "up");
    assertThat(readiness.ofNode(TOPOLOGY, List.of(replica))).isEmpty();
  }

  @Test
  void aServerIsNotReadyBeforeItsCopyExists() {
    assertThat(CopyReadiness.ofServer(List.of())).isNotEmpty();
  }

  private static CopyStatsSnapshot replica(String shard, String link) {
    return new CopyStatsSnapshot(shard).text("master_link_status", link);
  }

  @Test
  void aFailedDiskBlocksReadinessOnlyAtStartup() {
    List<CopyStatsSnapshot> failed = List.of(replica("shard-0", "up").count("disk_failed", 1));
    assertThat(readiness.ofNode(TOPOLOGY, failed))
        .containsExactly("shard-0 has a disk that is full, fails or hangs");
    assertThat(readiness.ofNode(TOPOLOGY, List.of(replica("shard-0", "up")))).isEmpty();
    assertThat(readiness.ofNode(TOPOLOGY, failed)).isEmpty();
    assertThat(CopyReadiness.ofServer(failed)).isEmpty();
  }

  @Test
  void aNodeStaysReadyUntilAllItsCopiesAreCutOff() {
    assertThat(readiness.ofNode(TOPOLOGY, List.of(replica("shard-0", "up")))).isEmpty();
    assertThat(
            readiness.ofNode(
                TOPOLOGY, List.of(replica("shard-0", "down"), replica("shard-1", "up"))))
        .isEmpty();
    assertThat(
            readiness.ofNode(
                TOPOLOGY, List.of(replica("shard-0", "down"), replica("shard-1", "down"))))
        .hasSize(2);
  }
}
