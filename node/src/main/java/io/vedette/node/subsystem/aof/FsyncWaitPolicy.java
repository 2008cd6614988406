package io.vedette.node.subsystem.aof;

/**
 * Decides whether the shard's thread blocks on an fsync under {@code appendfsync always}, for at
 * most {@link #MAX_NS}.
 *
 * <p>While most clients wait for an fsync, waking up for each new command takes more CPU time from
 * the disk thread and the clients than it gains. The thread therefore blocks if the disk is fast
 * and the replies that wait for it number at least half of the messages handled since the last
 * fsync. On a slow disk it blocks only occasionally, to detect that the disk has become fast. Does
 * no I/O.
 */
final class FsyncWaitPolicy {
  /** The maximum time that an fsync may delay a read-only client. */
  static final long MAX_NS = 400_000;

  private final RetryThrottle attempts = new RetryThrottle();
  private int handled;
  private boolean ended;

  /** Counts a message that the shard has handled. */
  void handled() {
    handled++;
  }

  /**
   * Decides whether to block on the fsync that is about to begin.
   *
   * @param waiting the number of replies that wait for it
   */
  boolean decideToWait(int waiting) {
    boolean worthwhile = waiting > 0 && 2 * waiting >= handled && attempts.tryAttempt();
    handled = 0;
    ended = false;
    return worthwhile;
  }

  /** Records whether the fsync finished before the wait timed out. */
  void ended(boolean inTime) {
    ended = inTime;
    attempts.ended(!inTime);
  }

  /** Whether the last fsync finished while the thread was blocked on it. */
  boolean isEnded() {
    return ended;
  }
}
