package io.vedette.protocol.topology;

import java.util.Objects;

/**
 * A planned or running migration of slots from one shard to another. At every moment, a key belongs
 * to the shard to which the topology assigns its slot. The other shard's keys in these slots are
 * hidden.
 *
 * <pre>
 * PLANNED --neither shard has another migration running--> COPYING
 * COPYING --target has all keys, owner changes--> CLEANING --source keys deleted--> (done)
 * COPYING --aborted--> DROPPING --copied keys deleted--> (done)
 * </pre>
 *
 * @param since the topology version in which the migration was planned; its permanent identifier
 * @param from the name of the source shard
 * @param to the name of the target shard
 */
public record SlotMove(TopologyVersion since, SlotSet slots, String from, String to, Phase phase) {
  /** The phase of a migration. */
  public enum Phase {
    PLANNED,
    /** The target master copies the keys from the source master. */
    COPYING,
    /** Ownership has been transferred, and the source deletes its keys. */
    CLEANING,
    /** The migration was aborted, and the target deletes the copied keys. */
    DROPPING
  }

  public SlotMove {
    Objects.requireNonNull(since, "since");
    Objects.requireNonNull(slots, "slots");
    Objects.requireNonNull(phase, "phase");
    if (from.equals(to)) {
      throw new IllegalArgumentException(
          "slots " + slots + " cannot move from " + from + " to itself");
    }
  }

  public SlotMove in(Phase updated) {
    return new SlotMove(since, slots, from, to, updated);
  }

  public boolean involvesShard(String shard) {
    return from.equals(shard) || to.equals(shard);
  }

  /** Whether the shard may hold keys of these slots without owning the slots. */
  public boolean isHiddenAt(String shard) {
    return switch (phase) {
      case PLANNED -> false;
      case COPYING, DROPPING -> to.equals(shard);
      case CLEANING -> from.equals(shard);
    };
  }
}
