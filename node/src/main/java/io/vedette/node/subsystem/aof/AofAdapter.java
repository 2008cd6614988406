package io.vedette.node.subsystem.aof;

import akka.actor.typed.DispatcherSelector;
import io.vedette.control.LoopDispatchers;
import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.runtime.ShardInbox;
import io.vedette.node.engine.runtime.ShardRuntime;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Sends tasks from the shard's thread to two {@link AofActor}s, so that a write never queues behind
 * an fsync. The results go to the copy. Each actor starts with its first task, so a copy without an
 * append-only file has no disk thread.
 */
public final class AofAdapter implements AofDisk {
  private final class Worker {
    private final String name;
    private final DiskWait wait = new DiskWait();
    private ChildActorsAdapter.Child<AofActor.Message> actor;

    Worker(String name) {
      this.name = name;
    }

    void tell(AofActor.Work work) {
      if (actor == null) {
        actor =
            children.spawn(
                AofActor.create(files, inbox::tell, wait),
                name,
                DispatcherSelector.fromConfig(LoopDispatchers.DISK));
      }
      actor.tell(work);
    }
  }

  private final AofFiles files;
  private final ChildActorsAdapter children;
  private final ScheduledExecutorService loop;
  private final ShardInbox inbox;
  private final Runnable wake;
  private final Worker syncs = new Worker("append-only-file");
  private final Worker writes = new Worker("append-only-file-writes");
  private Future<?> timer = CompletableFuture.completedFuture(null);

  /**
   * Creates the disk adapter for one AOF directory.
   *
   * @param fileName the prefix of all file names
   */
  AofAdapter(Path directory, String fileName, ShardRuntime ports) {
    this.files = new AofFiles(directory, fileName);
    this.children = ports.children();
    this.loop = ports.loop();
    this.inbox = ports.inbox();
    this.wake = () -> inbox.tell(AofMessage.WakeUp.INSTANCE);
  }

  @Override
  public void submit(long chain, AofTask task) {
    Worker worker = task.syncs() ? syncs : writes;
    worker.wait.onAsyncTask();
    worker.tell(new AofActor.Work(chain, task, false));
  }

  @Override
  public boolean submitAndAwait(long chain, AofTask task, long maxNs) {
    Worker worker = task.syncs() ? syncs : writes;
    worker.wait.begin();
    worker.tell(new AofActor.Work(chain, task, true));
    return worker.wait.await(maxNs);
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
    return files.completedFsyncs();
  }
}
