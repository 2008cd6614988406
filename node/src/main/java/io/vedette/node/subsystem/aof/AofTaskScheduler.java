package io.vedette.node.subsystem.aof;

/**
 * Chooses the next {@link AofTask} for the disk thread and processes its result. At most one task
 * is in flight. Confined to the shard's thread.
 */
final class AofTaskScheduler {
  private final AofLifecycle life;
  private final AofWriter writer;
  private final AofDisk disk;
  private final AofListener listener;
  private boolean busy;
  private long submitted;

  /** The rewrite that the increment which is being begun is half of; 0: of none. */
  private long switchingFor;

  AofTaskScheduler(AofLifecycle life, AofDisk disk, AofListener listener) {
    this.life = life;
    this.writer = life.writer();
    this.disk = disk;
    this.listener = listener;
  }

  /** Whether a task is on its way. */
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
    disk.submit(life.chainNumber(), task);
  }

  /** The same, and rests until it is done, no longer than this; returns whether it is. */
  boolean submitAndAwait(AofTask task, long maxNs) {
    busy = true;
    submitted++;
    return disk.submitAndAwait(life.chainNumber(), task, maxNs);
  }

  /**
   * The next task of the disk, which is free, or null.
   *
   * @param timed whether the policy's own fsyncs are due
   */
  AofTask next(boolean timed, long nowNs) {
    AofTask task = writer.mustRepeat() ? null : nextOfChain();
    return task == null ? writer.next(timed, nowNs) : task;
  }

  /** A task that changes which files there are, or null. */
  private AofTask nextOfChain() {
    AofRotationPoint cut = writer.takeRotationPoint();
    if (cut instanceof AofRotationPoint.NextIncrement next) {
      boolean listed = life.chain().isInForce();
      if (listed) {
        writer.fsyncScheduler().onSyncStarted();
      }
      switchingFor = next.rewrite();
      return new AofTask.Increment(life.chain().takeIncrement(), next.head(), listed);
    }
    if (cut != null) {
      writer.fsyncScheduler().onSyncStarted();
      return new AofTask.Close(cut.offset());
    }
    if (life.rewrite().isComplete()) {
      writer.fsyncScheduler().onSyncStarted();
      return new AofTask.Install(life.chain().rewritten(), writer.fsyncScheduler().writtenOffset());
    }
    return null;
  }

  /** The disk has ended its task. */
  void done(AofTaskResult done) {
    busy = false;
    writer.synced(done.syncNs());
    if (done.chain() != life.chainNumber()) {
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

  /** The open increment cannot be relied on any more. */
  private void failed(String reason) {
    if (life.isClosing()) {
      life.onClosed(reason);
    } else {
      life.fileLost(reason);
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
          life.incrementFailed(switchingFor, failure);
        }
      }
      case AofTask.Install install -> {
        if (failure == null) {
          life.onInstalled(install.manifest(), install.offset());
        } else {
          life.rewriteFailed(failure);
        }
      }
      case AofTask.Close close -> {
        if (failure == null) {
          life.onSynced(close.offset());
        }
        life.onClosed(failure);
      }
      case AofTask.Sync _, AofTask.Reopen _, AofTask.Prepare _ when failure != null ->
          failed(failure);
      case AofTask.Sync sync -> life.onSynced(sync.offset());
      case AofTask.Reopen reopen -> {
        life.chain().grown(done.fileBytes());
        life.onSynced(reopen.offset());
      }
      case AofTask.Prepare _ -> life.prepared(done.inForce());
    }
  }

  private void written(AofTask.Write write, long fileBytes) {
    life.chain().grown(fileBytes);
    if (writer.written(write)) {
      listener.logInfo("AOF write error looks solved, the server can write again.");
    }
    if (write.sync()) {
      life.onSynced(write.endOffset());
    }
  }

  private void writeFailed(AofTask.Write write, String reason) {
    if (life.isClosing() || life.isFresh()) {
      failed(reason);
      return;
    }
    boolean first = life.errorState().isHealthy();
    writer.writeFailed(write, reason);
    if (first) {
      listener.warn("Error writing to the AOF file: " + reason);
      // The disk may stay full indefinitely, so do not keep clients waiting for this write.
      listener.onDurabilityLost();
    }
  }

  private void began(AofTask.Increment increment, long fileBytes) {
    life.chain().continued(increment.manifest(), fileBytes);
    life.rewrite().switched(switchingFor);
    if (life.chain().isInForce()) {
      // The file before it was synced to its end.
      life.onSynced(writer.fsyncScheduler().writtenOffset());
    }
  }
}
