package io.vedette.store.keyspace;

/** Specifies how a shard copy treats expired keys. */
public enum ExpiryPolicy {
  /** Deletes expired keys and notifies the {@code ExpiryListener}. Used by a master. */
  DELETE,
  /** Hides expired keys until the master deletes them. Used for the clients of a replica. */
  HIDE,
  /** Treats expired keys as live. Used while a replica applies its master's stream. */
  KEEP,
  /**
   * Treats expired keys as live on a master while {@link Keyspace#suspendExpiryUntil} is in effect,
   * because changes from another server are still to arrive.
   */
  SPARE;

  /** Whether this copy may delete keys on its own and replicate the deletions. */
  public boolean mayDelete() {
    return this == DELETE || this == SPARE;
  }
}
