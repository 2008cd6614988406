package io.vedette.node.subsystem.slots;

import io.vedette.control.message.SlotMoveProgress;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.node.subsystem.replication.common.PsyncDecision;
import io.vedette.node.subsystem.replication.master.SourcePersistence;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.runtime.state.ProtocolState;
import io.vedette.store.command.Commands;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.table.Entry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.LongSupplier;

/**
 * State machine for the target of a slot migration. It copies the slots' keys from the source
 * master and applies that master's writes until ownership changes. After a broken link it resumes
 * with a partial resync if the current source master allows one, and otherwise restarts.
 *
 * <pre>
 * CLEANING --old keys deleted--> LOADING --snapshot--> TAKING --keys copied--> FOLLOWING
 * FOLLOWING --a database is flushed or swapped--> TAKING
 * any --link lost--> same state, new link         any --full resync needed--> CLEANING
 * </pre>
 *
 * <p>Before a database is flushed or swapped, here or on the source, its imported keys return to
 * the staged keys. The source's command then applies to the staged keys, and a local command to the
 * shard's own.
 *
 * <p>The import pauses while this master is fenced or has no lease.
 *
 * <p>Once the leader of an epoch has been told that the import is complete, the slots can become
 * this shard's at any moment. The import therefore does not restart until a topology reports the
 * outcome. All side effects go through its constructor arguments. Confined to the shard's thread.
 */
final class SlotImport {
  private enum Stage implements ProtocolState<Stage> {
    CLEANING,
    LOADING,
    TAKING,
    FOLLOWING;

    @Override
    public boolean canTransitionTo(Stage next) {
      return switch (next) {
        case CLEANING -> true;
        case LOADING -> this == CLEANING;
        case TAKING -> this != CLEANING;
        case FOLLOWING -> this == TAKING;
      };
    }
  }

  private record DeferredEvent(LinkEvent event, long arrivedAtMs) {}

  private static final int KEYS_PER_BATCH = 64;
  private static final long RETRY_MS = 100;
  private static final long MEMORY_RETRY_MS = 10_000;
  private static final long ALIVE_MS = 1_000;
  private static final long NEVER = Long.MAX_VALUE;

  private final SlotMove move;
  private final SlotImportContext importContext;
  private final UnownedKeyCleaner cleaner;
  private final ImportedKeys keys;
  private final ImportStream stream;
  private final LongSupplier clockNs;

  /** The link events that wait for this master to accept writes again. */
  private final Queue<DeferredEvent> deferred = new ArrayDeque<>();

  private Endpoint master;
  private Stage stage = Stage.CLEANING;
  private int link;
  private long retryAtMs = NEVER;
  private long aliveAtMs;
  private String historyId = PsyncDecision.NO_HISTORY;
  private long reachedOffset = -1;

  /**
   * The keys of the source's snapshot that are not imported yet; null before the snapshot. The
   * stream continues meanwhile, and a key is imported before a streamed command accesses it.
   */
  private Keyspace staged;

  private int importingDatabase;
  private long cursor;
  private long taken;
  private long expected;
  private boolean hasReportedCopy;

  /** Whether the import is paused for lack of memory. */
  private boolean paused;

  /** Whether the last snapshot did not fit in memory. */
  private boolean isTooLarge;

  /** Whether the import is paused until the replicas catch up and this master may write. */
  private boolean waits;

  /**
   * The epoch of the handover for which the leading sentinel was told that the import is complete;
   * 0 for none.
   */
  private long promisedEpoch;

  /** Whether a flush on this shard has deleted imported keys. */
  private boolean isFlushed;

  SlotImport(
      SlotMove move,
      Endpoint master,
      SlotImportContext importContext,
      UnownedKeyCleaner cleaner,
      ImportedKeys keys,
      Commands commands,
      LongSupplier clockNs) {
    this.move = move;
    this.master = master;
    this.importContext = importContext;
    this.cleaner = cleaner;
    this.keys = keys;
    this.stream = new ImportStream(this, importContext, keys, commands);
    this.clockNs = clockNs;
    cleaner.begin(move.slots());
  }

  SlotMove move() {
    return move;
  }

  /**
   * Handles a topology in which the slots are still being copied.
   *
   * @param epoch the epoch of the source's master
   */
  void follow(Endpoint newMaster, long epoch, long nowMs) {
    if (epoch >= promisedEpoch) {
      promisedEpoch = 0;
    }
    if (!newMaster.equals(master)) {
      master = newMaster;
      if (stage != Stage.CLEANING) {
        connect();
      }
    }
    if (isFlushed && promisedEpoch == 0) {
      startOver();
    }
  }

  /**
   * Protects the imported keys from a local flush or swap. If it returns false, the caller must
   * report the command with {@link #onFlushed}.
   */
  boolean tryProtect(int[] databases) {
    boolean isProtected = promisedEpoch == 0 && (staged == null || tryStage(databases));
    importContext.requestSlice();
    return isProtected;
  }

