package io.vedette.sentinel.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.Announce;
import io.vedette.control.message.Role;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the placement of copies and masters on random clusters. */
class CopySpreadTest {
  private static final int SEEDS = 400;
  private static final int MAX_MOVES = 500;
  private static final TopologyVersion VERSION = new TopologyVersion(1, 1);

  private static void forEachSeed(BiConsumer<Random, String> check) {
    for (int seed = 0; seed < SEEDS; seed++) {
      check.accept(new Random(seed * 7_919L), "seed " + seed);
    }
  }

  private static Announce node(int number, String host, String zone) {
    Endpoint control = new Endpoint(host, 9_000 + number);
    return new Announce(
            control, "db", Role.NODE, "node-" + number, 1, host, 100 * number, 1, VERSION)
        .withZone(zone);
  }

  /** Returns nodes in zones of unequal size. Some share a host, and some may have no zone. */
  private static List<Announce> randomNodes(Random random) {
    int zones = random.nextInt(1, 6);
    int firstZone = random.nextInt(4) == 0 ? 0 : 1;
    List<Announce> nodes = new ArrayList<>();
    for (int i = random.nextInt(3, 12); i > 0; i--) {
      int zone = random.nextInt(firstZone, zones + 1);
      nodes.add(node(i, "h" + zone + random.nextInt(3), zone == 0 ? "" : "z" + zone));
    }
    return nodes;
  }

  /** Returns three equal zones whose nodes are adjacent in the order of names. */
  private static List<Announce> equalZones(int nodesPerZone) {
    List<Announce> nodes = new ArrayList<>();
    for (int i = 0; i < 3 * nodesPerZone; i++) {
      nodes.add(node(i + 1, "h" + i, "z" + i / nodesPerZone));
    }
    return nodes;
  }

  private static Topology place(List<Announce> nodes, Random random) {
    int replicas = random.nextInt(1, Math.min(5, nodes.size() - 1));
    return InitialPlacement.place(VERSION, nodes, random.nextInt(1, 20), replicas);
  }

  private static List<Announce> withoutZones(List<Announce> nodes) {
    return nodes.stream().map(node -> node.withZone("")).toList();
  }

  private static Topology label(Topology topology, List<Announce> nodes) {
    Topology labeled = topology;
    for (Announce node : nodes) {
      for (Shard shard : labeled.shardsOn(node.name())) {
        labeled =
            labeled.with(
                shard.withCopy(shard.copy(node.name()).orElseThrow().withZone(node.zone())));
      }
    }
    return labeled;
  }

  private static <T> Map<String, Long> count(Stream<T> items, Function<T, String> key) {
    return items.collect(Collectors.groupingBy(key, Collectors.counting()));
  }

  /** Asserts that the fullest zone of each shard holds as few copies as these nodes allow. */
  private static void assertSpread(Topology topology, List<Announce> nodes, String seed) {
    Map<String, Long> sizes =
        count(nodes.stream(), it -> it.zone().isEmpty() ? it.name() : it.zone());
    for (Shard shard : topology.shards()) {
      long limit =
          Stream.iterate(1L, n -> n + 1)
              .filter(n ->
                  sizes.values().stream().mapToLong(size -> Math.min(size, n)).sum()
                      >= shard.copies().size())
              .findFirst()
              .orElseThrow();
      assertThat(
              count(shard.copies().stream(), it -> it.zone().isEmpty() ? it.node() : it.zone())
                  .values())
          .as("%s: %s", seed, shard)
          .allMatch(copies -> copies <= limit);
    }
  }

  @Test
  void anUnlabeledNodeTakesNoCopyOfAShardThatIsSpreadOverZones() {
    List<Announce> nodes = new ArrayList<>(equalZones(1));
    Topology topology = InitialPlacement.place(VERSION, nodes, 6, 2);
    nodes.add(node(4, "h4", ""));
    assertThat(new CopySpread(topology).nextMove(nodes)).isEmpty();
  }

