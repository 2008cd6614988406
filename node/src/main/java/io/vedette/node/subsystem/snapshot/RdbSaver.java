package io.vedette.node.subsystem.snapshot;

import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.command.CommandError;
import io.vedette.store.snapshot.SnapshotIdentity;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Saves RDB snapshots at save points and for BGSAVE and SAVE. A foreground save makes client
 * commands wait but does not block the thread. Confined to the shard's thread.
 */
public final class RdbSaver implements SnapshotSaver {
  private static final String ANOTHER_CHILD =
      "ERR Another child process is active (AOF?): can't BGSAVE right now. Use BGSAVE SCHEDULE in"
          + " order to schedule a BGSAVE whenever possible.";
  private static final String IN_PROGRESS = "ERR Background save already in progress";
  private static final String NOT_LOADED =
      "the snapshot file has data that this empty server has not loaded; see the log";
  private static final Refusal MISCONF =
      Refusal.of(
          ErrorCode.MISCONF,
          "Redis is configured to save RDB snapshots, but it's currently unable to persist to"
              + " disk. Commands that may modify the data set are disabled, because this instance is"
              + " configured to report errors during writes if RDB snapshotting fails"
              + " (stop-writes-on-bgsave-error option). Please check the Redis logs for details about"
              + " the RDB error.");

  /**
   * What the saver needs from the copy.
   *
   * @param identity the current position in the replication stream
   * @param changes the number of key changes since startup
   * @param wallMs Unix milliseconds
   * @param log receives messages for the operator
   */
  public record Copy(
      Supplier<SnapshotIdentity> identity,
      LongSupplier changes,
      LongSupplier monotonicMs,
      LongSupplier wallMs,
      Consumer<String> log) {}

  private final FileSnapshots snapshots;
  private final SaveSettings settings;
  private final Copy copy;
  private final SaveSchedule saving;
  private final RequestedSaves requests = new RequestedSaves();

  /** The callbacks of foreground saves. Only the first one's save can be in progress. */
  private final Queue<Consumer<Optional<String>>> waiting = new ArrayDeque<>();

  /** The stream position of the last save that was started; null before the first. */
  private SnapshotIdentity started;

  private SnapshotIdentity saved;
  private String lastFailure = "";
  private boolean isRecovered;
  private BooleanSupplier isUnwritten = () -> false;
  private Path sparedFile;

  public RdbSaver(FileSnapshots snapshots, SaveSettings settings, Copy copy) {
    this.snapshots = snapshots;
    this.settings = settings;
    this.copy = copy;
    this.saving = new SaveSchedule(copy.monotonicMs.getAsLong(), copy.wallMs.getAsLong());
  }

  public SaveSchedule saving() {
    return saving;
  }

  public SaveSettings settings() {
    return settings;
  }

  /** Saves nothing over the present file, which was not loaded, until the first write. */
  public void spareFileWhile(BooleanSupplier isUnwritten) {
    this.isUnwritten = isUnwritten;
    sparedFile = settings.path();
  }

  /** Whether a save would replace a file that was not loaded by an empty one. */
  public boolean sparesFile() {
    return isUnwritten.getAsBoolean() && settings.path().equals(sparedFile);
  }

  private void requireOwnFile() {
    if (sparesFile()) {
      throw new CommandError("ERR " + NOT_LOADED);
    }
  }

  /** Returns the number of changes since the last successful save. */
  public long unsavedChanges() {
    return saving.unsaved(copy.changes.getAsLong());
  }

  /**
   * BGSAVE.
   *
   * @param schedule whether to wait for a rewrite of the append-only file
   * @param inTransaction whether EXEC runs it
   * @return the status to reply
   * @throws CommandError if it is impossible now
   */
  public String background(boolean schedule, boolean inTransaction) {
    requireOwnFile();
    if (saving.isInProgress()) {
      throw new CommandError(IN_PROGRESS);
    }
    if (snapshots.isOpen() || inTransaction) {
      if (!schedule && !inTransaction) {
        throw new CommandError(ANOTHER_CHILD);
      }
      saving.schedule();
      return "Background saving scheduled";
    }
    if (!begin(true)) {
      // A snapshot is being sent to a replica, which Redis also counts as a background save.
      throw new CommandError(IN_PROGRESS);
    }
    copy.log.accept("Background saving started");
    return "Background saving started";
  }

  /**
   * Saves in the foreground; {@link #holdsCommands} is true until it ends.
   *
   * @param done receives the failure reason, if any
   */
  public void foreground(Consumer<Optional<String>> done) {
    waiting.add(done);
    tryForeground();
  }

  RequestedSaves requests() {
    return requests;
  }

  /**
   * Starts a background save as soon as possible, and returns its number. A running save lacks the
   * latest writes.
   */
  long request(long lastDatabaseSaveSeconds) {
    long number = saving.saves() + 1;
    requests.add(number, lastDatabaseSaveSeconds);
    tick();
    return number;
  }

