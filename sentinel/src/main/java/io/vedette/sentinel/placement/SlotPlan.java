package io.vedette.sentinel.placement;

import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.placement.SlotWeights.Kind;
import io.vedette.sentinel.placement.SlotWeights.Piece;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes which slots must move so that each of the first N shards gets an equal share of data and
 * load, and the remaining shards get nothing.
 *
 * <p>Overloaded shards give away their excess, which fills the other shards one after another,
 * moving as few slots as possible. A slot is never split: a shard with a slot that is heavier than
 * a whole share keeps that slot and gives away others.
 */
final class SlotPlan {
  /** The indexes of a source and a target shard. */
  private record Pair(int from, int to) {}

  /** The tolerated excess, as a fraction of a shard's fair share. */
  private static final double TOLERANCE = 0.05;

  /** The excess, as a fraction of the fair share, at which rebalancing becomes worthwhile. */
  private static final double UNEVEN = 0.2;

  /** The fraction of the heaviest shards' excess that a worthwhile plan must remove. */
  private static final double MIN_GAIN = 0.2;

  /** The importance of slot counts relative to data and load. */
  private static final double SLOT_COUNT_FACTOR = 0.05;

  /**
   * Lower-numbered slots are moved instead of higher-numbered ones only if they improve the balance
   * this many times more. This limits fragmentation.
   */
  private static final double BETTER = 2;

  /** Slots that fit nowhere are assigned in batches of a fair share divided by this number. */
  private static final int BATCHES_PER_SHARE = 8;

  /**
   * The preferred maximum size of a migration. The source buffers client writes during the copy and
   * aborts if there are too many. The target buffers the data that it has not applied.
   */
  private static final long PART_BYTES = 256L << 20;

  /** Limits the migrations between two shards, because each scans all keys several times. */
  private static final int MAX_PARTS = 8;

  private final Topology topology;
  private final SlotWeights weights;
  private final int shards;
  private final SlotSet[] slots;
  private final double[][] has;
  private final double[] counts;
  private final double[] before;
  private final Map<Pair, SlotSet> moved = new LinkedHashMap<>();

  /** The index of the shard that is currently being filled. */
  private int targetShard;

  /**
   * @param shards how many of the topology's first shards should own slots
   */
  SlotPlan(Topology topology, SlotWeights weights, int shards) {
    this.topology = topology;
    this.weights = weights;
    this.shards = shards;
    this.slots = topology.shards().stream().map(Shard::slots).toArray(SlotSet[]::new);
    this.has = new double[slots.length][];
    for (int i = 0; i < slots.length; i++) {
      has[i] = weights.of(slots[i]);
    }
    this.counts =
        new double[] {
          weights.counts(Kind.BYTES) ? 1 : 0,
          weights.counts(Kind.COMMANDS) ? 1 : 0,
          weights.areEqual() ? 1 : SLOT_COUNT_FACTOR
        };
    this.before = over();
    Map<Integer, List<Piece>> over = new LinkedHashMap<>();
    for (int from = slots.length - 1; from >= 0; from--) {
      over.put(from, from < shards ? release(from) : releaseAll(from));
    }
    over.forEach((from, pieces) -> pieces.forEach(piece -> give(from, piece)));
  }

  /** Returns a shard's fair share of each normalized weight; 0 if it is being emptied. */
  private int part(int shard) {
    return shard < shards ? SlotSet.even(shard, shards).size() : 0;
  }

  private List<Piece> releaseAll(int from) {
    has[from] = new double[counts.length];
    return weights.pieces(slots[from]);
  }

  /** Greedily removes the slots that bring a shard closest to its fair share. */
  private List<Piece> release(int from) {
    List<Piece> released = new ArrayList<>();
    List<Piece> own = weights.pieces(slots[from]);
    double enough = weights.areEqual() ? 0 : TOLERANCE * part(from);
    while (maxExcess(from) > enough) {
      double[] over = has[from].clone();
      for (int kind = 0; kind < over.length; kind++) {
        over[kind] -= part(from);
      }
      Piece best = null;
      int count = 0;
      double gained = 0;
      for (int i = own.size() - 1; i >= 0; i--) {
        Piece piece = own.get(i);
        double along = product(over, piece.each);
        double length = product(piece.each, piece.each);
        long n = length == 0 ? 0 : Math.clamp(Math.round(along / length), 0L, piece.size());
        double gain = n * (2 * along - n * length);
        if (gain > gained * BETTER) {
          best = piece;
          count = (int) n;
          gained = gain;
        }
      }
      if (best == null) {
        return released;
      }
      add(from, best.each, -count);
      released.add(best.split(count));
      enough = 0;
    }
    return released;
  }

  private double maxExcess(int shard) {
    double maximum = 0;
    for (int kind = 0; kind < counts.length; kind++) {
      maximum = Math.max(maximum, counts[kind] == 1 ? has[shard][kind] - part(shard) : 0);
    }
    return maximum;
  }

  /** Returns how many slots to assign at once to a shard without headroom; at least one. */
  private long assignmentBatchSize(Piece piece, int shard) {
    return weights.areEqual()
        ? piece.size()
        : Math.max(1, headroom(piece, shard, 0) / BATCHES_PER_SHARE);
  }