  private static Topology rebalance(Topology start, List<Announce> nodes, String seed) {
    Topology topology = start;
    for (int moves = 0; moves < MAX_MOVES; moves++) {
      Optional<CopySpread.Move> move = new CopySpread(topology).nextMove(nodes);
      if (move.isEmpty()) {
        return topology;
      }
      Shard grown = move.get().shard().withCopy(move.get().to());
      CopyLocation dropped = new CopySpread(topology.with(grown)).surplus(grown).orElseThrow();
      topology = topology.with(grown.withoutCopy(dropped.node()));
    }
    throw new AssertionError(seed + ": copies keep moving");
  }

  private static Topology rebalanceMasters(Topology start, String seed) {
    Topology topology = start;
    for (int moves = 0; moves < MAX_MOVES; moves++) {
      Optional<MasterBalance.Move> move = MasterBalance.next(topology, (_, _) -> true);
      if (move.isEmpty()) {
        return topology;
      }
      topology = topology.with(move.get().shard().withMaster(move.get().to().node(), 1, 1));
    }
    throw new AssertionError(seed + ": masters keep moving");
  }

  @Test
  void theFirstTopologyIsSpread() {
    forEachSeed((random, seed) -> {
      List<Announce> nodes = randomNodes(random);
      assertSpread(place(nodes, random), nodes, seed);
    });
  }

  @Test
  void theInitialPlacementOnEqualZonesNeedsNoRebalancing() {
    for (int nodesPerZone = 1; nodesPerZone <= 4; nodesPerZone++) {
      for (int shards = 1; shards <= 24; shards++) {
        List<Announce> nodes = equalZones(nodesPerZone);
        Topology topology = InitialPlacement.place(VERSION, nodes, shards, 2);
        String name = nodesPerZone + " nodes per zone, " + shards + " shards";
        assertThat(rebalanceMasters(rebalance(topology, nodes, name), name))
            .as(name)
            .isEqualTo(topology);
      }
    }
  }

  @Test
  void aClusterThatGetsZonesLaterConverges() {
    forEachSeed((random, seed) -> {
      List<Announce> nodes = randomNodes(random);
      Topology topology = label(place(withoutZones(nodes), random), nodes);
      topology = rebalanceMasters(rebalance(topology, nodes, seed), seed);
      assertSpread(rebalanceMasters(rebalance(topology, nodes, seed), seed), nodes, seed);
    });
  }

  @Test
  void replacingANodeKeepsTheSpread() {
    forEachSeed((random, seed) -> {
      List<Announce> nodes = randomNodes(random);
      Topology topology = place(nodes, random);
      String lost = nodes.remove(random.nextInt(nodes.size())).name();
      for (Shard shard : topology.shardsOn(lost)) {
        List<CopyLocation> staying =
            shard.copies().stream().filter(copy -> !copy.node().equals(lost)).toList();
        CopyLocation added =
            new CopySpread(topology).missing(shard, staying, nodes, _ -> true).orElseThrow();
        topology =
            topology.with(shard.withCopy(added).withMaster(added.node(), 1, 1).withoutCopy(lost));
      }
      assertSpread(topology, nodes, seed);
    });
  }

  @Test
  void oneLabeledNodeMovesNothing() {
    List<Announce> nodes = new ArrayList<>(withoutZones(equalZones(2)));
    Topology topology = InitialPlacement.place(VERSION, nodes, 12, 2);
    nodes.set(0, nodes.getFirst().withZone("z0"));
    assertThat(new CopySpread(label(topology, nodes)).nextMove(nodes)).isEmpty();
  }

  @Test
  void copiesMoveWhenTheirNodesGetZones() {
    List<Announce> nodes = equalZones(2);
    Topology topology = label(InitialPlacement.place(VERSION, withoutZones(nodes), 12, 2), nodes);

    assertThat(new CopySpread(topology).nextMove(nodes)).isPresent();
  }

  @Test
  void mastersAreSpreadAcrossZonesEvenIfHostsAreBalanced() {
    Topology topology = InitialPlacement.place(VERSION, equalZones(3), 3, 2);
    for (Shard shard : topology.shards()) {
      CopyLocation first = Collections.min(shard.copies(), (a, b) -> a.zone().compareTo(b.zone()));
      topology = topology.with(shard.withMaster(first.node(), 1, 1));
    }
    assertThat(rebalanceMasters(topology, "three shards").shards())
        .extracting(shard -> shard.masterCopy().zone())
        .containsExactlyInAnyOrder("z0", "z1", "z2");
  }
}
