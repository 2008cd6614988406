package io.vedette.sentinel.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.placement.MasterBalance.Move;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class MasterBalanceTest {

  /** Each array lists the host numbers of a shard's copies, master first. */
  private static Topology topology(int[]... shards) {
    List<Shard> all = new ArrayList<>();
    for (int k = 0; k < shards.length; k++) {
      int port = 7_000 + k;
      List<CopyLocation> copies =
          Arrays.stream(shards[k])
              .mapToObj(i ->
                  new CopyLocation(
                      "n" + i, new Endpoint("h" + i, port), new Endpoint("h" + i, 9_000)))
              .toList();
      all.add(
          new Shard(
              "shard-" + k,
              SlotSet.even(k, shards.length),
              1,
              copies.getFirst().node(),
              1,
              copies));
    }
    return new Topology(new TopologyVersion(1, 1), all);
  }

  private static Optional<Move> next(Topology topology) {
    return MasterBalance.next(topology, (shard, copy) -> true);
  }

  private static int spread(Topology topology, int hosts) {
    int[] counts = new int[hosts];
    topology.shards().forEach(shard -> counts[Integer.parseInt(shard.master().substring(1))]++);
    return Arrays.stream(counts).max().orElseThrow() - Arrays.stream(counts).min().orElseThrow();
  }

  @Test
  void toleratesAnImbalanceOfOneMaster() {
    assertThat(next(topology(new int[] {0, 1}, new int[] {0, 1}, new int[] {1, 0}))).isEmpty();
    assertThat(next(topology(new int[] {0, 1}, new int[] {0, 1}))).isPresent();
  }

  @Test
  void balancesMastersThroughAnIntermediateHost() {
    Topology topology = topology(new int[] {0, 1}, new int[] {0, 1}, new int[] {1, 2});
    Move first = next(topology).orElseThrow();
    assertThat(first.shard().name()).isEqualTo("shard-2");
    assertThat(first.to().node()).isEqualTo("n2");
    topology = topology.with(first.shard().withMaster("n2", 1, 2));
    assertThat(next(topology).orElseThrow().to().node()).isEqualTo("n1");
  }

  @Test
  void skipsIneligibleReplicas() {
    Topology topology = topology(new int[] {0, 1, 2}, new int[] {0, 1, 2});
    assertThat(MasterBalance.next(topology, (shard, copy) -> copy.node().equals("n2")))
        .hasValueSatisfying(move -> assertThat(move.to().node()).isEqualTo("n2"));
    assertThat(MasterBalance.next(topology, (shard, copy) -> false)).isEmpty();
  }

  @Test
  void everyPlacementConvergesToBalance() {
    Random random = new Random(11);
    for (int round = 0; round < 500; round++) {
      int hosts = 2 + random.nextInt(6);
      int[][] shards = new int[1 + random.nextInt(20)][];
      for (int k = 0; k < shards.length; k++) {
        List<Integer> copies = new ArrayList<>(List.of(k % hosts, (k + 1) % hosts));
        Collections.shuffle(copies, random);
        shards[k] = copies.stream().mapToInt(i -> i).toArray();
      }
      Topology topology = topology(shards);
      int moves = 0;
      for (Optional<Move> move = next(topology); move.isPresent(); move = next(topology)) {
        Shard shard = move.get().shard();
        topology = topology.with(shard.withMaster(move.get().to().node(), 1, 2));
        assertThat(++moves).as("round %d", round).isLessThanOrEqualTo(hosts * shards.length);
      }
      if (shards.length >= hosts) {
        assertThat(spread(topology, hosts)).as("round %d", round).isLessThanOrEqualTo(1);
      }
    }
  }
}