  /**
   * Refuses SAVE over a spared file, and during another save or a snapshot transfer, which may take
   * long.
   */
  public void requireCanSave() {
    requireOwnFile();
    if (saving.isInProgress() || snapshots.isBusyWithReplica()) {
      throw new CommandError(IN_PROGRESS);
    }
  }

  private void tryForeground() {
    if (!waiting.isEmpty() && !saving.isInProgress()) {
      begin(false);
    }
  }

  private boolean begin(boolean background) {
    SnapshotIdentity identity = copy.identity.get();
    boolean begun =
        snapshots.begin(
            new SnapshotTarget(settings.path(), false), identity, new Ending(background));
    if (begun) {
      started = identity;
      saving.onSaveStarted(background, copy.changes.getAsLong(), copy.monotonicMs.getAsLong());
    }
    return begun;
  }

  @Override
  public boolean isInUse() {
    return !saving.points().isNone() || saved != null || isRecovered;
  }

  @Override
  public long savedOffset(String historyId) {
    return offsetOf(saved, historyId);
  }

  /** Returns the offset of the last snapshot that this process saved, under any replication ID. */
  public long lastSavedOffset() {
    return saved == null ? NOTHING : saved.offsetBytes();
  }

  @Override
  public void saveUpTo(String historyId, long offset) {
    boolean isRunning = saving.isInProgress() && offsetOf(started, historyId) >= offset;
    if (!isRunning && savedOffset(historyId) < offset) {
      saving.schedule();
    }
  }

  private static long offsetOf(SnapshotIdentity snapshot, String historyId) {
    return snapshot != null && snapshot.replicationId().equals(historyId)
        ? snapshot.offsetBytes()
        : NOTHING;
  }

  @Override
  public String lastFailure() {
    return lastFailure;
  }

  /** Aborts the save in progress, if any. */
  public void abort(String reason) {
    if (saving.isInProgress()) {
      saving.aborted();
      snapshots.abort(reason);
    }
  }

  /**
   * Handles FLUSHALL. With save points, the snapshot is replaced so that a restart does not restore
   * the deleted data.
   */
  public void onFlushed() {
    if (!saving.points().isNone()) {
      if (saving.isBackground()) {
        abort("FLUSHALL");
      }
      saving.schedule();
    }
  }

  /** Records that the data was just loaded, so that there are no unsaved changes. */
  public void onLoaded() {
    saving.loaded(copy.changes.getAsLong(), copy.monotonicMs.getAsLong());
  }

  /**
   * Records that the copy has started from files.
   *
   * @param savedWallMs when the snapshot file was written; 0 if that is unknown
   */
  void markRecovered(long savedWallMs) {
    saving.inheritSnapshot(copy.wallMs.getAsLong() - savedWallMs, copy.monotonicMs.getAsLong());
    isRecovered = true;
  }

  /** Starts a save if one is due. */
  public void tick() {
    if (!waiting.isEmpty()) {
      tryForeground();
      return;
    }
    long nowMs = copy.monotonicMs.getAsLong();
    if (snapshots.isOpen() || sparesFile()) {
      return;
    }
    // Refused writes cause no changes, so a save point might never end the refusal.
    boolean isRetryDue = writeRefusal() != null && saving.canStart(nowMs);
    if (requests.isPending() || saving.scheduledIsDue(nowMs) || isRetryDue) {
      begin(true);
      return;
    }
    saving
        .due(copy.changes.getAsLong(), nowMs)
        .ifPresent(point -> {
          if (begin(true)) {
            copy.log.accept(
                point.changes() + " changes in " + point.seconds() + " seconds. Saving...");
          }
        });
  }

  boolean hasWaiting() {
    return !waiting.isEmpty();
  }

  /** Whether commands of clients wait for a save in the foreground. */
  public boolean holdsCommands() {
    return !waiting.isEmpty();
  }

  /** Why writes are refused, {@code MISCONF ...}, or null. */
  public Refusal writeRefusal() {
    return !saving.lastWasOk() && settings.stopWritesOnError && !saving.points().isNone()
        ? MISCONF
        : null;
  }

  private final class Ending implements FileSnapshots.Listener {
    private final boolean background;

    Ending(boolean background) {
      this.background = background;
    }

    @Override
    public void completed(long bytes, long entries) {
      saved = started;
      requests.onSaved(saving.saves());
      lastFailure = "";
      saving.completed(
          snapshots.peakUnwrittenBytes(), copy.monotonicMs.getAsLong(), copy.wallMs.getAsLong());
      copy.log.accept("DB saved on disk: " + entries + " keys, " + bytes + " bytes");
      ended(Optional.empty());
    }

    @Override
    public void failed(String reason) {
      if (saving.isInProgress()) {
        lastFailure = reason;
        requests.onFailed(saving.saves());
        saving.failed(copy.monotonicMs.getAsLong());
        copy.log.accept("Error trying to save the DB to " + settings.path() + ": " + reason);
      } else {
        copy.log.accept("Saving the DB was aborted: " + reason);
      }
      ended(Optional.of(reason));
    }

    private void ended(Optional<String> failure) {
      if (!background) {
        waiting.poll().accept(failure);
      }
      tryForeground();
    }
  }
}