  /**
   * Returns how many slots of this piece's weight a shard can take before any of its weights
   * exceeds its fair share.
   */
  private long headroom(Piece piece, int shard, double share) {
    double headroom = Double.MAX_VALUE;
    for (int kind = 0; kind < counts.length; kind++) {
      if (counts[kind] == 1 && piece.each[kind] > 0) {
        headroom = Math.min(headroom, (part(shard) - share * has[shard][kind]) / piece.each[kind]);
      }
    }
    return Math.max(0, Math.round(headroom));
  }

  private void give(int from, Piece piece) {
    while (piece.size() > 0) {
      if (headroom(piece, targetShard, 1) == 0) {
        targetShard = leastLoadedShard(piece);
      }
      long headroom = headroom(piece, targetShard, 1);
      int count =
          (int)
              Math.min(
                  piece.size(), headroom == 0 ? assignmentBatchSize(piece, targetShard) : headroom);
      add(targetShard, piece.each, count);
      SlotSet some = piece.take(count);
      if (targetShard != from) {
        moved.merge(new Pair(from, targetShard), some, SlotSet::with);
      }
    }
  }

  /** Returns the shard that is lightest in the kinds of weight that these slots carry. */
  private int leastLoadedShard(Piece piece) {
    int best = 0;
    for (int i = 1; i < shards; i++) {
      if (product(has[i], piece.each) < product(has[best], piece.each)) {
        best = i;
      }
    }
    return best;
  }

  private void add(int shard, double[] each, int count) {
    for (int kind = 0; kind < each.length; kind++) {
      has[shard][kind] += count * each[kind];
    }
  }

  private double product(double[] one, double[] other) {
    double sum = 0;
    for (int kind = 0; kind < counts.length; kind++) {
      sum += counts[kind] * one[kind] * other[kind];
    }
    return sum;
  }

  private double times(int shard, int kind) {
    return counts[kind] == 1 ? has[shard][kind] / part(shard) : 0;
  }

  /** Returns the largest excess of each kind of weight, as a fraction of the fair share. */
  private double[] over() {
    double[] over = new double[counts.length];
    for (int kind = 0; kind < counts.length; kind++) {
      for (int shard = 0; shard < shards; shard++) {
        over[kind] = Math.max(over[kind], times(shard, kind) - 1);
      }
    }
    return over;
  }

  /**
   * Lets the first shard trade its part for the one with this slot, which then does not migrate.
   * The balance stays the same. Requires that the first shard owns all slots.
   */
  void keepOnFirstShard(int slot) {
    SlotSet kept = moved.values().stream().reduce(slots[0], SlotSet::without);
    moved.replaceAll((_, part) -> part.contains(slot) ? kept : part);
  }

  /** Whether a shard that should own slots gets none, as when one slot has all the weight. */
  boolean hasEmptyShard() {
    return Arrays.stream(has, 0, shards).anyMatch(weight -> weight[Kind.SLOTS.ordinal()] == 0);
  }

  /** Whether the plan relieves the heaviest shards enough. One heavy slot can prevent that. */
  boolean improvesBalanceEnough() {
    double sum = Arrays.stream(before).sum();
    return Arrays.stream(before).anyMatch(over -> over >= UNEVEN)
        && sum - Arrays.stream(over()).sum() >= sum * MIN_GAIN;
  }

  /**
   * Returns the planned migrations.
   *
   * @param epoch the epoch of the proposing leader
   */
  List<SlotMove> moves(long epoch) {
    // Choose migration ids that no earlier plan in this epoch has used.
    long earlier =
        topology.version().epoch() == epoch ? topology.version().revision() * SlotRange.SLOTS : 0;
    List<SlotMove> moves = new ArrayList<>();
    moved.forEach((pair, all) -> {
      for (SlotSet some : parts(all)) {
        moves.add(
            new SlotMove(
                new TopologyVersion(epoch, earlier + moves.size()),
                some,
                topology.shards().get(pair.from).name(),
                topology.shards().get(pair.to).name(),
                SlotMove.Phase.PLANNED));
      }
    });
    return moves;
  }

  /** Splits the slots of one source and target into migrations that can be copied quickly. */
  private List<SlotSet> parts(SlotSet all) {
    long maximum = Math.max(PART_BYTES, weights.bytes(all) / MAX_PARTS);
    List<SlotSet> parts = new ArrayList<>();
    SlotSet left = all;
    while (weights.bytes(left) > maximum && left.size() > 1) {
      SlotSet part = left.last(fitting(left, maximum));
      parts.add(part);
      left = left.without(part);
    }
    parts.add(left);
    return parts;
  }

  /** Returns how many of the highest slots fit in {@code maximum} bytes; at least one. */
  private int fitting(SlotSet slots, long maximum) {
    int fits = 1;
    int tooMany = slots.size();
    while (tooMany - fits > 1) {
      int count = (fits + tooMany) / 2;
      if (weights.bytes(slots.last(count)) <= maximum) {
        fits = count;
      } else {
        tooMany = count;
      }
    }
    return fits;
  }
}
