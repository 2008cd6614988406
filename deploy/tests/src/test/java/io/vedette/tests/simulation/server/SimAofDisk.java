package io.vedette.tests.simulation.server;

import io.vedette.node.subsystem.aof.AofDisk;
import io.vedette.node.subsystem.aof.AofFilesAccess;
import io.vedette.node.subsystem.aof.AofTask;
import io.vedette.node.subsystem.aof.AofTaskResult;
import io.vedette.node.subsystem.aof.LoopWritePolicyAccess;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.tests.simulation.world.ProtocolEvent;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Runs the tasks of the real append-only file on the simulated disk, with latency. */
final class SimAofDisk implements AofDisk {
  private static final long WRITE_US = 50;

  private final SimCopy copy;
  private final AofFilesAccess files;
  private final LoopWritePolicyAccess policy;
  private int runningTasks;

  /** The checks that wait for the files to be opened again; null while none has to. */
  private List<Runnable> queuedChecks;

  private long timers;
  private long completedFsyncs;

  SimAofDisk(SimCopy copy, Path directory) {
    this.copy = copy;
    this.policy = copy.node().loopWrites().policy();
    this.files =
        new AofFilesAccess(
            directory.resolve("appendonlydir"),
            "appendonly.aof",
            copy.node().disk()::freeBytes,
            copy.node().spaceShortages());
  }

  @Override
  public void adoptFiles(boolean hasReadFiles) {
    files.adopt(hasReadFiles);
  }

  @Override
  public void onBaseCreated(String name) throws IOException {
    files.onBaseCreated(name);
  }

  @Override
  public void submit(long chain, AofTask task) {
    boolean isSynced =
        task instanceof AofTask.Write write ? write.fsync() == AofTask.Fsync.INLINE : task.syncs();
    long syncUs = isSynced ? copy.node().fsyncUs() + copy.node().fsyncStallUs() : 0;
    long dueUs = copy.node().scheduler().nowUs() + WRITE_US + syncUs;
    long loopBusyUs = copy.node().totalBusyUs();
    runningTasks++;
    if (task instanceof AofTask.Reopen) {
      queuedChecks = new ArrayList<>();
    }
    if (isSynced) {
      copy.node()
          .network()
          .report(
              new ProtocolEvent(ProtocolEvent.Kind.FSYNC, copy.node(), copy.node(), copy.shard()));
    }
    copy.afterDiskAccess(
        WRITE_US + syncUs,
        () -> {
          // The disk has its own thread, so a long command does not make an fsync look slow.
          long lateUs = copy.node().scheduler().nowUs() - dueUs;
          long waitedForLoopUs = copy.node().totalBusyUs() - loopBusyUs;
          long stalledUs = Math.max(0, lateUs - waitedForLoopUs);
          if (!isSynced && task instanceof AofTask.Write write) {
            policy.onWritten(write, copy.monotonicNs() - stalledUs * 1000, copy.monotonicNs());
          }
          long fsyncsBefore = files.completedFsyncs();
          AofTaskResult done = files.run(chain, task);
          if (task instanceof AofTask.Reopen) {
            List<Runnable> checks = queuedChecks;
            queuedChecks = null;
            checks.forEach(Runnable::run);
          }
          if (done.separateSync() != null) {
            submit(chain, done.separateSync());
          }
          afterFsyncs(
              files.completedFsyncs() - fsyncsBefore,
              () -> {
                runningTasks--;
                complete(done, isSynced ? syncUs + stalledUs : 0);
              });
        });
  }

  /** The kernel answers from its caches, so a check takes no time on the disk. */
  @Override
  public void submitCheck(long chain, AofTask.Check check) {
    if (queuedChecks != null) {
      queuedChecks.add(() -> submitCheck(chain, check));
      return;
    }
    AofTaskResult done = files.run(chain, check);
    if (done.isReported()) {
      copy.execute(() -> complete(done, 0));
    }
  }

  /** Follows {@code AofAdapter}: a master sends a block to its replicas before it writes it. */
  @Override
  public boolean trySubmitToLoop(long chain, AofTask.Write write) {
    if (runningTasks > 0 || !isCheap(write)) {
      return false;
    }
    Replication stream = copy.parts().replication();
    if (!stream.isReplica() && stream.hasEverHadReplicas()) {
      copy.node().schedule(WRITE_US, () -> writeIfCheap(chain, write));
    } else {
      writeIfCheap(chain, write);
    }
    return true;
  }

  private boolean isCheap(AofTask.Write write) {
    return copy.node().allowsLoopWrites() && files.isCheap(write, policy);
  }

  private void writeIfCheap(long chain, AofTask.Write write) {
    if (!isCheap(write)) {
      submit(chain, write);
      return;
    }
    long startNs = copy.monotonicNs();
    copy.node()
        .loopWrites()
        .run(
            copy,
            () -> {
              AofTaskResult done = files.run(chain, write);
              policy.onWritten(write, startNs, copy.monotonicNs());
              copy.execute(() -> complete(done, 0));
            });
  }

  /**
   * Counts the first fsync of a task, whose time has passed, and waits for the others on a slow
   * disk.
   */
  private void afterFsyncs(long fsyncs, Runnable then) {
    completedFsyncs += Math.min(1, fsyncs);
    if (fsyncs > 1 && copy.node().slowFsyncUs() > 0) {
      copy.afterDiskAccess(copy.node().slowFsyncUs(), () -> afterFsyncs(fsyncs - 1, then));
    } else {
      then.run();
    }
  }

  @Override
  public long completedFsyncs() {
    return completedFsyncs;
  }

  /** Reports the result with the virtual duration of the fsync in place of the measured one. */
  private void complete(AofTaskResult done, long syncUs) {
    if (done.failure() != null && !copy.node().disk().mayFail()) {
      copy.fail("AOF task failed on a healthy disk: " + done.failure());
    }
    copy.parts()
        .appendOnly()
        .done(
            new AofTaskResult(
                done.chain(),
                done.task(),
                done.failure(),
                done.syncFailed(),
                done.filesChanged(),
                syncUs * 1000,
                done.fileBytes(),
                done.usedSequences(),
                done.spaceShortage()));
  }

  /** Submits the task and reports a timeout, because the simulation's only thread cannot block. */
  @Override
  public boolean submitAndAwait(long chain, AofTask task, long maxNs) {
    submit(chain, task);
    return false;
  }

  @Override
  public void wakeAfter(long delayNs) {
    long timer = delayNs > 0 ? ++timers : 0;
    copy.after(
        Math.ceilDiv(delayNs, 1000),
        () -> {
          if (timer == 0 || timer == timers) {
            copy.parts().appendOnly().onWakeUp();
          }
        });
  }
}
