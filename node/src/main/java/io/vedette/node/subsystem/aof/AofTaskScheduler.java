package io.vedette.node.subsystem.aof;

/**
 * Chooses the next {@link AofTask} for the disk thread and processes its result. At most one task
 * is in flight. Confined to the shard's thread.
 */
final class AofTaskScheduler {
  private final AofLifecycle lifecycle;
  private final AofWriter writer;
  private final AofDisk disk;
  private final AofListener listener;
  private boolean busy;
  private long submitted;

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
    return busy;
  }

  /** Returns the number of the task in flight, counted from 1; 0 if there is none. */
  long runningTask() {
    return busy ? submitted : 0;
  }

  void submit(AofTask task) {
    busy = true;
    submitted++;
    disk.submit(lifecycle.chainNumber(), task);
  }

  /** Submits a task and blocks for at most {@code maxNs}; returns whether it has finished. */
  boolean submitAndAwait(AofTask task, long maxNs) {
    busy = true;
    submitted++;
    return disk.submitAndAwait(lifecycle.chainNumber(), task, maxNs);
  }

  /**
   * Returns the next disk task, or null.
   *
   * @param timed false while the fsync policy is suspended
   */
  AofTask next(boolean timed, long nowNs) {
    AofTask task = writer.mustRepeat() ? null : nextOfChain();
    return task == null ? writer.next(timed, nowNs) : task;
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

  /** Handles the result of the task in flight. */
  void done(AofTaskResult done) {
    busy = false;
    writer.synced(done.syncNs());
    if (done.chain() != lifecycle.chainNumber()) {
      return;
    }
    if (!done.succeeded()) {
      writer.fsyncScheduler().syncFailed();
    }
    if (done.syncFailed()) {
      failed(done.failure());
    } else {
      done(done, done.task());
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
        lifecycle.chain().grown(done.fileBytes());
        lifecycle.onSynced(reopen.offset());
      }
      case AofTask.Prepare _ -> lifecycle.prepared(done.activeManifest());
    }
  }

  private void written(AofTask.Write write, long fileBytes) {
    lifecycle.chain().grown(fileBytes);
    if (writer.written(write)) {
      listener.logInfo("AOF write error looks solved, the server can write again.");
    }
    if (write.sync()) {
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
    if (lifecycle.chain().isManifestCommitted()) {
      // The previous file was fsynced completely.
      lifecycle.onSynced(writer.fsyncScheduler().writtenOffset());
    }
  }
}
