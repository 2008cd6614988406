package io.vedette.node.subsystem.replication;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Tracks the clients in WAIT or WAITAOF until enough shard copies have their writes. The clients
 * share acknowledgment requests: one per batch or, where an acknowledgment is expensive, one per
 * round trip. Does no I/O; times are monotonic milliseconds.
 *
 * <p>Entries are kept in arrival order. Each check scans all of them, because they differ in
 * offset, replica count and deadline, and only blocked clients have one.
 */
final class AckWaiters {
  /** The deadline of a wait without a timeout. */
  static final long FOREVER = Long.MAX_VALUE;

  /** The time after which an unanswered acknowledgment request is repeated. */
  static final int ASK_AGAIN_MS = 100;

  private static final long NO_REQUEST = -1;
  private static final long NOT_SEEN = -1;

  /** Counts the shard copies that have reached an offset. */
  interface Holders {
    /** Returns 1 if this copy has reached the offset, otherwise 0. */
    int locally(long offset);

    /** Returns how many replicas have reached the offset. */
    int onReplicas(long offset);
  }

  private record Waiter(WaitRequest client, long offset, int local, int replicas, long deadlineMs) {
    void complete(Holders holders) {
      client.resolved(holders.locally(offset), holders.onReplicas(offset));
    }
  }

  private final Holders holders;
  private final boolean oneRequestAtATime;
  private final List<Waiter> waiters = new ArrayList<>();

  /** Whether a waiter was added since the replicas were last asked to acknowledge. */
  private boolean mustAsk;

  private long askedAtOffset = NO_REQUEST;
  private long questionSeenMs = NOT_SEEN;

  /**
   * @param oneRequestAtATime whether waiters that arrive during an unanswered acknowledgment
   *     request wait for the next request
   */
  AckWaiters(Holders holders, boolean oneRequestAtATime) {
    this.holders = holders;
    this.oneRequestAtATime = oneRequestAtATime;
  }

  /** Adds a waiter; {@link #FOREVER} means no deadline. */
  void add(WaitRequest client, long offset, int local, int replicas, long deadlineMs) {
    waiters.add(new Waiter(client, offset, local, replicas, deadlineMs));
    mustAsk |= replicas > 0;
  }

  boolean isEmpty() {
    return waiters.isEmpty();
  }

  boolean hasOpenRequest() {
    return askedAtOffset != NO_REQUEST;
  }

  /** Returns whether to request acknowledgments now, and if so records the request's offset. */
  boolean takeAckRequest(long atOffset) {
    if (!mustAsk || waiters.isEmpty() || oneRequestAtATime && askedAtOffset != NO_REQUEST) {
      return false;
    }
    mustAsk = false;
    askedAtOffset = atOffset;
    questionSeenMs = NOT_SEEN;
    return true;
  }

  /** Handles a replica's acknowledgment. */
  void onAck(long appliedOffset) {
    if (appliedOffset >= askedAtOffset) {
      askedAtOffset = NO_REQUEST;
    }
  }

  /** Expires an acknowledgment request that has been unanswered for too long. */
  void tick(long nowMs) {
    if (askedAtOffset == NO_REQUEST) {
      return;
    }
    if (questionSeenMs == NOT_SEEN) {
      questionSeenMs = nowMs;
    } else if (nowMs - questionSeenMs >= ASK_AGAIN_MS) {
      askedAtOffset = NO_REQUEST;
      mustAsk |= needReplicas();
    }
  }

  private boolean needReplicas() {
    for (Waiter waiter : waiters) {
      if (waiter.replicas > 0) {
        return true;
      }
    }
    return false;
  }

  /** Removes and answers the waiters that are satisfied or have timed out. */
  void resolve(long nowMs) {
    release(
        waiter ->
            nowMs >= waiter.deadlineMs
                || holders.locally(waiter.offset) >= waiter.local
                    && holders.onReplicas(waiter.offset) >= waiter.replicas
                    && waiter.client.isHeld(waiter.offset),
        waiter -> waiter.complete(holders));
  }

  /** Fails the waiters that need a local fsync. */
  void failLocal(String error) {
    release(waiter -> waiter.local > 0, waiter -> waiter.client.failed(error));
  }

  /** Fails all waiters, for example because the master is demoted. */
  void failAll(String error) {
    release(waiter -> true, waiter -> waiter.client.failed(error));
  }

  private void release(Predicate<Waiter> whom, Consumer<Waiter> told) {
    if (waiters.isEmpty()) {
      return;
    }
    List<Waiter> released = new ArrayList<>();
    waiters.removeIf(waiter -> whom.test(waiter) && released.add(waiter));
    // Notify only after the removal, because a notified client may immediately wait again.
    released.forEach(told);
  }

  /** Removes the matching waiters without answering them. */
  void remove(Predicate<WaitRequest> client) {
    waiters.removeIf(waiter -> client.test(waiter.client));
  }

  /** The next deadline, or {@link #FOREVER}. */
  long nextDeadlineMs() {
    long next = FOREVER;
    for (Waiter waiter : waiters) {
      next = Math.min(next, waiter.deadlineMs);
    }
    return next;
  }
}
