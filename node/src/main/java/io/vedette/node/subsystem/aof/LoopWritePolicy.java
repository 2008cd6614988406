package io.vedette.node.subsystem.aof;

/**
 * Decides from recent durations whether the event loop may write a block itself. That saves two
 * thread switches, but reads wait for the write. Does no I/O; times are monotonic nanoseconds.
 * Thread-safe, because the copies of an event loop and their disk threads share one instance.
 */
final class LoopWritePolicy {
  /** Copying a larger block takes longer than passing it to the disk thread. */
  static final long MAX_BLOCK_BYTES = 64 * 1024;

  /**
   * Two consecutive writes of this duration show a slow disk. A single one may have lost its CPU.
   */
  static final long SLOW_NS = 1_000_000;

  /** A single write of this duration shows a slow disk. */
  static final long BLOCKED_NS = 20_000_000;

  /** The disk thread takes over for this multiple of a slow write's duration. */
  static final long BACKOFF_FACTOR = 50;

  private static final long MAX_BACKOFF_NS = 60_000_000_000L;

  /** Starts as true, so that the disk thread tries a new disk first. */
  private volatile boolean isBackingOff = true;

  private boolean wasSlow;
  private long backoffEndNs = Long.MIN_VALUE;

  boolean allows(long blockBytes) {
    return !isBackingOff && blockBytes <= MAX_BLOCK_BYTES;
  }

  /**
   * Records a write on either thread. Only a fast write ends a backoff, so the loop never probes a
   * slow disk.
   */
  synchronized void onWritten(long blockBytes, long startNs, long endNs) {
    if (blockBytes > MAX_BLOCK_BYTES) {
      return;
    }
    long tookNs = endNs - startNs;
    boolean isSlow = tookNs >= SLOW_NS;
    if (tookNs >= BLOCKED_NS || isSlow && wasSlow) {
      isBackingOff = true;
      backoffEndNs =
          Math.max(backoffEndNs, endNs + Math.min(BACKOFF_FACTOR * tookNs, MAX_BACKOFF_NS));
    } else if (!isSlow && endNs >= backoffEndNs) {
      isBackingOff = false;
    }
    wasSlow = isSlow;
  }
}
