package io.vedette.store.keyspace;

import java.util.List;

/**
 * Deletes the {@linkplain PartlyExpiring expired fields of a hash} in small batches. A hash that a
 * lookup returns has a live field, but may still contain expired ones.
 */
final class FieldExpiryPolicy {
  /** The maximum number of fields that one access or one step of active expiry deletes. */
  private static final int BATCH_FIELDS = 128;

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
   * Expires fields lazily when an entry is accessed. A master deletes one batch of them.
   *
   * @return whether no field is left for the caller to see
   */
  static boolean isGone(Keyspace keyspace, Database database, Segment segment, int slot) {
    Object entry = segment.object(slot);
    PartlyExpiring value = keyspace.expires() ? due(entry, keyspace.nowMs()) : null;
    if (value == null) {
      return false;
    }
    return deletes(keyspace, entry)
        ? removeSome(keyspace, database, segment, slot)
        : !value.hasLiveFieldAt(keyspace.nowMs());
  }

  static boolean deletes(Keyspace keyspace, Object entry) {
    return keyspace.expiryPolicy() == ExpiryPolicy.DELETE && !keyspace.isPinned(entry);
  }

  /**
   * Deletes and reports a batch of an entry's expired fields, or its key if no field is live.
   *
   * @return whether the key was deleted
   */
  static boolean removeSome(Keyspace keyspace, Database database, Segment segment, int slot) {
    Object entry = segment.object(slot);
    PartlyExpiring value = due(entry, keyspace.nowMs());
    if (value == null) {
      return false;
    }
    database.table().beforeChange(segment, slot);
    boolean isGone = !value.hasLiveFieldAt(keyspace.nowMs());
    List<byte[]> fields = value.removeExpired(keyspace.nowMs(), BATCH_FIELDS);
    byte[] key = Entry.copyKey(entry);
    if (isGone) {
      database.drop(segment, slot);
      keyspace.onFieldsExpired(database.index(), key, value.isVoid() ? fields : List.of(), true);
    } else if (!fields.isEmpty()) {
      database.putBack(key, 0, key.length, value);
      keyspace.onFieldsExpired(database.index(), key, fields, false);
    }
    return isGone;
  }
}
