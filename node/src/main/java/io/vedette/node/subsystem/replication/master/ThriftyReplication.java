package io.vedette.node.subsystem.replication.master;

import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationState;
import java.util.function.Predicate;

/**
 * Lets a busy master send each write at once only to the replicas that must confirm it. These are
 * <em>eager</em>. The others get the same stream in batches, which saves most of their CPU time. No
 * safety rule depends on which replica is eager. Confined to the shard's thread.
 *
 * <p>The first replicas to acknowledge become the eager ones. If they are late, the master
 * <em>hedges</em>: it sends to all again, until the next acknowledgment decides anew. Every message
 * checks for that. The hedge has no timer of its own, because an event loop with a near deadline
 * sets and cancels a kernel timer for each wait.
 */
public final class ThriftyReplication {
  /** The need of a wait that any replica may be the first to meet. */
  static final int ALL_REPLICAS = Integer.MAX_VALUE;

  private static final long MAX_BATCH_MS = 10;
  private static final long MAX_BATCH_BYTES = 32 * 1024;

  /** The shortest period over which the load is measured. Ticks are 100 ms apart under load. */
  private static final long MIN_PERIOD_MS = 50;

  private static final double MIN_HEDGE_NS = 300_000;
  private static final double MAX_HEDGE_NS = MAX_BATCH_MS * 1e6;

  /** Together, these factors keep the hedge's delay near the p98 of the round trips. */
  private static final double LATE_FACTOR = 1.25;

  private static final double ON_TIME_FACTOR = 0.995;

  private static final long NEVER = Long.MAX_VALUE;

  private final ReplicationState state;
  private final ConnectedReplicas replicas;
  private final ReplicationPort port;
  private final Predicate<ReplicaProgress> isVoter;
  private final Predicate<ReplicaProgress> isEagerVoter;

  /** The number of replicas that must be eager in this period; 0 for all. */
  private int eagerCount;

  private boolean isBatching;
  private boolean isTimerPending;
  private double hedgeNs = MIN_HEDGE_NS;

  /** The offset that the eager replicas must acknowledge before {@link #hedgeAtNs}. */
  private long awaitedOffset;

  private long hedgeAtNs = NEVER;

  // The load of the current period.
  private long periodStartMs;
  private int neededReplicas;
  private long appends;
  private long writesAtStart;
  private long seenOffset;

  public ThriftyReplication(
      ReplicationState state,
      ConnectedReplicas replicas,
      ReplicaQuorum quorum,
      ReplicationPort port) {
    this.state = state;
    this.replicas = replicas;
    this.port = port;
    this.isVoter = quorum::isSteadyVoter;
    this.isEagerVoter = isVoter.and(replica -> !replica.isBatched());
  }

  /** Records a wait that needs the acknowledgments of this many voters. */
  void onWait(int count) {
    neededReplicas = Math.max(neededReplicas, count);
    if (count > eagerCount) {
      suspend();
    }
  }

  /** Sends to all replicas from the end of this message until the next period. */
  public void suspend() {
    eagerCount = 0;
    awaitedOffset = 0;
    isBatching = false;
  }

  /** Chooses the eager replicas, if an acknowledgment has left others behind. */
  public void onAck() {
    if (isBatching) {
      if (hedgeAtNs != NEVER && heldOffset(isEagerVoter) >= awaitedOffset && !tryHedge()) {
        endRoundTrip(ON_TIME_FACTOR);
      }
    } else if (eagerCount > 0) {
      long offset = heldOffset(isVoter);
      isBatching = offset >= awaitedOffset && replicas.offsets().batchBehind(offset);
      hedgeAtNs = NEVER;
    }
  }

  private void endRoundTrip(double factor) {
    hedgeAtNs = NEVER;
    hedgeNs = Math.clamp(hedgeNs * factor, MIN_HEDGE_NS, MAX_HEDGE_NS);
  }

  private long heldOffset(Predicate<ReplicaProgress> isSelected) {
    return replicas.offsets().offsetHeldBy(eagerCount, false, isSelected);
  }

  /** Tells the links about the log's new bytes. Called after each message. */
  public void send() {
    if (state.log().offset() != seenOffset) {
      seenOffset = state.log().offset();
      appends++;
    }
    if (isBatching) {
      hedgeIfLate();
    }
    if (replicas.notifyLinks(isBatching ? MAX_BATCH_BYTES : 0) && !isTimerPending) {
      isTimerPending = true;
      port.schedule(MAX_BATCH_MS, ReplicationMessage.BatchDue.INSTANCE);
    }
  }

  private void hedgeIfLate() {
    if (hedgeAtNs == NEVER) {
      if (state.log().writtenOffset() > awaitedOffset) {
        awaitedOffset = state.log().writtenOffset();
        hedgeAtNs = port.monotonicNs() + (long) hedgeNs;
      }
    } else {
      tryHedge();
    }
  }

  private boolean tryHedge() {
    if (port.monotonicNs() < hedgeAtNs) {
      return false;
    }
    isBatching = false;
    endRoundTrip(LATE_FACTOR);
    return true;
  }

  /** Sends the batch, whatever its size. */
  public void onTimer() {
    isTimerPending = false;
    replicas.notifyLinks();
  }

  /** Decides from the last period whether the next one can use batches. */
  public void tick(long nowMs) {
    long periodMs = nowMs - periodStartMs;
    if (periodMs < MIN_PERIOD_MS) {
      return;
    }
    // If no writes arrive together, a single client probably awaits each reply. It leaves the CPUs
    // idle, and is faster if the replicas race.
    long load = state.log().writeCount() - writesAtStart > appends ? appends : 0;
    boolean isBusy = load * 1000 >= state.settings().minThriftyAppendsPerSecond * periodMs;
    boolean mayBatch =
        isBusy && neededReplicas != ALL_REPLICAS && replicas.offsets().allAcceptBatches();
    int count = mayBatch ? neededReplicas : 0;
    isBatching &= count == eagerCount;
    eagerCount = count;
    periodStartMs = nowMs;
    neededReplicas = 0;
    appends = 0;
    writesAtStart = state.log().writeCount();
  }

  /** Returns the number of replicas that get the stream in batches. */
  public long batchedReplicas() {
    return isBatching ? replicas.attached().stream().filter(ReplicaProgress::isBatched).count() : 0;
  }
}
