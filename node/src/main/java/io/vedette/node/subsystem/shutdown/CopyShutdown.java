package io.vedette.node.subsystem.shutdown;

import io.vedette.node.engine.reply.Durability;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.recovery.LoadingState;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.node.subsystem.snapshot.FileSnapshots;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import io.vedette.runtime.state.ProtocolState;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * State machine that prepares a shard copy for process exit, so that acknowledged writes reach its
 * replicas and its disk. It advances only when called. Confined to the shard's thread.
 *
 * <pre>
 * SERVING --begin--> REPLICAS   writes wait until replicas and proxies catch up, or a timeout
 *                --> SYNCING    all commands wait until the append-only file is durable
 *                --> SAVING     until the snapshot is durable, if one is required
 *                --> READY      the process may exit
 * any     --cancel, or a failure--> SERVING
 * </pre>
 */
public final class CopyShutdown {
  /** If the final fsync takes longer than this, the disk is considered failed. */
  private static final long MAX_SYNC_MS = 10_000;

  /** The longest wait of a replica for its first acknowledgment to a new master. */
  private static final long MAX_REJOIN_MS = 1_000;

  /** A healthy replica acknowledges every second, but a long command can delay that. */
  private static final long MIN_SILENCE_MS = 10_000;

  private enum State implements ProtocolState<State> {
    SERVING,
    REPLICAS,
    SYNCING,
    SAVING,
    READY;

    @Override
    public boolean canTransitionTo(State next) {
      return switch (next) {
        case SERVING -> true;
        case REPLICAS -> this == SERVING;
        case SYNCING -> this == REPLICAS;
        case SAVING -> this == SYNCING;
        case READY -> this != READY;
      };
    }
  }

  private final Replication replication;
  private final Durability disk;
  private final FileSnapshots snapshots;
  private final RdbSaver saves;
  private final LoadingState loading;
  private final BooleanSupplier hasUnsentMessages;
  private final LongSupplier timeoutMs;
  private final ShardClock clock;
  private final Consumer<String> log;
  private State state = State.SERVING;
  private ShutdownRequest request;
  private Consumer<Optional<String>> done;
  private long offset;
  private long deadlineMs;
  private long rejoinDeadlineMs;
  private long baseEntries;

  /** Numbers the shutdowns, because the save of a canceled one may still complete. */
  private int attempt;

  /**
   * @param hasUnsentMessages whether Pub/Sub messages wait in the output buffer for a proxy
   * @param timeoutMs the maximum wait for replicas, {@code shutdown-timeout}; 0 not to wait
   * @param log receives messages for the operator
   */
  public CopyShutdown(
      Replication replication,
      Durability disk,
      FileSnapshots snapshots,
      RdbSaver saves,
      LoadingState loading,
      BooleanSupplier hasUnsentMessages,
      LongSupplier timeoutMs,
      ShardClock clock,
      Consumer<String> log) {
    this.replication = replication;
    this.disk = disk;
    this.snapshots = snapshots;
    this.saves = saves;
    this.loading = loading;
    this.hasUnsentMessages = hasUnsentMessages;
    this.timeoutMs = timeoutMs;
    this.clock = clock;
    this.log = log;
  }

  /**
   * Starts the shutdown, unless one is in progress.
   *
   * @param whenDone receives the failure reason, if any; the copy then resumes serving
   */
  public void begin(ShutdownRequest wanted, Consumer<Optional<String>> whenDone) {
    if (state != State.SERVING) {
      return;
    }
    request = wanted;
    done = whenDone;
    attempt++;
    if (loading.isInProgress() || replication.isDataReleased()) {
      // There is nothing to save: the files already hold all the data.
      ready();
      return;
    }
    offset = replication.offset();
    transitionTo(State.REPLICAS);
    long waitMs = wanted.now() ? 0 : timeoutMs.getAsLong();
    deadlineMs = clock.monotonicMs() + waitMs;
    rejoinDeadlineMs = clock.monotonicMs() + Math.min(waitMs, MAX_REJOIN_MS);
    if (waitMs > 0 && !replicasHaveAll()) {
      log.accept("Waiting for replicas before shutting down.");
      replication.replicas().requestAcks();
    }
    proceed();
  }

  private boolean replicasHaveAll() {
    // In a cluster, the handover has already waited for a replica that has been silent for so long.
    long maxSilenceMs =
        replication.epoch() > 0 ? Math.max(MIN_SILENCE_MS, timeoutMs.getAsLong()) : Long.MAX_VALUE;
    long nowMs = clock.monotonicMs();
    return replication.isReplica()
        || replication.replicas().attached().stream()
            .noneMatch(it -> it.isGood(maxSilenceMs, nowMs) && it.appliedOffset() < offset);
  }

