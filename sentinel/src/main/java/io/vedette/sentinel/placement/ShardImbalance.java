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
  /** Nobody is disturbed for less than that beyond a shard's part. */
  private static final long MIN_BYTES = 64L << 20;

  private static final long MIN_COMMANDS_PER_SECOND = 5_000;

  /** How many times its part a shard may have before slots move unasked. */
  private static final double BOUND = 1.3;

  /**
   * The shard that has most.
   *
   * @param part what each would have if all had the same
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

    private boolean isTooMuch(long minimum) {
      return times() > BOUND && has - part >= minimum;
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

  /** Whether slots should move though nobody asked for it. */
  boolean isTooLarge() {
    return isKnown && (data.isTooMuch(MIN_BYTES) || commands.isTooMuch(MIN_COMMANDS_PER_SECOND));
  }

  /** For people. */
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
