package io.vedette.node.subsystem.aof;

import akka.actor.typed.DispatcherSelector;
import io.vedette.control.LoopDispatchers;
import io.vedette.control.lease.LoopWriteMonitor;
import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.runtime.ShardInbox;
import io.vedette.node.engine.runtime.ShardRuntime;
import io.vedette.transport.AfterOutput;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Sends tasks from the shard's thread to two {@link AofActor}s, so that a write never queues behind
 * an fsync. Cheap writes stay on the shard's thread. The results go to the copy. Each actor starts
 * with its first task, so a copy without an append-only file has no disk thread.
 */
public final class AofAdapter implements AofDisk {
  /** With a policy for each copy, a slow disk would block the loop once per copy. */
  private static final ThreadLocal<LoopWritePolicy> POLICY_OF_LOOP =
      ThreadLocal.withInitial(LoopWritePolicy::new);

  private final class Worker {
    private final String name;
    private final DiskWait wait = new DiskWait();
    private ChildActorsAdapter.Child<AofActor.Message> actor;

    Worker(String name) {
      this.name = name;
    }

    void tell(AofActor.Message work) {
      if (actor == null) {
        actor =
            children.spawn(
                AofActor.create(disk, inbox::tell, wait),
                name,
                DispatcherSelector.fromConfig(LoopDispatchers.DISK));
      }
      actor.tell(work);
    }
  }

  private final TimedAofFiles disk;
  private final BooleanSupplier feedsReplicas;
  private final Executor afterOutput;
  private final LoopWriteMonitor loopMonitor = LoopWriteMonitor.ofCurrentThread();
  private final ChildActorsAdapter children;
  private final ScheduledExecutorService loop;
  private final ShardInbox inbox;
  private final Runnable wake;
  private final Worker syncs = new Worker("append-only-file");
  private final Worker writes = new Worker("append-only-file-writes");
  private Future<?> timer = CompletableFuture.completedFuture(null);

  AofAdapter(AofFiles files, ShardRuntime ports, BooleanSupplier feedsReplicas) {
    this(new TimedAofFiles(files, POLICY_OF_LOOP.get()), ports, feedsReplicas);
  }

  AofAdapter(TimedAofFiles disk, ShardRuntime ports, BooleanSupplier feedsReplicas) {
    this.disk = disk;
    this.feedsReplicas = feedsReplicas;
    this.afterOutput = AfterOutput.of(ports.loop());
    this.children = ports.children();
    this.loop = ports.loop();
    this.inbox = ports.inbox();
    this.wake = () -> inbox.tell(AofMessage.WakeUp.INSTANCE);
  }

  @Override
  public void adoptFiles(boolean hasReadFiles) {
    disk.files().adopt(hasReadFiles);
  }

  @Override
  public void onBaseCreated(String name) throws IOException {
    disk.files().onBaseCreated(name);
  }

  @Override
  public void submit(long chain, AofTask task) {
    Worker worker = task.syncs() ? syncs : writes;
    worker.wait.onAsyncTask();
    worker.tell(new AofActor.Work(chain, task, false));
  }

  @Override
  public void submitCheck(long chain, AofTask.Check check) {
    syncs.tell(new AofActor.Inspect(chain, check));
  }

  @Override
  public boolean submitAndAwait(long chain, AofTask task, long maxNs) {
    Worker worker = task.syncs() ? syncs : writes;
    worker.wait.begin();
    worker.tell(new AofActor.Work(chain, task, true));
    return worker.wait.await(maxNs);
  }

  @Override
  public boolean trySubmitToLoop(long chain, AofTask.Write write) {
    // A write can wait for a running fsync of its file.
    if (!syncs.wait.isIdle() || !disk.isCheap(write)) {
      return false;
    }
    if (feedsReplicas.getAsBoolean()) {
      if (writes.actor == null) {
        // A deferred write may need this actor, which can start only while the copy handles a
        // message.
        return false;
      }
      // The replicas get the block first, so that all copies write it at the same time.
      afterOutput.execute(() -> writeDeferred(chain, write));
    } else {
      writeOnLoop(chain, write);
    }
    return true;
  }

  /** Checks again, because the write of another copy may have been slow meanwhile. */
  private void writeDeferred(long chain, AofTask.Write write) {
    if (disk.isCheap(write)) {
      writeOnLoop(chain, write);
    } else {
      submit(chain, write);
    }
  }

  private void writeOnLoop(long chain, AofTask.Write write) {
    long startNs = System.nanoTime();
    loopMonitor.onWriteStarted();
    AofTaskResult result = disk.run(chain, write);
    long sampledMs = loopMonitor.onWriteEnded();
    long tookNs = System.nanoTime() - startNs;
    if (tookNs >= LoopWritePolicy.BLOCKED_NS) {
      inbox.tell(new AofMessage.LoopWasBlocked(TimeUnit.NANOSECONDS.toMillis(tookNs), sampledMs));
    }
    inbox.tell(result);
  }

  @Override
  public void wakeAfter(long delayNs) {
    if (delayNs <= 0) {
      wake.run();
    } else {
      timer.cancel(false);
      timer = loop.schedule(wake, delayNs, TimeUnit.NANOSECONDS);
    }
  }

  @Override
  public long completedFsyncs() {
    return disk.files().completedFsyncs();
  }

  @Override
  public long writtenParts() {
    return disk.files().writtenParts();
  }
}
