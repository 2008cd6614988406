package io.vedette.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShutdownHandoverTest {
  private static final Endpoint HERE = new Endpoint("a", 1);
  private static final Endpoint B = new Endpoint("b", 1);
  private static final Endpoint C = new Endpoint("c", 1);
  private static final Set<Endpoint> ALL = Set.of(HERE, B, C);
  private static final long TIMEOUT_MS = 10_000;

  private final ShutdownHandover handOver =
      new ShutdownHandover("node-1", new Endpoint("a", 2), List.of(HERE, B, C), TIMEOUT_MS, 0);

  private static Topology master(String name, String... nodes) {
    List<CopyLocation> copies =
        List.of(nodes).stream()
            .map(node -> new CopyLocation(node, new Endpoint(node, 7000), new Endpoint(node, 2)))
            .toList();
    Shard shard = new Shard("shard-0", SlotSet.even(0, 1), 1, name, 1, copies);
    return new Topology(new TopologyVersion(1, 1), List.of(shard));
  }

  private static final Topology MASTER_HERE = master("node-1", "node-1", "node-2");

  @Test
  void triesSentinelsInTurnWithTheLocalOneLast() {
    assertThat(handOver.nextHandoverSentinel(MASTER_HERE, ALL, 0)).contains(B);
    assertThat(handOver.nextHandoverSentinel(MASTER_HERE, ALL, ShutdownHandover.TURN_MS - 1))
        .contains(B);
    assertThat(handOver.nextHandoverSentinel(MASTER_HERE, ALL, ShutdownHandover.TURN_MS))
        .contains(C);
    assertThat(handOver.nextHandoverSentinel(MASTER_HERE, ALL, 2 * ShutdownHandover.TURN_MS))
        .contains(HERE);
    assertThat(handOver.nextHandoverSentinel(MASTER_HERE, Set.of(HERE, C), 0)).contains(C);
  }

  @Test
  void stopsWaitingWhenAHandoverIsUnneededImpossibleOrTimedOut() {
    assertThat(handOver.nextHandoverSentinel(master("node-2", "node-1", "node-2"), ALL, 0))
        .isEmpty();
    assertThat(handOver.nextHandoverSentinel(master("node-1", "node-1"), ALL, 0))
        .as("no other copy")
        .isEmpty();
    assertThat(handOver.nextHandoverSentinel(Topology.none(), ALL, 0)).isEmpty();
    assertThat(handOver.nextHandoverSentinel(MASTER_HERE, Set.of(B), 0))
        .as("no majority")
        .isEmpty();
    assertThat(handOver.nextHandoverSentinel(MASTER_HERE, ALL, TIMEOUT_MS)).isEmpty();
  }
}
