package io.vedette.control.message;

/** The replication role that a shard copy currently believes it has. */
public enum CopyRole {
  /** The copy has no role yet, or was a master before its restart. It serves no clients. */
  NONE,
  MASTER,
  REPLICA
}
