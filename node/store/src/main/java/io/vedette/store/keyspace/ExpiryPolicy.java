package io.vedette.store.keyspace;

/** Specifies how a shard copy treats expired keys. */
public enum ExpiryPolicy {
  /** It is deleted when met, and the {@link ExpiryListener} hears of it: a master. */
  DELETE,
  /** It is hidden but stays until the master's deletion arrives: a replica that serves clients. */
  HIDE,
  /** It counts as alive: a replica that applies its master's stream. */
  KEEP,
  /**
   * It counts as alive for now: a master that is still to hear of what another server did to it.
   */
  SPARE;

  /** Whether keys may be deleted here for other reasons than a command, and replicas be told. */
  public boolean mayDelete() {
    return this == DELETE || this == SPARE;
  }
}
