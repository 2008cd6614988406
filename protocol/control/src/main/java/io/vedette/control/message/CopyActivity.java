package io.vedette.control.message;

/**
 * What a shard copy is doing, so that the sentinels can tell a slow copy from an unreachable one.
 */
public enum CopyActivity {
  /** The copy is able to read from a master, but has received nothing for a second. */
  IDLE,

  /** The replica receives its master's data, or is in a full resync, or has paused its input. */
  REPLICATING,

  /** The copy's thread is in a long command or gets no CPU time. The rest of the report is old. */
  BUSY
}
