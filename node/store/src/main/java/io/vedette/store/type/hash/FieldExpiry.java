package io.vedette.store.type.hash;

import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.event.EventClass;
import io.vedette.store.keyspace.ExpiryPolicy;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies one command's changes to the expiry of hash fields. On a master, a time in the past
 * deletes the field immediately. The changes are always replicated as absolute times and deletions.
 */
final class FieldExpiry {
  private static final int KEY = 1;

  private final Execution x;
  private final long atMs;
  private final boolean isInPast;
  private final List<Integer> timed = new ArrayList<>();
  private final List<Integer> deleted = new ArrayList<>();
  private HashValue hash;

  /**
   * @param hash the existing or newly created hash
   * @param atMs the expiry time in Unix milliseconds
   */
  FieldExpiry(Execution x, HashValue hash, long atMs) {
    this.x = x;
    this.hash = hash;
    this.atMs = atMs;
    this.isInPast = atMs <= x.nowMs() && x.keyspace().expiryPolicy() == ExpiryPolicy.DELETE;
  }

  /** Whether the time is in the past, so that fields are deleted immediately. */
  boolean isInPast() {
    return isInPast;
  }

  /** Sets the expiry of an existing field. */
  void expire(int field) {
    if (isInPast) {
      hash.remove(x.bytes(), x.offset(field), x.length(field));
      deleted.add(field);
      return;
    }
    ExpiringHash expiring = ExpiringHash.of(hash);
    expiring.expireAt(x.bytes(), x.offset(field), x.length(field), atMs);
    hash = expiring;
    timed.add(field);
  }

  /** Returns the current hash, which may have replaced the original object. */
  HashValue hash() {
    return hash;
  }

  /** Stores the hash and reports the changes. Does nothing if no field was affected. */
  void settle() {
    if (timed.isEmpty() && deleted.isEmpty()) {
      return;
    }
    x.putBack(KEY, hash);
    emitEvents();
    Effects effects = x.effects();
    if (!deleted.isEmpty()) {
      effects.command(2 + deleted.size()).arg("HDEL").arg(x, KEY);
      deleted.forEach(field -> effects.arg(x, field));
    }
    if (!timed.isEmpty()) {
      effects.command(5 + timed.size()).arg("HPEXPIREAT").arg(x, KEY).arg(atMs);
      effects.arg("FIELDS").arg(timed.size());
      timed.forEach(field -> effects.arg(x, field));
    }
    x.markChanged(timed.size() + deleted.size());
  }

  /** Emits the keyspace notifications. Call it after the hash is stored. */
  void emitEvents() {
    if (!deleted.isEmpty()) {
      deleted.forEach(x::addSubkey);
      x.notify(EventClass.HASH, "hdel", KEY);
    }
    if (!timed.isEmpty()) {
      timed.forEach(x::addSubkey);
      x.notify(EventClass.HASH, "hexpire", KEY);
    }
    if (hash.isVoid()) {
      x.notify(EventClass.GENERIC, "del", KEY);
    }
  }
}