  Keyspace staged() {
    return staged;
  }

  boolean tryStage(int... databases) {
    if (!keys.tryPutBack(move.slots(), databases, staged)) {
      return false;
    }
    transitionTo(Stage.TAKING);
    importingDatabase = 0;
    cursor = 0;
    return true;
  }

  /**
   * Records a local flush or swap, which restarts the import. During a handover it applies to the
   * imported keys too, so the import restarts only if the handover fails.
   */
  void onFlushed() {
    if (stage != Stage.CLEANING) {
      isFlushed = true;
      if (promisedEpoch == 0) {
        importContext.logInfo(
            "Restarting the copy of slots " + move.slots() + ": databases were flushed");
        startOver();
      }
    }
  }

  /** Stops the import after a handover, a cancellation or a demotion. */
  void stop() {
    link++;
    staged = null;
    // Stop the cleanup, or it would resume after a promotion, when the shard may own the slots.
    cleaner.stop();
    importContext.disconnect();
  }

  void tick(long nowMs) {
    if (!deferred.isEmpty() && !importContext.isReadOnly()) {
      // A tick must not change data, because it also runs while a script is paused.
      importContext.requestSlice();
    }
    if (stage == Stage.CLEANING) {
      if (cleaner.isReadyForImport()) {
        transitionTo(Stage.LOADING);
        connect();
      }
    } else if (nowMs >= retryAtMs) {
      connect();
    } else if (nowMs >= aliveAtMs) {
      aliveAtMs = nowMs + ALIVE_MS;
      importContext.sendHeartbeat();
    }
    if (waits && !isThrottled()) {
      waits = false;
      importContext.requestSlice();
    }
    if (paused && !importContext.lacksMemory()) {
      paused = false;
      importContext.requestSlice();
    }
  }

  private boolean isThrottled() {
    return importContext.isReadOnly() || importContext.areReplicasBehind();
  }

  private void connect() {
    retryAtMs = NEVER;
    boolean known = reachedOffset >= 0;
    importContext.connect(
        ++link,
        move,
        master,
        known ? historyId : PsyncDecision.NO_HISTORY,
        known ? reachedOffset + 1 : -1);
  }

  private void startOver() {
    link++;
    importContext.disconnect();
    retryAtMs = NEVER;
    staged = null;
    isFlushed = false;
    reachedOffset = -1;
    taken = 0;
    expected = 0;
    transitionTo(Stage.CLEANING);
    cleaner.begin(move.slots());
  }

  // ---- link events

  void onLink(LinkEvent event, long nowMs) {
    if (deferred.isEmpty() && !importContext.isReadOnly()) {
      handle(event, nowMs);
    } else {
      deferred.add(new DeferredEvent(event, nowMs));
      importContext.setReading(false);
    }
  }

  private void handleDeferred() {
    if (!deferred.isEmpty() && !importContext.isReadOnly()) {
      importContext.setReading(true);
      for (DeferredEvent next = deferred.poll(); next != null; next = deferred.poll()) {
        handle(next.event(), next.arrivedAtMs());
      }
    }
  }

  private void handle(LinkEvent event, long nowMs) {
    if (event.linkNumber() != link) {
      return;
    }
    switch (event) {
      case LinkEvent.Changed changed -> {
        if (changed.link() == MasterView.Link.SYNC && reachedOffset >= 0) {
          onFullResyncRequired(nowMs);
        }
      }
      case LinkEvent.Loaded snapshot -> keys.runMarked(() -> onLoaded(snapshot, nowMs));
      case LinkEvent.Continued continued -> {
        historyId = continued.replicationId() == null ? historyId : continued.replicationId();
        aliveAtMs = nowMs;
      }
      case LinkEvent.Stream piece -> keys.runMarked(() -> onStream(piece));
      case LinkEvent.Lost lost -> {
        importContext.logInfo(
            "Link to " + master + " for slots " + move.slots() + " down: " + lost.reason());
        importContext.reserveMemory(0);
        retryAtMs = nowMs + RETRY_MS;
      }
      case LinkEvent.Receiving part -> {
        if (!importContext.reserveMemory(part.size().loadedBytes())) {
          rejectSnapshot(nowMs);
        }
      }
      case LinkEvent.Connected _ -> {}
    }
  }

  private void rejectSnapshot(long nowMs) {
    link++;
    importContext.disconnect();
    isTooLarge = true;
    retryAtMs = nowMs + MEMORY_RETRY_MS;
    importContext.logInfo(
        "Cannot copy slots "
            + move.slots()
            + ": their keys do not fit in this node's free memory. Raise maxmemory or move fewer"
            + " slots. Retrying in "
            + MEMORY_RETRY_MS / 1000
            + " s");
  }

