package io.vedette.node.subsystem.memory;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.propagation.WriteStream.HoldReason;
import io.vedette.node.engine.runtime.SubsystemMessage;

/**
 * Holds a copy's writes while the process lacks memory that will soon be free: the old values that
 * a snapshot has yet to write, or a heap that is shrinking. Evicting keys or refusing writes would
 * not free that memory any sooner. Confined to the shard's thread.
 */
final class MemoryBackpressure {
  /** A smaller snapshot holds no writes, because its end would free too little. */
  static final long MIN_SNAPSHOT_BYTES = 1L << 20;

  /** The longest time for which a replica's snapshot may stop its master's writes. */
  static final long MAX_TRANSFER_HOLD_MS = 3_000;

  private static final long RECHECK_MS = 5;
  private static final long NEVER = Long.MIN_VALUE;

  private enum Recheck implements SubsystemMessage {
    INSTANCE
  }

  private final MemoryShare share;
  private final ShardCopyContext copy;
  private final WriteStream stream;
  private Runnable abortTransfer = () -> {};
  private long snapshotHoldSinceMs = NEVER;
  private long holdSinceMs = NEVER;
  private long heldMs;
  private boolean isRecheckScheduled;

  /**
   * @param recheck counts the memory again and calls {@link #update}
   */
  MemoryBackpressure(
      MemoryShare share, ShardCopyContext copy, WriteStream stream, Runnable recheck) {
    this.share = share;
    this.copy = copy;
    this.stream = stream;
    copy.messages()
        .register(
            Recheck.class,
            _ -> {
              isRecheckScheduled = false;
              recheck.run();
              apply();
            });
  }

  /** Sets the action that aborts the snapshot if a replica receives it. */
  void setTransferAbort(Runnable action) {
    abortTransfer = action;
  }

  void update(long snapshotBytes) {
    long nowMs = copy.clock().monotonicMs();
    boolean isSnapshotTooLarge = snapshotBytes >= MIN_SNAPSHOT_BYTES && share.freeBytes() < 0;
    boolean mustHold = share.process().budget().check(nowMs) || isSnapshotTooLarge;
    boolean wasHolding = isHolding();
    heldMs += wasHolding ? nowMs - holdSinceMs : 0;
    holdSinceMs = mustHold ? nowMs : NEVER;
    if (!isSnapshotTooLarge) {
      snapshotHoldSinceMs = NEVER;
    } else if (snapshotHoldSinceMs == NEVER) {
      snapshotHoldSinceMs = nowMs;
    }
    if ((mustHold || wasHolding) && !isRecheckScheduled) {
      isRecheckScheduled = true;
      copy.ports().schedule(wasHolding ? RECHECK_MS : 0, Recheck.INSTANCE);
    }
  }

  /** Acts on the last update. It runs between commands, because it may close connections. */
  private void apply() {
    stream.holdStream(HoldReason.MEMORY, isHolding());
    if (!isHolding()) {
      // A hold can begin and end within one message, so only this class knows that there was one.
      copy.ports().resumeAll().run();
    }
    if (snapshotHoldSinceMs != NEVER && holdSinceMs - snapshotHoldSinceMs >= MAX_TRANSFER_HOLD_MS) {
      abortTransfer.run();
    }
  }

  boolean isHolding() {
    return holdSinceMs != NEVER;
  }

  /** Returns for how long writes have been held in total. */
  long heldMs() {
    return heldMs;
  }
}
