package io.vedette.node.subsystem.aof;

/** The values of {@code appendfsync}, which decides when the append-only file is fsynced. */
public enum FsyncPolicy {
  /** Fsync before any write is acknowledged. */
  ALWAYS,
  /** Fsync about once a second. */
  EVERYSEC,
  /** Fsync only when the operating system chooses to, or when a client waits for it. */
  NO
}
