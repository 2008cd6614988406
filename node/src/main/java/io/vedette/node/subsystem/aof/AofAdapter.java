package io.vedette.node.subsystem.aof;

import akka.actor.typed.DispatcherSelector;
import io.vedette.control.LoopDispatchers;
import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.runtime.ShardInbox;
import io.vedette.node.engine.runtime.ShardRuntime;
import java.nio.file.Path;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Sends tasks from the shard's thread to {@link AofActor} and has the results sent to the copy. The
 * actor starts with the first task, so a copy without an append-only file has no disk thread.
 */
public final class AofAdapter implements AofDisk {
  private final Path directory;
  private final String fileName;
  private final ChildActorsAdapter children;
  private final ScheduledExecutorService loop;
  private final ShardInbox inbox;
  private final Runnable wake;
  private final DiskWait wait = new DiskWait();
  private ChildActorsAdapter.Child<AofActor.Message> disk;

  /**
   * Creates the disk adapter for one AOF directory.
   *
   * @param fileName the prefix of all file names
   */
  AofAdapter(Path directory, String fileName, ShardRuntime ports) {
    this.directory = directory;
    this.fileName = fileName;
    this.children = ports.children();
    this.loop = ports.loop();
    this.inbox = ports.inbox();
    this.wake = () -> inbox.tell(AofMessage.WakeUp.INSTANCE);
  }

  @Override
  public void submit(long chain, AofTask task) {
    wait.onAsyncTask();
    disk().tell(new AofActor.Work(chain, task, false));
  }

  @Override
  public boolean submitAndAwait(long chain, AofTask task, long maxNs) {
    wait.begin();
    disk().tell(new AofActor.Work(chain, task, true));
    return wait.await(maxNs);
  }

  private ChildActorsAdapter.Child<AofActor.Message> disk() {
    if (disk == null) {
      disk =
          children.spawn(
              AofActor.create(directory, fileName, inbox::tell, wait),
              "append-only-file",
              DispatcherSelector.fromConfig(LoopDispatchers.DISK));
    }
    return disk;
  }

  @Override
  public void wakeAfter(long delayNs) {
    if (delayNs <= 0) {
      wake.run();
    } else {
      loop.schedule(wake, delayNs, TimeUnit.NANOSECONDS);
    }
  }
}
