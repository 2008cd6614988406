package io.vedette.control.message;

/** The replication role that a shard copy currently believes it has. */
public enum CopyRole {
  /** It has not been told yet, or was a master before its restart: it serves nobody. */
  NONE,
  MASTER,
  REPLICA
}
