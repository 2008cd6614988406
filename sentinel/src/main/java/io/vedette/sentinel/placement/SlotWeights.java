package io.vedette.sentinel.placement;

import io.vedette.control.message.CopyWeight;
import io.vedette.control.message.SlotBand;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The weight of each slot. Each kind of weight is normalized to an average of 1 per slot, which
 * makes the kinds comparable: a shard with a quarter of the load weighs as much as a quarter of all
 * slots.
 */
final class SlotWeights {
  /** The quantities to balance. */
  enum Kind {
    BYTES,
    COMMANDS,
    /** The slot count, a minor factor that determines how future keys are distributed. */
    SLOTS
  }

  private static final int KINDS = Kind.values().length;

  /** Below this average per shard, the data size is ignored as insignificant. */
  private static final long MIN_BYTES = 1L << 20;

  private static final long MIN_COMMANDS_PER_MINUTE = 60_000;

  /** Every slot weighs the same. */
  static final SlotWeights EQUAL = new SlotWeights();

  private final double[][] ofSlot = new double[KINDS][SlotRange.SLOTS];
  private final double[] sums = new double[KINDS];

  private SlotWeights() {
    Arrays.fill(ofSlot[Kind.SLOTS.ordinal()], 1);
    sums[Kind.SLOTS.ordinal()] = SlotRange.SLOTS;
  }

  /**
   * Computes the weights from the masters' reports.
   *
   * @param reportedWeight returns the weight that a shard's master has reported
   * @return empty if a report is missing
   */
  static Optional<SlotWeights> of(
      Topology topology, Function<Shard, Optional<CopyWeight>> reportedWeight) {
    SlotWeights weights = new SlotWeights();
    for (Shard shard : topology.shards()) {
      if (!shard.slots().isEmpty()) {
        Optional<CopyWeight> weight = reportedWeight.apply(shard).filter(w -> !w.bands().isEmpty());
        if (weight.isEmpty()) {
          return Optional.empty();
        }
        weights.add(shard.slots(), weight.get());
      }
    }
    int shards = topology.shards().size();
    weights.scale(Kind.BYTES, MIN_BYTES * shards);
    weights.scale(Kind.COMMANDS, MIN_COMMANDS_PER_MINUTE * shards);
    return Optional.of(weights);
  }

  /** Distributes each band's weight evenly over its slots. */
  private void add(SlotSet own, CopyWeight weight) {
    int from = 0;
    for (SlotBand band : weight.bands()) {
      int last = Math.min(band.last(), SlotRange.SLOTS - 1);
      int count = 0;
      for (int slot = from; slot <= last; slot++) {
        count += own.contains(slot) ? 1 : 0;
      }
      for (int slot = from; slot <= last && count > 0; slot++) {
        if (own.contains(slot)) {
          ofSlot[Kind.BYTES.ordinal()][slot] = (double) band.bytes() / count;
          ofSlot[Kind.COMMANDS.ordinal()][slot] = (double) band.commandsPerMinute() / count;
        }
      }
      from = Math.max(from, last + 1);
    }
  }

  private void scale(Kind kind, long minimum) {
    double[] weights = ofSlot[kind.ordinal()];
    double sum = Arrays.stream(weights).sum();
    sums[kind.ordinal()] = sum >= minimum ? sum : 0;
    for (int slot = 0; slot < weights.length; slot++) {
      weights[slot] = sum >= minimum ? weights[slot] * SlotRange.SLOTS / sum : 0;
    }
  }

  /** Whether this kind of weight is large enough to be balanced. */
  boolean counts(Kind kind) {
    return sums[kind.ordinal()] > 0;
  }

  /** Whether only the number of slots matters. */
  boolean areEqual() {
    return !counts(Kind.BYTES) && !counts(Kind.COMMANDS);
  }

  double[] of(SlotSet slots) {
    double[] sum = new double[KINDS];
    slots.forEach(slot -> {
      for (int kind = 0; kind < KINDS; kind++) {
        sum[kind] += ofSlot[kind][slot];
      }
    });
    return sum;
  }

  /** Returns the estimated data size of these slots; 0 if data size is not being balanced. */
  long bytes(SlotSet slots) {
    int bytes = Kind.BYTES.ordinal();
    return (long) (of(slots)[bytes] * sums[bytes] / SlotRange.SLOTS);
  }

  /** A group of slots of equal weight. */
  static final class Piece {
    final double[] each;
    private SlotSet slots;
    private int size;

    private Piece(double[] each, SlotSet slots) {
      this.each = each;
      this.slots = slots;
      this.size = slots.size();
    }

    int size() {
      return size;
    }

    /** Removes the highest slots and returns them as a new piece. */
    Piece split(int count) {
      return new Piece(each, take(count));
    }

    /** Removes and returns the highest slots. */
    SlotSet take(int count) {
      SlotSet taken = slots.last(count);
      slots = slots.without(taken);
      size -= count;
      return taken;
    }
  }

  /** Splits the slots into runs of equal weight, in ascending order. */
  List<Piece> pieces(SlotSet slots) {
    List<Piece> pieces = new ArrayList<>();
    int[] piece = {-1, -1};
    slots.forEach(slot -> {
      if (piece[0] >= 0 && !haveEqualWeights(piece[0], slot)) {
        pieces.add(piece(slots, piece[0], piece[1]));
        piece[0] = -1;
      }
      piece[0] = piece[0] < 0 ? slot : piece[0];
      piece[1] = slot;
    });
    if (piece[0] >= 0) {
      pieces.add(piece(slots, piece[0], piece[1]));
    }
    return pieces;
  }

  private boolean haveEqualWeights(int one, int other) {
    for (double[] weights : ofSlot) {
      if (weights[one] != weights[other]) {
        return false;
      }
    }
    return true;
  }

  private Piece piece(SlotSet slots, int first, int last) {
    double[] each = new double[KINDS];
    for (int kind = 0; kind < KINDS; kind++) {
      each[kind] = ofSlot[kind][first];
    }
    return new Piece(each, slots.between(first, last));
  }
}
