package io.vedette.cluster;

import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.SlotSet;
import java.nio.charset.StandardCharsets;

/** Finds hash tags that put a key into chosen slots, whatever the placement rules are. */
public final class SlotTags {
  /** A placement rule cannot contain a comma, so no rule matches a tag that starts with one. */
  private static final String UNMATCHED_PREFIX = ",";

  private static final int MAX_CANDIDATES = 100 * Slots.COUNT;

  private SlotTags() {}

  /**
   * Returns a tag, without braces, whose slot is one of these.
   *
   * @throws IllegalArgumentException if the set is empty
   */
  public static String within(SlotSet slots) {
    for (int i = 0; i < MAX_CANDIDATES; i++) {
      String tag = UNMATCHED_PREFIX + Integer.toString(i, Character.MAX_RADIX);
      if (slots.contains(KeyPlacement.DEFAULT.slotOf(tag.getBytes(StandardCharsets.US_ASCII)))) {
        return tag;
      }
    }
    throw new IllegalArgumentException("no key falls into the slots '" + slots + "'");
  }
}
