package io.vedette.store.keyspace;

import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.ObjectEntry;
import io.vedette.store.keyspace.table.PackedEntry;
import io.vedette.store.keyspace.table.Segment;
import io.vedette.store.keyspace.value.PartlyExpiring;
import io.vedette.store.type.packed.ExpiringListpack;
import io.vedette.store.type.packed.PackedList;
import java.util.List;

/**
 * Deletes the {@linkplain PartlyExpiring expired fields of a hash} in small batches. A hash that a
 * lookup returns has a live field, but may still contain expired ones.
 */
final class FieldExpiryPolicy {
  /** The maximum number of fields that one access or one step of active expiry deletes. */
  private static final int BATCH_FIELDS = 128;

  private FieldExpiryPolicy() {}

  /** Whether an {@linkplain Entry#earliestFieldExpiryMs earliest field expiry} has passed. */
  static boolean isDue(long earliestMs, long nowMs) {
    return earliestMs >= 0 && earliestMs <= nowMs;
  }

  /** Whether the entry has a field that has expired by this time. */
  static boolean hasExpired(Object entry, long nowMs) {
    return isDue(Entry.earliestFieldExpiryMs(entry), nowMs)
        && (entry instanceof byte[] || largeValue(entry).hasExpiredAt(nowMs));
  }

  private static PartlyExpiring largeValue(Object entry) {
    return (PartlyExpiring) ((ObjectEntry) entry).value();
  }

  private static boolean hasLiveField(Object entry, long nowMs) {
    return entry instanceof byte[] packed
        ? ExpiringListpack.hasLiveFieldAt(packed, PackedEntry.valueOffset(packed), nowMs)
        : largeValue(entry).hasLiveFieldAt(nowMs);
  }

  /**
   * Expires fields lazily when an entry is accessed. A master deletes one batch of them.
   *
   * @return whether no field is left for the caller to see
   */
  static boolean expireIfNeeded(Keyspace keyspace, Database database, Segment segment, int slot) {
    if (!isDue(segment.earliestFieldExpiryMs(slot), keyspace.nowMs()) || !keyspace.expires()) {
      return false;
    }
    Object entry = segment.entry(slot);
    boolean isGone = !hasLiveField(entry, keyspace.nowMs());
    if (deletes(keyspace, entry)) {
      removeSome(keyspace, database, segment, slot);
    }
    return isGone;
  }

  static boolean deletes(Keyspace keyspace, Object entry) {
    return keyspace.expiryPolicy() == ExpiryPolicy.DELETE && !keyspace.isPinned(entry);
  }

  /**
   * Deletes and reports a batch of expired fields, or the key if no field is live. The slot must
   * hold a hash with expiring fields.
   *
   * @return the number of deleted fields; 1 if the key was deleted
   */
  static int removeSome(Keyspace keyspace, Database database, Segment segment, int slot) {
    database.table().beforeChange(segment, slot);
    Object entry = segment.entry(slot);
    byte[] key = Entry.copyKey(entry);
    long nowMs = keyspace.nowMs();
    boolean isGone = !hasLiveField(entry, nowMs);
    List<byte[]> fields;
    boolean isEmpty;
    if (entry instanceof byte[] packed) {
      int base = PackedEntry.valueOffset(packed);
      fields = ExpiringListpack.expiredFields(packed, base, nowMs, BATCH_FIELDS);
      isEmpty =
          fields.size() * ExpiringListpack.ELEMENTS_PER_FIELD == PackedList.count(packed, base);
    } else {
      fields = largeValue(entry).removeExpired(nowMs, BATCH_FIELDS);
      isEmpty = largeValue(entry).isVoid();
    }
    if (isGone) {
      database.drop(segment, slot);
      keyspace
          .listeners()
          .onFieldsExpired(database.index(), key, isEmpty ? fields : List.of(), true);
      return 1;
    }
    if (fields.isEmpty()) {
      return 0;
    }
    if (entry instanceof byte[] packed) {
      database.table().replace(segment, slot, withoutFirstFields(packed, fields.size()));
      database.touch(key, 0, key.length, false);
    } else {
      database.putBack(key, 0, key.length, largeValue(entry));
    }
    keyspace.listeners().onFieldsExpired(database.index(), key, fields, false);
    return fields.size();
  }

  /** Returns a new entry, which is a plain hash if none of the remaining fields expires. */
  private static byte[] withoutFirstFields(byte[] entry, int fields) {
    int base = PackedEntry.valueOffset(entry);
    byte[] rest = ExpiringListpack.deleteFirst(entry, base, fields);
    if (ExpiringListpack.earliestMs(rest, base) == Long.MAX_VALUE) {
      rest = ExpiringListpack.toPairs(rest, base);
      PackedEntry.setForm(rest, PackedEntry.form(rest).withoutExpiringFields());
    }
    return rest;
  }
}