  /** Called when the source cannot continue with a partial resync. */
  private void onFullResyncRequired(long nowMs) {
    if (promisedEpoch == 0) {
      importContext.logInfo("Restarting the copy of slots " + move.slots() + " from " + master);
      startOver();
    } else {
      link++;
      importContext.disconnect();
      retryAtMs = nowMs + RETRY_MS;
    }
  }

  private void onLoaded(LinkEvent.Loaded snapshot, long nowMs) {
    // Release the reservation. From now on, each key counts toward the copy's memory when it is
    // imported.
    importContext.reserveMemory(0);
    isTooLarge = false;
    staged = snapshot.data();
    staged.expiryPolicy(ExpiryPolicy.KEEP);
    historyId = snapshot.identity().replicationId();
    reachedOffset = snapshot.identity().offsetBytes();
    stream.select(snapshot.identity().database());
    expected = staged.size();
    hasReportedCopy = false;
    importingDatabase = 0;
    cursor = 0;
    transitionTo(Stage.TAKING);
    aliveAtMs = nowMs;
    if (!importContext.ownsSlots()) {
      keys.takeLibraries(staged);
    }
    staged.scripts().all().forEach(keys::takeScript);
    importContext.requestSlice();
  }

  /** Handles the deferred link events, and imports the next slice of staged keys. */
  void slice() {
    handleDeferred();
    if (stage != Stage.TAKING || staged == null) {
      return;
    }
    if (importContext.lacksMemory()) {
      paused = true;
      return;
    }
    if (isThrottled()) {
      waits = true;
      return;
    }
    keys.runMarked(this::takeStagedKeys);
  }

  private void takeStagedKeys() {
    long untilNs = clockNs.getAsLong() + BackgroundScheduler.SLICE_NS;
    List<byte[]> found = new ArrayList<>(KEYS_PER_BATCH);
    while (importingDatabase < staged.databases()) {
      Database from = staged.database(importingDatabase);
      cursor = from.scan(cursor, KEYS_PER_BATCH, entry -> found.add(Entry.copyKey(entry)));
      found.forEach(key -> take(from, key));
      found.clear();
      if (cursor == 0) {
        importingDatabase++;
      }
      if (clockNs.getAsLong() - untilNs >= 0) {
        importContext.requestSlice();
        return;
      }
    }
    if (staged.size() > 0) {
      // Scan again: removals may have moved other keys within the table.
      importingDatabase = 0;
      importContext.requestSlice();
      return;
    }
    transitionTo(Stage.FOLLOWING);
    if (!hasReportedCopy) {
      hasReportedCopy = true;
      importContext.logInfo(
          "Copied " + taken + " keys of slots " + move.slots() + " from " + master);
    }
  }

  void take(Database from, byte[] key) {
    if (keys.take(from, key)) {
      taken++;
    }
  }

  private void onStream(LinkEvent.Stream piece) {
    CommandBatch batch = piece.batch();
    long bytes = ImportStream.length(batch);
    String obstacle = null;
    for (int i = 0; i < batch.size() && obstacle == null; i++) {
      obstacle = stream.apply(batch, i);
    }
    importContext.recycle(batch);
    if (obstacle == null) {
      reachedOffset += bytes;
    } else {
      importContext.logInfo("Restarting the copy of slots " + move.slots() + ": " + obstacle);
      startOver();
    }
  }

  // ---- state

  /**
   * Returns whether everything up to the offset has been imported. If so, the import does not
   * restart until the outcome of the slot handover is known.
   */
  boolean promise(String ofHistory, long offset, long epoch) {
    boolean has =
        stage == Stage.FOLLOWING
            && !isFlushed
            && historyId.equals(ofHistory)
            && reachedOffset >= offset;
    if (has) {
      // The request of an earlier leader can arrive late.
      promisedEpoch = Math.max(promisedEpoch, epoch);
    }
    return has;
  }

  /** Whether all keys of the snapshot are copied, so that only the stream remains. */
  boolean hasAllKeys() {
    return stage == Stage.FOLLOWING;
  }

  SourcePersistence sourcePersistence() {
    return stream.sourcePersistence();
  }

  long reachedOffset() {
    return reachedOffset;
  }

  long importedKeyCount() {
    return taken;
  }

  /**
   * Returns the import's progress.
   *
   * @param safe whether a majority is nearly in sync and has persisted the copied keys
   * @param diskProblem why the keys are not persisted; empty if there is no problem
   */
  SlotMoveProgress progress(boolean safe, String diskProblem) {
    return new SlotMoveProgress(
        move.since(),
        stage == Stage.FOLLOWING && safe
            ? SlotMoveProgress.Stage.FOLLOWING
            : SlotMoveProgress.Stage.COPYING,
        Math.min(taken, expected),
        expected,
        reachedOffset,
        paused || isTooLarge ? "not enough memory for more keys; check maxmemory" : diskProblem);
  }

  private void transitionTo(Stage next) {
    stage = stage.transitionTo(next);
  }
}
