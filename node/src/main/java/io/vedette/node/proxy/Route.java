package io.vedette.node.proxy;

/** Specifies where the proxy sends a command, or that it answers the command itself. */
enum Route {
  /** The shard of its keys. */
  ONE_SHARD,

  /** Whichever shard: it has no keys, and all would answer alike. */
  ANY_SHARD,

  /** The shard of its keys, if what it reads besides is surely there as well. */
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

  /** The shard of its keys, where it may wait for them; pops may do so at several. */
  BLOCKING,

  /** MULTI and its companions. */
  TRANSACTION,

  /** The proxy itself. */
  LOCAL,

  /** The proxy itself, also between MULTI and EXEC. */
  ALWAYS_LOCAL,

  /** Nobody: it makes no sense, or would block the connection that all clients share. */
  IMPOSSIBLE;

  /** Whether the keys say where it goes, so that there must be some. */
  boolean goesByKeys() {
    return this == ONE_SHARD || this == SORT || this == MANY_KEYS || this == BLOCKING;
  }
}
