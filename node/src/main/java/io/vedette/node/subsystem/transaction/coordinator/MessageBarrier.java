package io.vedette.node.subsystem.transaction.coordinator;

import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.execution.Attempt;
import io.vedette.node.subsystem.transaction.execution.Branches;
import io.vedette.node.subsystem.transaction.execution.RemoteBranch;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Received;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Barrier;
import io.vedette.node.subsystem.transaction.message.PeerMessage.BarrierPassed;
import io.vedette.runtime.state.ProtocolState;
import java.util.HashSet;
import java.util.Set;

/**
 * Keeps the messages of a cross-shard transaction behind those that earlier transactions on its
 * shards have left in their outboxes. Its locks let forwarded messages pass until those are
 * published, and block them again before the decision. With empty outboxes, it sends nothing.
 */
final class MessageBarrier {
  private enum State implements ProtocolState<State> {
    NEW,
    FLUSHING,
    CLOSING,
    PASSED;

    @Override
    public boolean canTransitionTo(State next) {
      return next.ordinal() == ordinal() + 1 || this == NEW && next == PASSED;
    }
  }

  private final TransactionContext context;
  private final Attempt attempt;
  private final Branches branches;
  private final Set<String> awaited = new HashSet<>();
  private State state = State.NEW;
  private boolean hasRemoteMessages;

  MessageBarrier(TransactionContext context, Attempt attempt, Branches branches) {
    this.context = context;
    this.attempt = attempt;
    this.branches = branches;
  }

  /** Records that a participant had messages in its outbox when it took a lock. */
  void onMessagesQueued() {
    hasRemoteMessages = true;
  }

  void onPassed(String shard) {
    awaited.remove(shard);
  }

  boolean isWaiting() {
    return !awaited.isEmpty();
  }

  /**
   * Takes the next step, and returns whether the transaction may commit. It must have all its
   * locks.
   */
  boolean tryPass() {
    if (state != State.PASSED && !isWaiting()) {
      boolean isNeeded = hasRemoteMessages || !context.outbox().isEmpty();
      transitionTo(
          switch (state) {
            case NEW -> isNeeded ? State.FLUSHING : State.PASSED;
            case FLUSHING -> State.CLOSING;
            case CLOSING, PASSED -> State.PASSED;
          });
    }
    return state == State.PASSED;
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
    if (next == State.PASSED) {
      return;
    }
    Barrier request = new Barrier(attempt.id(), next == State.FLUSHING);
    for (RemoteBranch branch : branches.participants()) {
      awaited.add(branch.shard);
      context.send(branch.shard, request);
    }
    awaited.add(context.shard());
    context.passBarrier(
        request,
        () ->
            attempt.post().accept(new Received(context.shard(), new BarrierPassed(attempt.id()))));
  }
}
