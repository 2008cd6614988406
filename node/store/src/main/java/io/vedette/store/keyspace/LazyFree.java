package io.vedette.store.keyspace;

/**
 * The lazy-free settings, which select the deletions that are replicated as {@code UNLINK} instead
 * of {@code DEL}. The cost is the same here, but the replica or the reader of the file may be a
 * Redis server.
 */
public final class LazyFree {
  /** Applies to expired keys. */
  public boolean expired;

  /** Applies to keys that a command deletes as a side effect. */
  public boolean byServer;
}
