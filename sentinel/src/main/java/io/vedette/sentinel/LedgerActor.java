package io.vedette.sentinel;

import akka.actor.typed.ActorRef;
import akka.persistence.typed.PersistenceId;
import akka.persistence.typed.RecoveryCompleted;
import akka.persistence.typed.RecoveryFailed;
import akka.persistence.typed.javadsl.CommandHandler;
import akka.persistence.typed.javadsl.EventHandler;
import akka.persistence.typed.javadsl.EventSourcedBehavior;
import akka.persistence.typed.javadsl.RetentionCriteria;
import akka.persistence.typed.javadsl.SignalHandler;
import io.vedette.sentinel.consensus.LedgerEvent;
import io.vedette.sentinel.consensus.LedgerState;
import java.util.List;

/**
 * Persists a sentinel's votes and accepted topologies to the journal, so that the sentinel's own
 * actor never waits for the disk.
 *
 * <p>It receives one write at a time and therefore never stashes messages. Akka replays stashed
 * messages recursively, so the stack would grow with the length of the queue.
 *
 * <p>Supervision: the journal retries a failed write. Any other failure stops this actor and its
 * parent, {@link SentinelActor}, which must not vote without a ledger.
 */
final class LedgerActor extends EventSourcedBehavior<LedgerActor.Write, LedgerEvent, LedgerState> {
  private static final int SNAPSHOT_EVERY = 100;
  private static final int SNAPSHOTS_KEPT = 2;

  /** Events to persist; {@link Written} follows. */
  record Write(List<LedgerEvent> events) {}

  /** A message from the ledger to its parent. */
  sealed interface Notice extends SentinelActor.Command {}

  /** The journal has been replayed. */
  record Recovered(LedgerState state) implements Notice {}

  /** The journal cannot be read. The actor stops. */
  record Unrecoverable(Throwable cause) implements Notice {}

  /** The last {@link Write} is on disk. */
  enum Written implements Notice {
    INSTANCE
  }

  private final ActorRef<? super Notice> sentinel;

  /**
   * @param name the sentinel's persistence id
   */
  LedgerActor(String name, ActorRef<? super Notice> sentinel) {
    super(PersistenceId.ofUniqueId(name));
    this.sentinel = sentinel;
  }

  @Override
  public LedgerState emptyState() {
    return LedgerState.EMPTY;
  }

  @Override
  public CommandHandler<Write, LedgerEvent, LedgerState> commandHandler() {
    return (state, write) ->
        Effect().persist(write.events()).thenRun(() -> sentinel.tell(Written.INSTANCE));
  }

  @Override
  public EventHandler<LedgerState, LedgerEvent> eventHandler() {
    return LedgerState::apply;
  }

  @Override
  public RetentionCriteria retentionCriteria() {
    return RetentionCriteria.snapshotEvery(SNAPSHOT_EVERY, SNAPSHOTS_KEPT)
        .withDeleteEventsOnSnapshot();
  }

  @Override
  public SignalHandler<LedgerState> signalHandler() {
    return newSignalHandlerBuilder()
        .onSignal(RecoveryCompleted.instance(), state -> sentinel.tell(new Recovered(state)))
        .onSignal(
            RecoveryFailed.class,
            (state, failed) -> sentinel.tell(new Unrecoverable(failed.getFailure())))
        .build();
  }
}
