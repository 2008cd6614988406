package io.vedette.node.proxy.script;

/**
 * The shards that a script call can need. A later constant takes precedence over an earlier one.
 */
public enum ScriptScope {
  /** The script is proven to use only its declared keys, and to publish nothing. */
  DECLARED_KEYS,

  /** The script is proven to use only its declared keys, but may publish on any channel. */
  DECLARED_KEYS_AND_CHANNELS,

  /** The script may use any key or channel. */
  UNPROVEN,

  /** The script's shard would probably refuse it, so a coordinator gets it. */
  CROSS_SHARD;

  public ScriptScope union(ScriptScope other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
