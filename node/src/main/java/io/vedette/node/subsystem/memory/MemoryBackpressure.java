package io.vedette.node.subsystem.memory;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.propagation.WriteStream.HoldReason;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.machine.HeapGovernor;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryKind;

/**
 * Holds a copy's writes while the process lacks memory that will soon be free: the old values that
 * a snapshot has yet to write, writes that a replica or the disk has yet to take, or garbage that
 * the collector has yet to free. Evicting keys or refusing writes would not free that memory any
 * sooner. Confined to the shard's thread.
 */
final class MemoryBackpressure {
  /** A smaller snapshot or lag holds no writes, because its end would free too little. */
  static final long MIN_TRANSIENT_BYTES = 1L << 20;

  /**
   * The longest time for which a replica may stop its master's writes. A proxy gives up on them
   * after 10 s.
   */
  static final long MAX_REPLICA_HOLD_MS = 8_000;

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
  private long lagSinceMs = NEVER;
  private long overBudgetSinceMs = NEVER;
  private long holdSinceMs = NEVER;
  private long heldMs;
  private boolean isRecheckScheduled;
  private boolean isTurn;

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
              // Only here can a turn begin, because only apply() resumes the writes.
              isTurn =
                  overBudgetSinceMs != NEVER
                      && copy.clock().monotonicMs() - overBudgetSinceMs
                          >= HeapGovernor.MAX_BUDGET_WAIT_MS;
              recheck.run();
              isTurn = false;
              apply();
            });
  }

  /** Sets the action that aborts the snapshot if a replica receives it. */
  void setTransferAbort(Runnable action) {
    abortTransfer = action;
  }

  /**
   * @param lagBytes the size of the log beyond its backlog
   */
  void update(long snapshotBytes, long lagBytes) {
    long nowMs = copy.clock().monotonicMs();
    // The admitted commands need room for their copies. A replica's input is not reserved.
    long inputBytes =
        (MemoryBudgets.COPIES_PER_COMMAND - 1) * share.ledger().bytes(MemoryKind.INPUT);
    long marginBytes =
        Math.max(
            inputBytes,
            (MemoryBudgets.COPIES_PER_COMMAND - 1)
                * MemoryBudgets.of(share.budget(), 0).inputBytes());
    snapshotHoldSinceMs =
        shortSinceMs(snapshotBytes, share.beyondReserve(inputBytes), snapshotHoldSinceMs, nowMs);
    lagSinceMs = shortSinceMs(lagBytes, marginBytes, lagSinceMs, nowMs);
    boolean mustHold =
        checkProcess(nowMs)
            || snapshotHoldSinceMs != NEVER
            || lagSinceMs != NEVER && nowMs - lagSinceMs < MAX_REPLICA_HOLD_MS;
    boolean wasHolding = isHolding();
    heldMs += wasHolding ? nowMs - holdSinceMs : 0;
    holdSinceMs = mustHold ? nowMs : NEVER;

    if ((mustHold || wasHolding) && !isRecheckScheduled) {
      isRecheckScheduled = true;
      copy.ports().schedule(wasHolding ? RECHECK_MS : 0, Recheck.INSTANCE);
    }
  }

  /** Measures the process, and returns whether its heap needs this copy's writes to wait. */
  private boolean checkProcess(long nowMs) {
    HeapGovernor.Verdict verdict = share.process().update();
    // The budget is soft. A turn lasts until the next update, which is due after a megabyte.
    overBudgetSinceMs =
        !verdict.isOverBudget() || isTurn
            ? NEVER
            : overBudgetSinceMs == NEVER ? nowMs : overBudgetSinceMs;
    // A replica cannot refuse its stream, so waiting at the limit would only delay its master.
    return verdict.isNearLimit() && !stream.isReplica()
        ? verdict.writes() == HeapGovernor.Writes.WAIT
        : overBudgetSinceMs != NEVER;
  }

  /**
   * Returns since when the process has lacked memory because of these bytes; NEVER if it does not.
   */
  private long shortSinceMs(long transientBytes, long neededBytes, long previousMs, long nowMs) {
    if (transientBytes < MIN_TRANSIENT_BYTES || share.freeBytes() >= neededBytes) {
      return NEVER;
    }
    return previousMs == NEVER ? nowMs : previousMs;
  }

  /** Acts on the last update. It runs between commands, because it may close connections. */
  private void apply() {
    stream.holdStream(HoldReason.MEMORY, isHolding());
    if (!isHolding()) {
      // Backpressure can begin and end within one message, unnoticed by other classes, so resume
      // the clients here.
      copy.ports().resumeAll().run();
    }
    if (snapshotHoldSinceMs != NEVER && holdSinceMs - snapshotHoldSinceMs >= MAX_REPLICA_HOLD_MS) {
      abortTransfer.run();
    }
  }

  /** Whether writes have waited in vain for a replica or the disk, and must be refused. */
  boolean hasTimedOut() {
    return lagSinceMs != NEVER && !isHolding();
  }

  boolean isHolding() {
    return holdSinceMs != NEVER;
  }

  /** Returns for how long writes have been held in total. */
  long heldMs() {
    return heldMs;
  }
}
