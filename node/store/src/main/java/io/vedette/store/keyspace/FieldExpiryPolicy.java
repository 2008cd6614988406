package io.vedette.store.keyspace;

import java.util.List;

/**
 * Deletes or hides the {@linkplain PartlyExpiring expired fields of a hash}, according to the
 * keyspace's {@link ExpiryPolicy}.
 */
final class FieldExpiryPolicy {
  private FieldExpiryPolicy() {}

  /** Returns the entry's value if it has expired fields, otherwise null. */
  private static PartlyExpiring due(Object entry, long nowMs) {
    PartlyExpiring value = of(entry);
    return value != null && value.earliestExpiryMs() <= nowMs ? value : null;
  }

  /** Returns the entry's value if it has fields with an expiry, otherwise null. */
  static PartlyExpiring of(Object entry) {
    return entry instanceof ObjectEntry object && object.value() instanceof PartlyExpiring value
        ? value
        : null;
  }

  /**
   * Expires fields lazily when an entry is accessed. A master deletes the expired fields.
   *
   * @return whether no field is left for the caller to see
   */
  static boolean isGone(Keyspace keyspace, Database database, Segment segment, int slot) {
    Object entry = segment.slots[slot];
    PartlyExpiring value = keyspace.expires() ? due(entry, keyspace.nowMs()) : null;
    if (value == null) {
      return false;
    }
    return deletes(keyspace, entry)
        ? remove(keyspace, database, segment, slot, Integer.MAX_VALUE) && value.isVoid()
        : value.livingAt(keyspace.nowMs()).isVoid();
  }

  private static boolean deletes(Keyspace keyspace, Object entry) {
    return keyspace.expiryPolicy() == ExpiryPolicy.DELETE && !keyspace.isPinned(entry);
  }

  /** An entry as who reads it may see it: without what is due but not for this copy to delete. */
  static Object visible(Keyspace keyspace, Object entry) {
    PartlyExpiring value = keyspace.expires() ? due(entry, keyspace.nowMs()) : null;
    if (value == null) {
      return entry;
    }
    ObjectEntry whole = (ObjectEntry) entry;
    Value living = value.livingAt(keyspace.nowMs());
    return new ObjectEntry(whole.key, living, whole.expiresAtMs, whole.accessClock);
  }

  /**
   * A client of a replica writes to an entry: what is due goes first, or it would count as there.
   * The master, which will say the same, need not be told.
   */
  static void prepareWrite(Keyspace keyspace, EntryTable table, Object entry) {
    PartlyExpiring value = keyspace.expires() ? due(entry, keyspace.nowMs()) : null;
    if (value != null) {
      value.removeExpired(keyspace.nowMs(), Integer.MAX_VALUE);
      table.reaccount((ObjectEntry) entry);
    }
  }

  /**
   * Deletes and reports up to {@code maximum} expired fields of an entry. Deleting the last field
   * also deletes the key.
   *
   * @return whether any were deleted
   */
  static boolean remove(
      Keyspace keyspace, Database database, Segment segment, int slot, int maximum) {
    Object entry = segment.slots[slot];
    PartlyExpiring value = due(entry, keyspace.nowMs());
    if (value == null) {
      return false;
    }
    database.table().beforeChange(segment, slot);
    List<byte[]> parts = value.removeExpired(keyspace.nowMs(), maximum);
    if (parts.isEmpty()) {
      return false;
    }
    byte[] key = Entry.copyKey(entry);
    boolean all = value.isVoid();
    if (all) {
      database.drop(segment, slot);
    } else {
      database.putBack(key, 0, key.length, value);
    }
    keyspace.onFieldsExpired(database.index(), key, parts, all);
    return true;
  }
}
