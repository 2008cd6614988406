package io.vedette.node.subsystem.replication.master;

import io.vedette.node.engine.wait.OffsetCondition;
import io.vedette.node.engine.wait.OffsetWait;
import io.vedette.node.engine.wait.WaitCounts;
import io.vedette.node.engine.wait.WaitMessage;
import io.vedette.node.engine.wait.WaitMessage.AwaitOffset;
import io.vedette.node.engine.wait.WaitResult;
import io.vedette.node.engine.wait.WaitResult.Outcome;
import io.vedette.node.engine.wait.WaiterId;
import io.vedette.node.engine.wait.WaiterId.Owner;
import io.vedette.node.engine.wait.Waits;
import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps a master's waits in arrival order, requests the acknowledgments that they need, and ends
 * them. Times are monotonic milliseconds. Confined to the shard's thread.
 */
public final class OffsetWaits implements Waits {
  private final ReplicationState state;
  private final ConnectedReplicas replicas;
  private final ShardProgress progress;
  private final AckGate gate;
  private final ReplicationPort port;
  private final Map<Owner, Consumer<WaitResult>> receivers = new EnumMap<>(Owner.class);
  private final List<Runnable> ackListeners = new ArrayList<>();

  /** Indexed by the ordinal of their kind. */
  private final AckRequests[] ackRequests;

  private final List<OffsetWait> pending = new ArrayList<>();

  /** The messages in the mailbox that still belong to a current wait. All others are dropped. */
  private final ArrayDeque<WaitMessage> inMailbox = new ArrayDeque<>();

  /** Results that are not delivered yet. A receiver may start or cancel other waits. */
  private final ArrayDeque<WaitResult> ended = new ArrayDeque<>();

  /** When the one timer of all waits fires. */
  private long timerMs = OffsetWait.NO_DEADLINE;

  private long tickedAtMs;

  public OffsetWaits(
      ReplicationState state,
      ConnectedReplicas replicas,
      ShardProgress progress,
      AckGate gate,
      ReplicationPort port) {
    this.state = state;
    this.replicas = replicas;
    this.progress = progress;
    this.gate = gate;
    this.port = port;
    this.ackRequests =
        Arrays.stream(AckRequests.Kind.values())
            .map(kind -> new AckRequests(kind, state.log(), replicas.offsets()))
            .toArray(AckRequests[]::new);
  }

  @Override
  public void register(Owner owner, Consumer<WaitResult> receiver) {
    receivers.put(owner, receiver);
  }

  @Override
  public void onAcknowledgment(Runnable listener) {
    ackListeners.add(listener);
  }

  @Override
  public void send(OffsetWait request) {
    request(request.condition(), request.offset());
    post(new AwaitOffset(request, state.history().id(), state.isReplica()));
  }

  private void post(WaitMessage message) {
    inMailbox.add(message);
    port.tell(message);
  }

  public void on(WaitMessage message, long nowMs) {
    // Compare identities, because a client's next wait can equal one that was canceled.
    if (inMailbox.peek() == message) {
      inMailbox.remove();
    } else if (!inMailbox.removeIf(current -> current == message)) {
      return;
    }
    switch (message) {
      case AwaitOffset(OffsetWait request, String historyId, boolean isReplica) -> {
        if (isReplica == state.isReplica() && historyId.equals(state.history().id())) {
          start(request, nowMs);
        } else {
          publish(result(request, Outcome.DEMOTED));
        }
      }
      case WaitResult result -> onResult(result, nowMs);
    }
  }

  /** Without a lease, a met wait goes on, and the master's own fsync does not count. */
  private void onResult(WaitResult result, long nowMs) {
    if (gate.tryPass()) {
      deliver(result);
    } else if (result.outcome() == Outcome.MET) {
      start(result.request(), nowMs);
    } else {
      WaitCounts counts = new WaitCounts(0, result.counts().replicas());
      deliver(new WaitResult(result.request(), result.outcome(), counts));
    }
  }

  @Override
  public void await(OffsetWait request, long nowMs) {
    if (!start(request, nowMs) || request.isLazy()) {
      return;
    }
    if (request.waiter().owner() == Owner.CONFIRMATION) {
      requestProgress(request.condition(), request.offset());
    } else {
      request(request.condition(), request.offset());
    }
  }

  /** Returns false if the wait is already met. */
  private boolean start(OffsetWait request, long nowMs) {
    if (isMet(request)) {
      publish(result(request, Outcome.MET));
      return false;
    }
    pending.add(request);
    startTimer(request.deadlineMs(), nowMs);
    return true;
  }

  private boolean isMet(OffsetWait request) {
    return isMet(request.condition(), request.offset())
        && (!usesMailbox(request) || gate.tryPass());
  }

  private static boolean usesMailbox(OffsetWait request) {
    return request.waiter().owner().usesMailbox();
  }

  private WaitResult result(OffsetWait request, Outcome outcome) {
    return new WaitResult(
        request,
        outcome,
        usesMailbox(request) ? counts(request.condition(), request.offset()) : WaitCounts.NONE);
  }

  @Override
  public void cancel(Predicate<WaiterId> selected) {
    pending.removeIf(request -> selected.test(request.waiter()));
    inMailbox.removeIf(message -> selected.test(message.request().waiter()));
    ended.removeIf(result -> selected.test(result.request().waiter()));
  }

  @Override
  public void repeatRequests(Owner owner) {
    for (OffsetWait request : pending) {
      if (request.waiter().owner() == owner) {
        request(request.condition(), request.offset());
      }
    }
  }

  @Override
  public void request(OffsetCondition condition, long offset) {
    state.disk().expedite();
    requestProgress(condition, offset);
  }

