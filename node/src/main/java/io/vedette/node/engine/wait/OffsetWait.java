package io.vedette.node.engine.wait;

/**
 * A wait until the copies of a shard have reached an offset. It ends with a {@link WaitResult}.
 *
 * @param deadlineMs a monotonic time, or {@link #NO_DEADLINE}
 * @param isLazy whether the copies are asked for their progress only by {@link
 *     Waits#repeatRequests}
 */
public record OffsetWait(
    WaiterId waiter, long offset, OffsetCondition condition, long deadlineMs, boolean isLazy) {
  public static final long NO_DEADLINE = Long.MAX_VALUE;

  /** Creates a wait that is not lazy. A timeout of 0 means no deadline, as in WAIT. */
  public static OffsetWait withTimeout(
      WaiterId waiter, long offset, OffsetCondition condition, long timeoutMs, long nowMs) {
    long deadlineMs = timeoutMs == 0 ? NO_DEADLINE : nowMs + timeoutMs;
    return new OffsetWait(waiter, offset, condition, deadlineMs, false);
  }
}
