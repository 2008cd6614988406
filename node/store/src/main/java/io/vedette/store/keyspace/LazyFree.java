package io.vedette.store.keyspace;

/**
 * The lazy-free settings, which select the deletions that are replicated as {@code UNLINK} instead
 * of {@code DEL}. The cost is the same here, but the replica or the reader of the file may be a
 * Redis server.
 */
public final class LazyFree {
  /** Those whose time has come. */
  public boolean expired;

  /** Those that a command deletes though it is not asked to. */
  public boolean byServer;
}
