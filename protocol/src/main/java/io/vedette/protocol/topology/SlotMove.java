package io.vedette.protocol.topology;

import java.util.Objects;

/**
 * Slots that go from one shard to another, or shall. A key belongs to the shard that the topology
 * gives its slot to, at every moment; what else is where of these slots is hidden.
 *
 * <pre>
 * PLANNED --neither shard has another one under way--> COPYING
 * COPYING --the other shard has all: the slots change hands--> CLEANING --the keys are gone--> (over)
 * COPYING --given up--> DROPPING --the copied keys are gone--> (over)
 * </pre>
 *
 * @param since the version in which it was planned; names it for ever
 * @param from name of the shard that had them
 * @param to name of the shard that gets them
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
