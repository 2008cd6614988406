package io.vedette.store.transaction;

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
}
