package io.vedette.store.keyspace;

import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.Segment;

/**
 * Decides when the keys of one database expire, and deletes and reports them as far as the expiry
 * policy allows.
 */
final class KeyExpiry {
  private final Keyspace keyspace;
  private final Database database;

  KeyExpiry(Keyspace keyspace, Database database) {
    this.keyspace = keyspace;
    this.database = database;
  }

  boolean isPast(long expiresAtMs) {
    return expiresAtMs >= 0 && expiresAtMs <= keyspace.nowMs() && keyspace.expires();
  }

  boolean hasExpiredData(Object entry) {
    return entry != null
        && (database.isExpired(entry) || FieldExpiryPolicy.hasExpired(entry, keyspace.nowMs()));
  }

  /** Resolves {@link Database#KEEP_EXPIRY} for a write to this slot, which is -1 for a new key. */
  long absolute(long expiresAtMs, Segment segment, int slot) {
    if (expiresAtMs != Database.KEEP_EXPIRY) {
      return expiresAtMs;
    }
    return slot < 0 || isPast(segment.expiresAtMs(slot))
        ? Entry.NO_EXPIRY
        : segment.expiresAtMs(slot);
  }

  boolean expireIfNeeded(Segment segment, int slot) {
    if (segment.expiring == 0 || !isPast(segment.expiresAtMs(slot))) {
      return segment.partlyExpiring > 0
          && FieldExpiryPolicy.expireIfNeeded(keyspace, database, segment, slot);
    }
    if (mayExpire(segment.entry(slot))) {
      expire(segment, slot);
    }
    return true;
  }

  /**
   * Removes a key if it has exactly this expiry, regardless of the policy, and reports it as
   * expired.
   */
  void expireIf(byte[] key, long expiresAtMs) {
    long hash = database.table().hash(key, 0, key.length);
    Segment segment = database.table().segmentOf(hash);
    int slot = segment.find(hash, key, 0, key.length);
    if (slot >= 0 && segment.expiresAtMs(slot) == expiresAtMs) {
      expire(segment, slot);
    }
  }

  /** Reports the expiry of an entry that is about to be overwritten; returns its slot, or -1. */
  int expireIfDue(Segment segment, int slot) {
    if (slot >= 0
        && segment.expiring > 0
        && isPast(segment.expiresAtMs(slot))
        && mayExpire(segment.entry(slot))) {
      expire(segment, slot);
      return -1;
    }
    return slot;
  }

  private boolean mayExpire(Object entry) {
    return keyspace.expiryPolicy() == ExpiryPolicy.DELETE && !keyspace.isPinned(entry);
  }

  /** Removes an expired entry and reports it. */
  void expire(Segment segment, int slot) {
    keyspace.listeners().onKeyExpired(database.index(), database.drop(segment, slot));
  }
}
