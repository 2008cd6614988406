package io.vedette.protocol.status;

import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.SlotMove.Phase;
import io.vedette.runtime.json.Document;
import java.util.Locale;

/**
 * A slot migration and its progress, as last reported by the masters.
 *
 * @param keys keys copied so far, or keys still to be deleted
 * @param expectedKeys total number of keys to copy, as far as known
 * @param trouble why the migration is stalled; empty if it is not
 */
public record MoveView(
    String slots, String from, String to, Phase phase, long keys, long expectedKeys, String trouble)
    implements Document {
  public MoveView(SlotMove move, long keys, long expectedKeys, String trouble) {
    this(
        move.slots().toString(), move.from(), move.to(), move.phase(), keys, expectedKeys, trouble);
  }

  /** Describes the migration for the operator. */
  public String text() {
    String text =
        "slots " + slots + " " + from + " -> " + to + ": " + phase.name().toLowerCase(Locale.ROOT);
    if (phase == Phase.COPYING && expectedKeys > 0) {
      text += String.format(Locale.ROOT, ", %,d of %,d keys", keys, expectedKeys);
    } else if (keys > 0) {
      text += String.format(Locale.ROOT, ", %,d keys", keys);
    }
    return trouble.isEmpty() ? text : text + " (" + trouble + ")";
  }
}
