package io.vedette.store.type.hash;

import io.vedette.store.command.Execution;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the hash of a command and hides its expired fields. A large hash may contain many that are
 * not deleted yet, so each lookup deals only with the fields that its command can see. Every
 * argument after the key counts as a field name, which is harmless for the other arguments.
 */
final class HashLookup {
  private static final int KEY = 1;

  private HashLookup() {}

  /** Returns a hash for reading the fields that the command names; null if the key is missing. */
  static HashValue namedFields(Execution x) {
    HashValue hash = x.findInBuffer(KEY, HashValue.KIND);
    ExpiringHash due = ifDue(x, hash);
    if (due == null) {
      return hash;
    }
    ExpiringHash view = ExpiringHash.of(new HashValue());
    for (int i = KEY + 1; i < x.argumentCount(); i++) {
      int at = x.offset(i);
      int length = x.length(i);
      byte[] value = due.liveValue(x.keyspace(), x.bytes(), at, length);
      if (value != null) {
        view.set(x.limits(), x.bytes(), at, length, value, 0, value.length);
        long atMs = due.expiresAtMs(x.bytes(), at, length);
        if (atMs != FieldTimes.NONE) {
          view.expireAt(x.bytes(), at, length, atMs);
        }
      }
    }
    return view;
  }

  /** Returns a hash for reading all fields; null if the key is missing. */
  static HashValue allFields(Execution x) {
    return liveFields(x, x.findInBuffer(KEY, HashValue.KIND));
  }

  /**
   * Like {@link #allFields}, but a master first deletes all expired fields. Otherwise even a small
   * sample would have to iterate over all of them.
   */
  static HashValue forSampling(Execution x) {
    HashValue hash = x.findInBuffer(KEY, HashValue.KIND);
    long before = Long.MAX_VALUE;
    while (ifDue(x, hash) != null && hash.elements() < before) {
      before = hash.elements();
      Object entry = x.db().peek(x.bytes(), x.offset(KEY), x.length(KEY));
      hash = entry == null ? null : HashValue.KIND.of(entry);
    }
    return liveFields(x, hash);
  }

  private static HashValue liveFields(Execution x, HashValue hash) {
    ExpiringHash due = ifDue(x, hash);
    return due == null ? hash : due.liveCopy(x.keyspace().nowMs());
  }

  /**
   * Returns the number of live fields. If very many expired fields await deletion, the result
   * includes some of them, as in Redis.
   */
  static long length(Execution x) {
    HashValue hash = x.findInBuffer(KEY, HashValue.KIND);
    ExpiringHash due = ifDue(x, hash);
    long expired = due == null ? 0 : due.expiredCount(x.keyspace().nowMs());
    return hash == null ? 0 : hash.elements() - expired;
  }

  /** Returns a hash for changing the fields that the command names; null if the key is missing. */
  static HashValue forWrite(Execution x) {
    HashValue hash = x.findForWriteInBuffer(KEY, HashValue.KIND);
    ExpiringHash due = ifDue(x, hash);
    if (due == null) {
      return hash;
    }
    List<byte[]> expired = new ArrayList<>();
    for (int i = KEY + 1; i < x.argumentCount(); i++) {
      if (due.isExpired(x.bytes(), x.offset(i), x.length(i), x.keyspace().nowMs())) {
        due.remove(x.bytes(), x.offset(i), x.length(i));
        expired.add(x.copy(i));
      }
    }
    if (expired.isEmpty()) {
      return hash;
    }
    x.db().putBackExpired(x.copy(KEY), due, expired);
    return x.findForWrite(KEY, HashValue.KIND);
  }

  /** Like {@link #forWrite}, but returns a new hash, not stored yet, if the key is missing. */
  static HashValue forWriteOrNew(Execution x) {
    HashValue hash = forWrite(x);
    return hash != null ? hash : x.editedInBuffers(new HashValue());
  }

  /** Returns the hash if it may contain expired fields; otherwise null. */
  static ExpiringHash ifDue(Execution x, HashValue hash) {
    return hash instanceof ExpiringHash expiring
            && expiring.earliestExpiryMs() <= x.keyspace().nowMs()
            && x.keyspace().expires()
        ? expiring
        : null;
  }
}
