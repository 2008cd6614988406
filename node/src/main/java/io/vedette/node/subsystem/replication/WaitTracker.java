package io.vedette.node.subsystem.replication;

import io.vedette.protocol.resp.CommandText;
import java.util.function.Predicate;

/**
 * Manages a master's clients in WAIT or WAITAOF: requests acknowledgments from the replicas and
 * schedules the timeouts. Times are monotonic milliseconds. Confined to the shard's thread.
 */
final class WaitTracker {
  /** The error for waiting clients when the master is demoted. */
  static final String DEMOTED =
      "UNBLOCKED force unblock from blocking operation, instance state changed (master ->"
          + " replica?)";

  private static final byte[] TELL_EACH = CommandText.of("REPLCONF", "GETACK", "EACH");

  /** If requests are less than this far apart, replicas are asked to acknowledge each batch. */
  private static final long STEADY_MS = 250;

  private static final long ASK_FOR_EACH_MS = 100;

  private final Replication replication;
  private final AckWaiters waiters;
  private final boolean untilApplied;
  private final byte[] question;

  /** The tick time of the last acknowledgment request. */
  private long askedMs = -STEADY_MS;

  /** When the replicas were last asked to acknowledge each batch. */
  private long askedForEachMs = -STEADY_MS;

  /** When the timer fires; {@link AckWaiters#FOREVER} if it is not running. */
  private long armedMs = AckWaiters.FOREVER;

  private WaitTracker(
      Replication replication, AckWaiters waiters, boolean untilApplied, String what) {
    this.replication = replication;
    this.untilApplied = untilApplied;
    this.waiters = waiters;
    this.question = CommandText.of("REPLCONF", "GETACK", what);
  }

  /** Creates the tracker for WAIT, for which replicas acknowledge without an fsync. */
  static WaitTracker untilAcknowledged(Replication replication) {
    AckWaiters.Holders holders =
        new AckWaiters.Holders() {
          @Override
          public int locally(long offset) {
            return 0;
          }

          @Override
          public int onReplicas(long offset) {
            return replication.replicas().acknowledged(offset);
          }
        };
    return new WaitTracker(replication, new AckWaiters(holders, false), true, "*");
  }

  /** Creates the tracker for WAITAOF. Replicas fsync first; Redis sees an ordinary GETACK. */
  static WaitTracker untilFsynced(Replication replication, AckWaiters.Holders holders) {
    return new WaitTracker(replication, new AckWaiters(holders, true), false, "FSYNC");
  }

  /** Adds a client whose writes too few copies have acknowledged. */
  void await(
      WaitRequest waiting, long offset, int local, int replicas, long timeoutMs, long nowMs) {
    long deadlineMs = timeoutMs == 0 ? AckWaiters.FOREVER : nowMs + timeoutMs;
    waiters.add(waiting, offset, local, replicas, deadlineMs);
    arm(deadlineMs, nowMs);
  }

  /** Starts the timer, unless it fires earlier. One timer serves all clients. */
  private void arm(long deadlineMs, long nowMs) {
    if (deadlineMs < armedMs) {
      armedMs = deadlineMs;
      replication.port().schedule(deadlineMs - nowMs, ReplicationMessage.WaitTimedOut.INSTANCE);
    }
  }

  /** Requests acknowledgments if a client is waiting and there are replicas to ask. */
  void askIfDue() {
    if (!waiters.isEmpty()
        && !replication.isReplica()
        && replication.replicas().isFollowed()
        && waiters.takeAckRequest(replication.offset())) {
      long nowMs = replication.tickedAtMs();
      if (!untilApplied
          || nowMs - askedMs >= STEADY_MS
          || !replication.replicas().allAckEachBatch()) {
        ask();
      } else if (nowMs - askedForEachMs >= ASK_FOR_EACH_MS) {
        askedForEachMs = nowMs;
        replication.log().appendControl(TELL_EACH);
      }
      askedMs = nowMs;
    }
  }

  /** Requests acknowledgments from the replicas. */
  void ask() {
    replication.log().appendControl(question);
  }

  /** Handles a replica's acknowledgment. */
  void answered(long appliedOffset, long nowMs) {
    waiters.onAck(appliedOffset);
    waiters.resolve(nowMs);
  }

  void resolve(long nowMs) {
    waiters.resolve(nowMs);
  }

  void tick(long nowMs) {
    waiters.tick(nowMs);
    expire(nowMs);
  }

  /** Whether no client waits, and the next request would not count as part of a steady series. */
  boolean isIdle(long nowMs) {
    return waiters.isEmpty() && !waiters.hasOpenRequest() && nowMs - askedMs >= STEADY_MS;
  }

  /** Answers the clients whose deadline has passed, and starts the timer for the next deadline. */
  void expire(long nowMs) {
    waiters.resolve(nowMs);
    if (nowMs >= armedMs) {
      armedMs = AckWaiters.FOREVER;
      arm(waiters.nextDeadlineMs(), nowMs);
    }
  }

  void failLocal(String error) {
    waiters.failLocal(error);
  }

  void demoted() {
    waiters.failAll(DEMOTED);
  }

  /** Removes the matching waiters without answering them. */
  void forget(Predicate<WaitRequest> whom) {
    waiters.remove(whom);
  }

  /** Makes a client wait, or answers it at once if enough replicas have its offset. */
  void awaitReplicas(ReplicationMessage.AwaitReplicas wait, long nowMs) {
    int acknowledged = replication.replicas().acknowledged(wait.offset());
    if (acknowledged >= wait.replicas() && wait.replyTo().isHeld(wait.offset())) {
      wait.replyTo().resolved(0, acknowledged);
    } else {
      await(wait.replyTo(), wait.offset(), 0, wait.replicas(), wait.timeoutMs(), nowMs);
    }
  }
}
