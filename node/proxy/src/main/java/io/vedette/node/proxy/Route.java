package io.vedette.node.proxy;

/** Specifies where the proxy sends a command, or that it answers the command itself. */
enum Route {
  /** The shard of its keys. */
  ONE_SHARD,

  /** Any shard: the command has no keys, and all shards give the same reply. */
  ANY_SHARD,

  /** The shard of its keys, provided that its BY and GET patterns stay on that shard. */
  SORT,

  /** Split by key, so that each shard gets its own keys: MGET, DEL and similar commands. */
  MANY_KEYS,

  /** Every shard. */
  ALL_SHARDS,

  /** One shard after the other, by the cursor. */
  SCAN,

  /** The shard of the channel's slot. */
  PUBLISH,

  /** The proxy, which subscribes at the shards for all of its clients together. */
  SUBSCRIBE,

  /** The shards that the client wrote to. */
  WAIT,

  /** The shard of its keys, where it may block. Pops may block on several shards. */
  BLOCKING,

  /** MULTI, EXEC, DISCARD, WATCH and UNWATCH. */
  TRANSACTION,

  /** The proxy itself. */
  LOCAL,

  /** The proxy itself, also between MULTI and EXEC. */
  ALWAYS_LOCAL,

  /** Refused: it is meaningless on a proxy, or would block the shared connection. */
  IMPOSSIBLE;

  /** Whether the command is routed by its keys, and must therefore have some. */
  boolean goesByKeys() {
    return this == ONE_SHARD || this == SORT || this == MANY_KEYS || this == BLOCKING;
  }
}
