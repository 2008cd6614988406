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
  /** How far it is. */
  public enum Phase {
    PLANNED,
    /** The master of {@link SlotMove#to} copies the keys from the master of the other. */
    COPYING,
    /** The slots have changed hands; the former owner deletes its keys. */
    CLEANING,
    /** It will not take place; what was copied is deleted. */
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

  public SlotMove in(Phase now) {
    return new SlotMove(since, slots, from, to, now);
  }

  public boolean concerns(String shard) {
    return from.equals(shard) || to.equals(shard);
  }

  /** Whether this shard may have keys of the slots that are not its own. */
  public boolean isHiddenAt(String shard) {
    return switch (phase) {
      case PLANNED -> false;
      case COPYING, DROPPING -> to.equals(shard);
      case CLEANING -> from.equals(shard);
    };
  }
}
