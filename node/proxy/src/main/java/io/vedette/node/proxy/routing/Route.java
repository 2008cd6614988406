package io.vedette.node.proxy.routing;

/** Specifies where the proxy sends a command, or that it answers the command itself. */
enum Route {
  /** Sent to the shard that owns its keys. */
  ONE_SHARD,

  /** Any shard: the command has no keys, and all shards give the same reply. */
  ANY_SHARD,

  /**
   * Sent to the shard that owns its keys, provided that its BY and GET patterns stay on that shard.
   */
  SORT,

  /** Split by key, so that each shard gets its own keys: MGET, DEL and similar commands. */
  MANY_KEYS,

  /** Sent to every shard. */
  ALL_SHARDS,

  /** Sent to the shard that the cursor names, so that a scan visits the shards in turn. */
  SCAN,

  /** Sent to the shard that owns the channel's slot. */
  PUBLISH,

  /** Handled by the proxy, which subscribes on the shards on behalf of its clients. */
  SUBSCRIBE,

  /** Sent to the shards that the client has written to. */
  WAIT,

  /** Sent to the shard that owns its keys, where it may block. Pops may block on several shards. */
  BLOCKING,

  /** MULTI, EXEC, DISCARD, WATCH and UNWATCH. */
  TRANSACTION,

  /**
   * Concerns the snapshots of all shards. The proxy starts it once the client's earlier commands
   * are answered.
   */
  SNAPSHOT,

  /** Answered by the proxy. */
  LOCAL,

  /** Answered by the proxy at once, even between MULTI and EXEC. */
  ALWAYS_LOCAL,

  /** Refused: it is meaningless on a proxy, or would block the shared connection. */
  IMPOSSIBLE;

  /** Whether the command is routed by its keys, and must therefore have some. */
  boolean isRoutedByKeys() {
    return this == ONE_SHARD || this == SORT || this == MANY_KEYS || this == BLOCKING;
  }
}
