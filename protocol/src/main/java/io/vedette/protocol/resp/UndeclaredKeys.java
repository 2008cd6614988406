package io.vedette.protocol.resp;

/**
 * Whether a cross-shard transaction has used keys that its commands do not name. A result carries
 * the ordinal.
 */
public enum UndeclaredKeys {
  NONE,
  ON_OTHER_SHARDS,

  /**
   * Undeclared keys were used only on the coordinator's shard, or may be among the keys that
   * another client's commands name.
   */
  POSSIBLE
}
