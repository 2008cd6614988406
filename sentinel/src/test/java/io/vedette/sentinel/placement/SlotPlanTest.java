package io.vedette.sentinel.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.SlotBands;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class SlotPlanTest {
  private static final long MB = 1L << 20;

  private final long[] bytes = new long[SlotRange.SLOTS];
  private final long[] commands = new long[SlotRange.SLOTS];

  /** The first shards have equally many slots, the others none. */
  private static Topology topology(int shards, int withSlots) {
    List<Shard> all = new ArrayList<>();
    for (int k = 0; k < shards; k++) {
      CopyLocation copy = new CopyLocation("n", new Endpoint("h", 1 + k), new Endpoint("h", 9));
      SlotSet slots = k < withSlots ? SlotSet.even(k, withSlots) : SlotSet.NONE;
      all.add(new Shard("shard-" + k, slots, 1, "n", 1, List.of(copy)));
    }
    return new Topology(new TopologyVersion(1, 1), all);
  }

  private SlotWeights weights(Topology topology) {
    return SlotWeights.of(topology, this::told).orElseThrow();
  }

  private Optional<CopyWeight> told(Shard shard) {
    return Optional.of(
        new CopyWeight(
            0, 0, SlotBands.of(shard.slots(), slot -> bytes[slot], slot -> commands[slot])));
  }

  private static Topology moved(Topology topology, List<SlotMove> moves) {
    Topology next = topology;
    for (SlotMove move : moves) {
      Shard from = next.shard(move.from()).orElseThrow();
      Shard to = next.shard(move.to()).orElseThrow();
      Shard given = from.withSlots(from.slots().without(move.slots()));
      assertThat(given.slots().size()).isEqualTo(from.slots().size() - move.slots().size());
      next = next.with(given, to.withSlots(to.slots().with(move.slots())));
    }
    return next;
  }

  private Topology plan(Topology topology, int shards) {
    return moved(topology, new SlotPlan(topology, weights(topology), shards).moves(7));
  }

  /** Returns the heaviest shard's weight as a multiple of the fair share. */
  private static double maximum(long[] weight, Topology topology, int shards) {
    double all = Arrays.stream(weight).sum();
    double maximum = 0;
    for (Shard shard : topology.shards()) {
      long[] sum = new long[1];
      shard.slots().forEach(slot -> sum[0] += weight[slot]);
      maximum = Math.max(maximum, sum[0] * shards / all);
    }
    return maximum;
  }

  @Test
  void anOversizedSlotProducesNoEmptyMigration() {
    Topology topology = topology(2, 2);
    bytes[SlotRange.SLOTS / 2] = 100_000 * MB;
    assertThat(new SlotPlan(topology, weights(topology), 1).moves(7))
        .isNotEmpty()
        .noneMatch(move -> move.slots().isEmpty());
  }

  @Test
  void withoutWeightsEveryShardGetsAnEqualShareOfSlots() {
    for (int before : new int[] {1, 2, 3, 7}) {
      for (int after : new int[] {1, 2, 5, 9}) {
        Topology topology = topology(Math.max(before, after), before);
        SlotPlan plan = new SlotPlan(topology, SlotWeights.EQUAL, after);
        Topology next = moved(topology, plan.moves(7));
        for (int k = 0; k < next.shards().size(); k++) {
          assertThat(next.shards().get(k).slots().size())
              .isEqualTo(k < after ? SlotSet.even(k, after).size() : 0);
        }
      }
    }
  }

  @Test
  void balancesDataAndLoadInDifferentSlots() {
    Random random = new Random(1);
    for (int slot = 0; slot < SlotRange.SLOTS; slot++) {
      bytes[slot] = slot < 4_000 ? random.nextLong(2 * MB) : random.nextLong(MB / 50);
      commands[slot] = slot > 10_000 && slot < 13_000 ? random.nextLong(10_000) : 20;
    }
    for (int after : new int[] {2, 3, 4, 10}) {
      Topology next = plan(topology(after, 1), after);
      assertThat(maximum(bytes, next, after)).as("bytes, %d shards", after).isLessThan(1.2);
      assertThat(maximum(commands, next, after)).as("commands, %d", after).isLessThan(1.2);
      assertThat(next.shards())
          .as("in few pieces")
          .allMatch(shard -> shard.slots().ranges().size() <= 12);
    }
    Topology fewer = plan(topology(4, 4), 2);
    assertThat(fewer.shards().get(2).slots().isEmpty()).isTrue();
    assertThat(fewer.shards().get(3).slots().isEmpty()).isTrue();
    assertThat(maximum(bytes, fewer, 2)).isLessThan(1.2);
    assertThat(maximum(commands, fewer, 2)).isLessThan(1.2);
  }

  @Test
  void aBalancedClusterNeedsNoMoves() {
    Random random = new Random(2);
    Arrays.setAll(bytes, slot -> MB / 2 + random.nextLong(MB));
    Arrays.setAll(commands, slot -> 500 + random.nextLong(1_000));
    Topology topology = topology(5, 5);
    assertThat(new SlotPlan(topology, weights(topology), 5).moves(7)).isEmpty();
    bytes[17] += 8_000 * MB;
    Topology next = plan(topology, 5);
    assertThat(new SlotPlan(next, weights(next), 5).improvesBalanceEnough()).isFalse();
  }

  @Test
  void neverMovesASlotThatDominatesTheLoad() {
    Arrays.fill(commands, 100);
    commands[5] = 10_000_000;
    Topology topology = topology(3, 3);
    SlotPlan plan = new SlotPlan(topology, weights(topology), 3);
    assertThat(plan.moves(7)).allMatch(move -> !move.slots().contains(5));
    assertThat(plan.improvesBalanceEnough()).as("nothing would get better").isFalse();
  }

  @Test
  void splitsLargeMigrations() {
    Arrays.fill(bytes, MB / 8);
    bytes[16_000] = 300 * MB;
    Topology topology = topology(2, 1);
    SlotWeights weights = weights(topology);
    List<SlotMove> moves = new SlotPlan(topology, weights, 2).moves(7);
    assertThat(moves).hasSizeBetween(5, 7);
    assertThat(moves)
        .allMatch(move -> move.slots().size() == 1 || weights.bytes(move.slots()) <= 256 * MB);
    assertThat(moves.stream().map(SlotMove::since).distinct()).hasSameSizeAs(moves);
    assertThat(maximum(bytes, moved(topology, moves), 2)).isLessThan(1.1);
  }

  @Test
  void aThousandShardsArePlannedAtOnce() {
    Random random = new Random(3);
    Arrays.setAll(bytes, slot -> random.nextInt(8) == 0 ? random.nextLong(20 * MB) : MB);
    Arrays.fill(commands, 1_000);
    Topology next = plan(topology(1_000, 900), 1_000);
    assertThat(next.shards()).noneMatch(shard -> shard.slots().isEmpty());
    assertThat(maximum(bytes, next, 1_000)).isLessThan(maximum(bytes, topology(1_000, 900), 1_000));
  }

  @Test
  void theFirstShardCanKeepADominantSlot() {
    Topology topology = topology(3, 1);
    Arrays.fill(commands, 1);
    assertThat(told(topology.shards().getFirst()).orElseThrow().dominantSlot()).isEmpty();

    commands[9_000] = 100_000;
    SlotPlan plan = new SlotPlan(topology, SlotWeights.EQUAL, 3);
    plan.keepOnFirstShard(
        told(topology.shards().getFirst()).orElseThrow().dominantSlot().orElseThrow());

    List<SlotSet> slots = moved(topology, plan.moves(7)).slots();
    assertThat(slots.getFirst().contains(9_000)).isTrue();
    assertThat(slots).allSatisfy(part -> assertThat(part.size()).isBetween(5_461, 5_462));
  }
}
