package io.vedette.node.subsystem.aof;

/**
 * Chooses the next {@link AofTask} and processes its result. At most one write and one fsync are in
 * flight. Confined to the shard's thread.
 */
final class AofTaskScheduler {
  private final AofLifecycle lifecycle;
  private final AofWriter writer;
  private final AofDisk disk;
  private final AofListener listener;
  private long submitted;
  private int awaitedChecks;

  /** The number of the task in flight that prevents a write, counted from 1; 0 if there is none. */
  private long writeTask;

  /** The number of the task in flight that includes an fsync; 0 if there is none. */
  private long syncTask;

  /** The rewrite for which an incremental file is being started; 0 for none. */
  private long switchingFor;

  AofTaskScheduler(AofLifecycle lifecycle, AofDisk disk, AofListener listener) {
    this.lifecycle = lifecycle;
    this.writer = lifecycle.writer();
    this.disk = disk;
    this.listener = listener;
  }

  /** Whether a task is in flight. */
  boolean isBusy() {
    return writeTask != 0 || syncTask != 0;
  }

  boolean canWrite() {
    return writeTask == 0;
  }

  boolean isSyncing() {
    return syncTask != 0;
  }

  /** Identifies the current disk operation of the oldest task in flight; 0 if there is none. */
  long runningOperation() {
    return operationOf(syncTask != 0 ? syncTask : writeTask);
  }

  /** Identifies the disk operation that prevents a write; 0 if there is none. */
  long runningWrite() {
    return operationOf(writeTask);
  }

  /**
   * All terms only grow, so the sum changes with each task and with each system call inside a task.
   */
  private long operationOf(long task) {
    // A write that runs beside an fsync shows no progress of that fsync.
    long parts = task == writeTask ? disk.writtenParts() : 0;
    return task == 0 ? 0 : task + disk.completedFsyncs() + parts;
  }

  void submit(AofTask task) {
    onSubmitted(task);
    disk.submit(lifecycle.chainNumber(), task);
  }

  /** Submits a task and blocks for at most {@code maxNs}; returns whether it has finished. */
  boolean submitAndAwait(AofTask task, long maxNs) {
    onSubmitted(task);
    return disk.submitAndAwait(lifecycle.chainNumber(), task, maxNs);
  }

  /** Submits a check, which does not count as a task in flight. */
  void check(boolean isAwaited) {
    awaitedChecks += isAwaited ? 1 : 0;
    disk.submitCheck(lifecycle.chainNumber(), new AofTask.Check(isAwaited));
  }

  boolean awaitsCheck() {
    return awaitedChecks > 0;
  }

  /** See {@link AofDisk#trySubmitToLoop}. */
  boolean trySubmitToLoop(AofTask.Write write) {
    boolean isSubmitted = disk.trySubmitToLoop(lifecycle.chainNumber(), write);
    if (isSubmitted) {
      onSubmitted(write);
    }
    return isSubmitted;
  }

  private void onSubmitted(AofTask task) {
    submitted++;
    writeTask = allowsWrites(task) ? writeTask : submitted;
    syncTask = task.syncs() ? submitted : syncTask;
  }

  private static boolean allowsWrites(AofTask task) {
    return task instanceof AofTask.Sync || task instanceof AofTask.Install;
  }

  /**
   * Returns the next disk task, or null.
   *
   * @param timed false while the fsync policy is suspended
   * @param isPromised whether an {@link FsyncPromise} binds
   */
  AofTask next(boolean timed, boolean isPromised, long nowNs) {
    AofTask task = writer.mustRepeat() || isSyncing() ? null : nextOfChain();
    return task == null ? writer.next(timed, isPromised, nowNs) : task;
  }

  /** Returns the next task that changes the set of files, or null. */
  private AofTask nextOfChain() {
    AofRotationPoint cut = writer.takeRotationPoint();
    if (cut instanceof AofRotationPoint.NextIncrement next) {
      boolean listed = lifecycle.chain().isManifestCommitted();
      if (listed) {
        writer.fsyncScheduler().onSyncStarted();
      }
      switchingFor = next.rewrite();
      return new AofTask.Increment(lifecycle.chain().takeIncrement(), next.head(), listed);
    }
    if (cut != null) {
      writer.fsyncScheduler().onSyncStarted();
      return new AofTask.Close(cut.offset());
    }
    if (lifecycle.rewrite().isComplete()) {
      writer.fsyncScheduler().onSyncStarted();
      return new AofTask.Install(
          lifecycle.chain().rewritten(), writer.fsyncScheduler().writtenOffset());
    }
    return null;
  }

