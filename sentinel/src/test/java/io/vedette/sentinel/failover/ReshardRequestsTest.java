package io.vedette.sentinel.failover;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.consensus.VoteLedger;
import io.vedette.sentinel.monitor.HealthMonitor;
import io.vedette.sentinel.monitor.LeaseGrants;
import io.vedette.sentinel.placement.Resharding;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReshardRequestsTest {
  private static final TopologyVersion FIRST = new TopologyVersion(1, 1);
  private static final TopologyVersion SECOND = new TopologyVersion(1, 2);

  private final HealthMonitor monitor =
      new HealthMonitor(
          TopologyAcceptorTest.CONFIG,
          new VoteLedger(LedgerState.EMPTY),
          new LeaseGrants(0, 1_000),
          0);
  private final ReshardRequests requests =
      new ReshardRequests(
          new Resharding(monitor), new PlacementChanges(monitor), monitor.journalLatency());

  @Test
  void aSentinelThatMissedTheEndOfAReshardDoesNotCancelTheNextOne() {
    requests.requestCancel(copying(FIRST), List.of(FIRST), 0);

    assertThat(requests.checkDue(copying(SECOND), 1)).isFalse();
    assertThat(requests.pendingCancel()).isEmpty();
  }

  @Test
  void aLateCancelOfAnEarlierReshardIsIgnored() {
    requests.requestCancel(copying(SECOND), List.of(FIRST), 0);

    assertThat(requests.isRequested()).isFalse();
  }

  static Topology copying(TopologyVersion move) {
    return new Topology(move, List.of(shard(0), shard(1)))
        .with(
            List.of(
                new SlotMove(
                    move, SlotSet.even(0, 4), "shard-0", "shard-1", SlotMove.Phase.COPYING)));
  }

  private static Shard shard(int index) {
    Endpoint node = new Endpoint("node", 1 + index);
    return new Shard(
        "shard-" + index,
        SlotSet.even(index, 2),
        1,
        "node",
        1,
        List.of(new CopyLocation("node", node, node)));
  }
}
