package io.vedette.control.message;

/** The state of a shard copy's disk. */
public enum DiskHealth {
  OK,
  /** An operation was slow or failed recently, so the copy is a poor choice for a handover. */
  SLOW,
  /** The last operation failed, or one has not ended in 10 s. */
  FAILED,
  /** An operation has not ended in 2 s. */
  STALLED;

  /** An operation that takes this long marks the disk as slow. */
  public static final long SLOW_MS = 500;

  /** An operation that takes this long marks the disk as stalled. Writers are held from then on. */
  public static final long STALLED_MS = 2_000;

  /**
   * An operation that takes this long counts like an error. A blocked thread gets the same time.
   */
  public static final long FAILED_MS = 10_000;

  /** Whether operations complete at present. */
  public boolean isWorking() {
    return this == OK || this == SLOW;
  }
}