  /** Whether a new master may still need this copy to confirm the writes that it has inherited. */
  private boolean owesAcknowledgment() {
    long nowMs = clock.monotonicMs();
    return replication.epoch() > 0
        && nowMs < rejoinDeadlineMs
        && replication.master().filter(master -> master.downMs(nowMs) < MAX_REJOIN_MS).isPresent()
        && (replication.history().epoch() < replication.epoch() || disk.storedOffset() < offset);
  }

  /** Advances to the next step if possible. Call it after every message. */
  public void proceed() {
    if (state != State.SERVING && state != State.READY && replication.isDataReleased()) {
      // A full resync has released the data meanwhile, so there is nothing left to sync or save.
      ready();
    }
    if (state == State.REPLICAS) {
      boolean all = replicasHaveAll();
      if ((!all || owesAcknowledgment() || hasUnsentMessages.getAsBoolean())
          && clock.monotonicMs() < deadlineMs) {
        return;
      }
      if (!all) {
        log.accept("Lagging replicas when shutting down: they have not received all writes.");
      }
      sync();
    }
    if (state == State.SYNCING) {
      awaitSync();
    }
  }

  private void sync() {
    transitionTo(State.SYNCING);
    offset = replication.offset();
    deadlineMs = clock.monotonicMs() + disk.extendTimeoutMs(MAX_SYNC_MS);
    saves.abort("the server is shutting down");
    boolean aof = disk.isEnabled();
    if (!aof || disk.durableOffset() != Durability.NOTHING) {
      // Abort any snapshot except the first base of the append-only file, without which no write is
      // durable.
      snapshots.abort("the server is shutting down");
    }
    if (aof) {
      log.accept("Calling fsync() on the AOF file.");
      disk.requestSync(offset);
      disk.requestCheck();
    }
  }

  private void awaitSync() {
    if (snapshots.entriesDone() != baseEntries) {
      // A new AOF takes as long as its base needs.
      baseEntries = snapshots.entriesDone();
      deadlineMs = clock.monotonicMs() + disk.extendTimeoutMs(MAX_SYNC_MS);
    }
    if (disk.isEnabled() && disk.durableOffset() == Durability.NOTHING) {
      // A snapshot for a replica would keep the base of a new AOF from starting.
      replication.replicas().abortTransfer();
    }
    boolean isLate = clock.monotonicMs() >= deadlineMs;
    if (disk.awaitsCheck() && !isLate && disk.failure() == null) {
      return;
    }
    boolean synced = !disk.isEnabled() || disk.durableOffset() >= offset;
    if (synced || request.force() && (disk.failure() != null || isLate)) {
      save();
    } else if (disk.failure() != null || isLate) {
      fail(
          "the append-only file cannot be synced to disk; repair the disk, or give up the unsaved"
              + " writes with SHUTDOWN FORCE");
    }
  }

  private void save() {
    transitionTo(State.SAVING);
    boolean hasPoints = !saves.saving().points().isNone();
    if (!request.save() && (!hasPoints || request.noSave()) || saves.sparesFile()) {
      ready();
      return;
    }
    log.accept("Saving the final RDB snapshot before exiting.");
    replication.replicas().abortTransfer();
    int ours = attempt;
    saves.foreground(failure -> {
      if (ours == attempt && state == State.SAVING) {
        saved(failure);
      }
    });
  }

  private void saved(Optional<String> failure) {
    if (failure.isEmpty() || replication.isDataReleased()) {
      ready();
    } else if (request.force()) {
      log.accept("Error trying to save the DB. Exit anyway.");
      ready();
    } else {
      log.accept("Error trying to save the DB, can't exit.");
      fail("the data set cannot be saved: " + failure.get());
    }
  }

  private void ready() {
    transitionTo(State.READY);
    done.accept(Optional.empty());
  }

  private void fail(String reason) {
    transitionTo(State.SERVING);
    done.accept(Optional.of(reason));
  }

  /** Cancels the shutdown and resumes serving. */
  public void cancel() {
    if (state == State.SAVING) {
      saves.abort("the shutdown was canceled");
    }
    attempt++;
    transitionTo(State.SERVING);
  }

  public boolean holdsWrites() {
    return state != State.SERVING;
  }

  public boolean holdsCommands() {
    return state != State.SERVING && state != State.REPLICAS;
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
