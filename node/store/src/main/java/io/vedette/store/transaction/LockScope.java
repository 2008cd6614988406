package io.vedette.store.transaction;

import java.util.Collections;
import java.util.Set;

/**
 * The keys that a lock covers or a command needs. A key name counts in every database, so {@code
 * MOVE} and {@code COPY ... DB} need no locks of their own.
 *
 * @param keys names with one char per byte; empty for the whole shard
 * @param isExclusive whether the keys may be written; readers share their keys
 */
public record LockScope(Set<String> keys, boolean isExclusive) {
  /** Every key of the shard. */
  public static LockScope wholeShard(boolean isExclusive) {
    return new LockScope(Set.of(), isExclusive);
  }

  public boolean isWholeShard() {
    return keys.isEmpty();
  }

  /** Whether the two cannot be held at the same time. */
  boolean conflicts(LockScope other) {
    if (!isExclusive && !other.isExclusive) {
      return false;
    }
    // Collections.disjoint iterates over its second argument.
    return isWholeShard()
        || other.isWholeShard()
        || !(keys.size() > other.keys.size()
            ? Collections.disjoint(keys, other.keys)
            : Collections.disjoint(other.keys, keys));
  }
}
