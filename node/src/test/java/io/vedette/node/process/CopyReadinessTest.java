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

  @Test
  void aNodeWithoutACopyIsReadyOnceItKnowsThatItHasNone() {
    assertThat(CopyReadiness.ofNode("spare", Topology.none(), List.of())).isNotEmpty();
    assertThat(CopyReadiness.ofNode("spare", TOPOLOGY, List.of())).isEmpty();
  }

  @Test
  void aNodeWaitsForEveryAssignedCopy() {
    assertThat(CopyReadiness.ofNode("node-0", TOPOLOGY, List.of()))
        .containsExactly("shard-0 has not started");
    CopyStatsSnapshot replica = new CopyStatsSnapshot("shard-0");
    assertThat(CopyReadiness.ofNode("node-0", TOPOLOGY, List.of(replica)))
        .containsExactly("shard-0 is not a master and has no replication link");
    replica.text("master_link_status", "up");
    assertThat(CopyReadiness.ofNode("node-0", TOPOLOGY, List.of(replica))).isEmpty();
  }

  @Test
  void aServerIsNotReadyBeforeItsCopyExists() {
    assertThat(CopyReadiness.ofServer(List.of())).isNotEmpty();
  }
}