  private void requestProgress(OffsetCondition condition, long offset) {
    AckRequests.Kind kind = progress.neededAck(condition);
    if (kind != null) {
      ackRequests[kind.ordinal()].setWanted(true);
    }
    progress.requestDiskWrites(condition, offset);
  }

  @Override
  public boolean isMet(OffsetCondition condition, long offset) {
    return progress.isMet(condition, offset);
  }

  @Override
  public WaitCounts counts(OffsetCondition condition, long offset) {
    return progress.counts(condition, offset);
  }

  /** Appends the acknowledgment requests that the waits of this batch need. */
  public void afterBatch() {
    if (pending.isEmpty() && inMailbox.isEmpty()) {
      return;
    }
    for (AckRequests requests : ackRequests) {
      if (requests.isDue() && !state.isReplica() && replicas.isFollowed()) {
        if (isNeeded(requests.kind())) {
          requests.send(tickedAtMs);
          if (requests.kind() == AckRequests.Kind.FSYNCED) {
            // These requests are paced, so this one may be for a block that has already left.
            state.disk().expedite();
          }
        } else {
          requests.setWanted(false);
        }
      }
    }
  }

  private boolean isNeeded(AckRequests.Kind kind) {
    for (OffsetWait request : pending) {
      if (progress.neededAck(request.condition()) == kind) {
        return true;
      }
    }
    for (WaitMessage message : inMailbox) {
      if (message instanceof AwaitOffset
          && progress.neededAck(message.request().condition()) == kind) {
        return true;
      }
    }
    return false;
  }

  public void onAck(long appliedOffset, long nowMs) {
    for (AckRequests requests : ackRequests) {
      requests.onAck(appliedOffset);
    }
    recheck(nowMs);
    ackListeners.forEach(Runnable::run);
  }

  /**
   * Repeats the request for an fsync, because a new link starts after the earlier requests in the
   * stream. A replica reports its applied offset without a request.
   */
  public void onReplicaOnline() {
    if (isNeeded(AckRequests.Kind.FSYNCED)) {
      ackRequests[AckRequests.Kind.FSYNCED.ordinal()].setWanted(true);
    }
  }

  /** Evaluates the waits again if the lease has returned. */
  public void recheckLease(long nowMs) {
    if (gate.tryReopen()) {
      recheck(nowMs);
      ackListeners.forEach(Runnable::run);
    }
  }

  /** Ends the waits that are met or overdue. */
  public void recheck(long nowMs) {
    OffsetWait unmet = null;
    int kept = 0;
    for (OffsetWait request : pending) {
      // Many transactions can wait for the same condition, at ascending offsets.
      boolean isBehindUnmet =
          unmet != null
              && request.offset() >= unmet.offset()
              && request.condition().equals(unmet.condition());
      if (!isBehindUnmet && isMet(request)) {
        ended.add(result(request, Outcome.MET));
      } else if (nowMs >= request.deadlineMs()) {
        ended.add(result(request, Outcome.TIMED_OUT));
      } else {
        unmet = request;
        pending.set(kept++, request);
      }
    }
    while (pending.size() > kept) {
      pending.removeLast();
    }
    deliverEnded();
  }

  public void tick(long nowMs) {
    tickedAtMs = nowMs;
    recheckLease(nowMs);
    for (AckRequests requests : ackRequests) {
      requests.tick(nowMs);
    }
    for (OffsetWait request : pending) {
      progress.onUnmet(request.condition(), request.offset());
    }
    onTimer(nowMs);
  }

  public void onTimer(long nowMs) {
    recheck(nowMs);
    if (nowMs >= timerMs) {
      timerMs = OffsetWait.NO_DEADLINE;
      pending.stream()
          .mapToLong(OffsetWait::deadlineMs)
          .min()
          .ifPresent(deadlineMs -> startTimer(deadlineMs, nowMs));
    }
  }

  private void startTimer(long deadlineMs, long nowMs) {
    if (deadlineMs < timerMs) {
      timerMs = deadlineMs;
      port.schedule(Math.max(0, deadlineMs - nowMs), ReplicationMessage.WaitTimedOut.INSTANCE);
    }
  }

  /** Whether {@link #tick} has no work. */
  public boolean isIdle() {
    for (AckRequests requests : ackRequests) {
      if (!requests.isIdle(tickedAtMs)) {
        return false;
      }
    }
    return pending.isEmpty();
  }

  public void onDemoted() {
    // A result that is already in the mailbox still counts while the lease lasts.
    for (WaitMessage message : List.copyOf(inMailbox)) {
      if (message instanceof WaitResult result && inMailbox.remove(message)) {
        deliver(gate.tryPass() ? result : result(result.request(), Outcome.DEMOTED));
      }
    }
    end(_ -> true, Outcome.DEMOTED);
  }

  public void onAofDisabled() {
    end(
        request ->
            request.condition() instanceof OffsetCondition.Fsynced(int local, _) && local > 0,
        Outcome.AOF_DISABLED);
  }

  private void end(Predicate<OffsetWait> selected, Outcome outcome) {
    Predicate<OffsetWait> tryEnd =
        request -> selected.test(request) && ended.add(result(request, outcome));
    pending.removeIf(tryEnd);
    inMailbox.removeIf(message -> message instanceof AwaitOffset && tryEnd.test(message.request()));
    deliverEnded();
  }

  private void deliverEnded() {
    while (!ended.isEmpty()) {
      publish(ended.remove());
    }
  }

  private void publish(WaitResult result) {
    // A demotion closes the connections in this turn, so its error cannot wait in the mailbox.
    if (usesMailbox(result.request()) && result.outcome() != Outcome.DEMOTED) {
      post(result);
    } else {
      deliver(result);
    }
  }

  private void deliver(WaitResult result) {
    receivers.get(result.request().waiter().owner()).accept(result);
  }
}
