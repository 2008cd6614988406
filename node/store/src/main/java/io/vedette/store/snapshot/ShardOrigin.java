package io.vedette.store.snapshot;

import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import java.util.Optional;

/**
 * Identifies the shard that wrote a snapshot file, as the writer's topology described it. It is
 * stored in an auxiliary RDB field, which Redis ignores.
 *
 * @param epoch the shard's epoch; a shard's slots change only together with it
 * @param handovers how often slots had changed owner in the database
 */
public record ShardOrigin(
    String database,
    String shard,
    long epoch,
    int handovers,
    SlotSet slots,
    KeyPlacement placement) {
  /** The name of the auxiliary field. */
  public static final String FIELD = "vedette-shard";

  /** Returns the field's value, with one component per line. */
  public String format() {
    return database
        + "\n"
        + shard
        + "\n"
        + epoch
        + "\n"
        + handovers
        + "\n"
        + slots
        + (placement.hasRules() ? "\n" + placement : "");
  }

  /** Parses the field's value; empty if it is malformed. Additional lines are ignored. */
  public static Optional<ShardOrigin> parse(String value) {
    String[] lines = value.split("\n", -1);
    try {
      return lines.length < 5
          ? Optional.empty()
          : Optional.of(
              new ShardOrigin(
                  lines[0],
                  lines[1],
                  Long.parseLong(lines[2]),
                  Integer.parseInt(lines[3]),
                  SlotSet.parse(lines[4]),
                  KeyPlacement.parse(lines.length > 5 ? lines[5] : "")));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
