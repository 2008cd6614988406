package io.vedette.node.subsystem.aof;

import io.vedette.runtime.state.ProtocolState;

/**
 * Implements a master's group commit for {@code appendfsync always}: briefly delays the next block
 * for the clients of the previous one.
 *
 * <p>Those clients write again as soon as they have their replies, but that is after the disk has
 * become free. Without the delay, the clients would split into groups that alternate on the disks.
 * The window closes when all known writers are in the group, when no more arrive, or after the time
 * of two fsyncs. Most blocks skip it if the writes are independent of earlier replies. Does no I/O;
 * times are monotonic nanoseconds.
 */
final class GroupCommitWindow {
  /** The window closes this long after the latest write. */
  static final long GAP_NS = 300_000;

  /** The longest time that a block waits after the disk has become free. */
  private static final long MAX_NS = 1_500_000;

  private enum State implements ProtocolState<State> {
    CLOSED,
    OPEN,
    /** The disk is writing a block that has waited. */
    SYNCING;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (this) {
        case CLOSED -> next == OPEN;
        case OPEN -> next == SYNCING;
        case SYNCING -> next == CLOSED;
      };
    }
  }

  private final RetryThrottle attempts = new RetryThrottle();
  private State state = State.CLOSED;
  private long held;
  private long released;

  /** The number of released replies that no write has followed yet. */
  private long expected;

  private long heldAtOpen;
  private long heldAtBlock;
  private long openedNs;
  private long blockNs;

  /** When the released clients are given up; not before the first of them has returned. */
  private long quietNs;

  /** The limit of a wait. It follows the duration of an fsync, which is what the wait can save. */
  private long limitNs;

  /** Records the total numbers of writes whose replies have been held, and released. */
  void onReplies(long totalHeld, long totalReleased, long nowNs) {
    if (totalHeld != held || totalReleased != released) {
      boolean isReturning = totalHeld != held && totalReleased >= heldAtBlock;
      quietNs = isReturning ? nowNs + GAP_NS : Long.MAX_VALUE;
      expected = Math.max(0, expected + (totalReleased - released) - (totalHeld - held));
      held = totalHeld;
      released = totalReleased;
    }
  }

  boolean isOpen() {
    return state == State.OPEN;
  }

  /** Whether known writers are missing from the group. */
  boolean lacksWriters() {
    return expected > 0 || awaitsConfirmation();
  }

  private boolean awaitsConfirmation() {
    return released < heldAtBlock;
  }

  /** Opens the window if that is worthwhile. Call it when the disk is free and has work. */
  void openIfUseful(long nowNs) {
    if (state == State.CLOSED && lacksWriters() && attempts.tryAttempt()) {
      transitionTo(State.OPEN);
      heldAtOpen = held;
      openedNs = nowNs;
      quietNs = awaitsConfirmation() ? Long.MAX_VALUE : Math.max(quietNs, nowNs + GAP_NS);
    }
  }

  /** Returns how long the block must wait if nothing else happens; 0 if not at all. */
  long delayNs(long nowNs) {
    return isOpen() && lacksWriters()
        ? Math.max(0, Math.min(quietNs, openedNs + limitNs) - nowNs)
        : 0;
  }

  /** Starts the next group, because the disk has taken a block. */
  void onBlockTaken(long nowNs) {
    if (isOpen()) {
      transitionTo(State.SYNCING);
    }
    blockNs = nowNs;
    heldAtBlock = held;
    expected = 0;
  }

  /**
   * Judges the last wait. Independent writes arrive at the same rate during the wait and during the
   * fsync, and waiting only delays them.
   */
  void onDiskFree(long nowNs) {
    long fsyncNs = nowNs - blockNs;
    limitNs = Math.min(2 * fsyncNs, MAX_NS);
    if (state == State.SYNCING) {
      transitionTo(State.CLOSED);
      long gathered = heldAtBlock - heldAtOpen;
      long late = held - heldAtBlock;
      attempts.ended(gathered == 0 || gathered * fsyncNs < 2 * late * (blockNs - openedNs));
    }
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
