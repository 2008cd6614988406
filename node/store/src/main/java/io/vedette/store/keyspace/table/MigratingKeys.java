package io.vedette.store.keyspace.table;

import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;

/**
 * Identifies the keys of the slots that are migrating to or from this shard. These keys are
 * counted, and they are hidden while another shard owns them.
 */
public record MigratingKeys(KeyPlacement placement, SlotSet slots, Fate fate) {
  /** The migration state of the keys. */
  public enum Fate {
    /** This shard owns the keys and is migrating them away. */
    LEAVING,
    /** The keys are being imported. The source shard still controls writes and expiry. */
    ARRIVING,
    /** Another shard owns the keys, and the local leftovers are being deleted. */
    LEFT,
    /** Like {@link #LEFT}, but no migration is running: the keys may be left over in old data. */
    STALE,
    /** The keys lie in another shard's slots without a migration. They are only counted. */
    MISPLACED
  }

  public boolean has(byte[] key, int offset, int length) {
    return slots.contains(placement.slotOf(key, offset, length));
  }

  public boolean has(Object entry) {
    return has(Entry.keyBytes(entry), Entry.keyOffset(entry), Entry.keyLength(entry));
  }

  public boolean hasSameKeys(MigratingKeys other) {
    return slots.equals(other.slots) && placement.equals(other.placement);
  }

  public boolean areHidden() {
    return fate == Fate.ARRIVING || fate == Fate.LEFT || fate == Fate.STALE;
  }
}
