package io.vedette.node.subsystem.aof;

/** {@code appendfsync}: when what was written to the append-only file is forced to the disk. */
public enum FsyncPolicy {
  /** Before any write is acknowledged. */
  ALWAYS,
  /** About once a second. */
  EVERYSEC,
  /** Fsync only when the operating system chooses to, or when a client waits for it. */
  NO
}
