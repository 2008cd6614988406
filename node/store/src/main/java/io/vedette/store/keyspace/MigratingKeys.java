package io.vedette.store.keyspace;

import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.SlotSet;

/**
 * Identifies the keys of the slots that are migrating to or from this shard. These keys are
 * counted, and they are hidden while another shard owns them.
 */
public record MigratingKeys(SlotSet slots, Fate fate) {
  /** What becomes of them. */
  public enum Fate {
    /** They are this shard's, which gives them away. */
    LEAVING,
    /** They are another shard's, which says how they change and when they end. */
    ARRIVING,
    /** They are another shard's, and of no use here: they are being deleted. */
    LEFT,
    /** They are in another shard's slots, and are only counted. */
    MISPLACED
  }

  boolean has(byte[] key, int offset, int length) {
    return slots.contains(Slots.slotOf(key, offset, length));
  }

  boolean has(Object entry) {
    return has(Entry.keyBytes(entry), Entry.keyOffset(entry), Entry.keyLength(entry));
  }

  boolean areHidden() {
    return fate == Fate.ARRIVING || fate == Fate.LEFT;
  }
}
