package io.vedette.sentinel.placement;

import io.vedette.control.message.CopyWeight;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.monitor.CopyFailureDetector;
import io.vedette.sentinel.monitor.HealthMonitor;
import java.util.Locale;
import java.util.Optional;

/**
 * Measures how unevenly data and commands are distributed across shards.
 *
 * @param isKnown whether every master has reported its statistics
 * @param data the shard with the most data
 * @param commands the shard that receives the most commands
 */
record ShardImbalance(boolean isKnown, Most data, Most commands) {
  /** The minimum excess over a shard's fair share that justifies rebalancing. */
  private static final long MIN_BYTES = 64L << 20;

  private static final long MIN_COMMANDS_PER_SECOND = 5_000;

  /** The multiple of its fair share above which a shard triggers automatic rebalancing. */
  private static final double BOUND = 1.3;

  /** A plan is approximate, and one that ends just below the bound is followed by a second. */
  private static final double FOLLOW_UP_BOUND = 1.2;

  /**
   * The shard with the highest value.
   *
   * @param part the fair share, which is the average over all shards
   */
  record Most(String shard, long has, double part) {
    private Most with(String other, long otherHas, int shards) {
      boolean isMore = otherHas > has;
      return new Most(
          isMore ? other : shard, isMore ? otherHas : has, part + (double) otherHas / shards);
    }

    double times() {
      return part == 0 ? 1 : has / part;
    }

    private boolean exceeds(double bound, long minimum) {
      return times() > bound && has - part >= minimum;
    }
  }

  static ShardImbalance of(Topology topology, HealthMonitor monitor) {
    Most data = new Most("", -1, 0);
    Most commands = data;
    boolean isKnown = !topology.isNone();
    int shards = topology.shards().size();
    for (Shard shard : topology.shards()) {
      Optional<CopyWeight> weight =
          monitor.copy(shard.name(), shard.master()).flatMap(CopyFailureDetector::weight);
      isKnown &= weight.isPresent();
      if (weight.isPresent()) {
        data = data.with(shard.name(), weight.get().dataBytes(), shards);
        commands = commands.with(shard.name(), weight.get().commandsPerSecond(), shards);
      }
    }
    return new ShardImbalance(isKnown, data, commands);
  }

  /** Whether the imbalance justifies automatic rebalancing. */
  boolean isTooLarge(boolean isFollowUp) {
    double bound = isFollowUp ? FOLLOW_UP_BOUND : BOUND;
    return isKnown
        && (data.exceeds(bound, MIN_BYTES) || commands.exceeds(bound, MIN_COMMANDS_PER_SECOND));
  }

  /** Returns a human-readable description. */
  String text() {
    return String.format(
        Locale.ROOT,
        "%s has the most data (%.2f times the average) and %s receives the most commands"
            + " (%.2f times the average)",
        data.shard,
        data.times(),
        commands.shard,
        commands.times());
  }
}