  /** Handles the result of a task in flight. */
  void done(AofTaskResult done) {
    if (done.task() instanceof AofTask.Check(boolean isAwaited)) {
      awaitedChecks -= isAwaited ? 1 : 0;
      if (done.filesChanged() && done.chain() == lifecycle.chainNumber() && lifecycle.isOn()) {
        lifecycle.filesChanged(done.failure());
      }
      return;
    }
    boolean endsSync = done.task().syncs() && done.separateSync() == null;
    writeTask = allowsWrites(done.task()) ? writeTask : 0;
    syncTask = endsSync ? 0 : syncTask;
    writer.synced(done.syncNs());
    if (done.chain() != lifecycle.chainNumber()) {
      return;
    }
    // The result of a task that runs beside writes may be outdated.
    if (!allowsWrites(done.task())) {
      onSpaceReported(done.spaceShortage());
    }
    if (endsSync && !done.succeeded()) {
      writer.fsyncScheduler().syncFailed();
    }
    if (done.filesChanged() && !lifecycle.isClosing()) {
      lifecycle.filesChanged(done.failure());
    } else if (done.syncFailed() || done.filesChanged()) {
      failed(done.failure());
    } else {
      done(done, done.task());
    }
  }

  private void onSpaceReported(String shortage) {
    boolean lackedSpace = lifecycle.errorState().lacksSpace();
    lifecycle.errorState().setSpaceShortage(shortage);
    if (shortage != null && !lackedSpace) {
      listener.warn("Writes are refused until space can be reserved for the AOF: " + shortage);
      lifecycle.onSpaceShortage(shortage);
    } else if (shortage == null && lackedSpace) {
      listener.logInfo("Writes are no longer refused for lack of disk space.");
    }
  }

  /** Handles a failure that leaves the open incremental file unreliable. */
  private void failed(String reason) {
    if (lifecycle.isClosing()) {
      lifecycle.onClosed(reason);
    } else {
      lifecycle.fileLost(reason);
    }
  }

  private void done(AofTaskResult done, AofTask task) {
    String failure = done.failure();
    switch (task) {
      case AofTask.Write write -> {
        if (failure == null) {
          written(write, done.fileBytes());
        } else {
          writeFailed(write, failure);
        }
      }
      case AofTask.Increment increment -> {
        if (failure == null) {
          began(increment, done.fileBytes());
        } else {
          lifecycle.incrementFailed(switchingFor, failure);
        }
      }
      case AofTask.Install install -> {
        if (failure == null) {
          lifecycle.onInstalled(install.manifest(), install.offset());
        } else {
          lifecycle.rewriteFailed(failure);
        }
      }
      case AofTask.Close close -> {
        if (failure == null) {
          lifecycle.onSynced(close.offset());
        }
        lifecycle.onClosed(failure);
      }
      case AofTask.Sync _, AofTask.Reopen _, AofTask.Prepare _ when failure != null ->
          failed(failure);
      case AofTask.Sync sync -> lifecycle.onSynced(sync.offset());
      case AofTask.Reopen reopen -> {
        lifecycle.chain().skipTo(done.usedSequences());
        lifecycle.chain().grown(done.fileBytes());
        lifecycle.onSynced(reopen.offset());
      }
      case AofTask.Prepare _ -> lifecycle.prepared(done.usedSequences());
      case AofTask.Reserve _,
          AofTask.Check _,
          AofTask.RecordPromise _,
          AofTask.RemovePromise _ -> {}
    }
  }

  private void written(AofTask.Write write, long fileBytes) {
    lifecycle.chain().grown(fileBytes);
    if (writer.written(write)) {
      listener.logInfo("AOF write error looks solved, the server can write again.");
    }
    lifecycle.onWritten(write.history(), write.endOffset());
    if (write.fsync() == AofTask.Fsync.INLINE) {
      lifecycle.onSynced(write.endOffset());
    }
  }

  private void writeFailed(AofTask.Write write, String reason) {
    if (lifecycle.isClosing() || lifecycle.isFresh()) {
      failed(reason);
      return;
    }
    boolean first = lifecycle.errorState().isHealthy();
    writer.writeFailed(write, reason);
    if (first) {
      listener.warn("Error writing to the AOF file: " + reason);
      // The disk may stay full indefinitely, so do not keep clients waiting for this write.
      listener.onDurabilityLost();
    }
  }

  private void began(AofTask.Increment increment, long fileBytes) {
    lifecycle.chain().continued(increment.manifest(), fileBytes);
    lifecycle.rewrite().switched(switchingFor);
    writer.onIncrementCreated();
    lifecycle.onWritten(increment.head(), increment.head().streamOffset());
    if (lifecycle.chain().isManifestCommitted()) {
      // The previous file was fsynced completely.
      lifecycle.onSynced(writer.fsyncScheduler().writtenOffset());
    }
  }
}
