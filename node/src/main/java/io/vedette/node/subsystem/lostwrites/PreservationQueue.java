package io.vedette.node.subsystem.lostwrites;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.subsystem.snapshot.FileSnapshots;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * Runs the disk tasks that preserve data which a shard copy gives up, one at a time on another
 * thread. No snapshot and no AOF base starts until all have ended. Only those replace data files,
 * so a crash leaves the data either in the old files or in its new place. Replication continues
 * meanwhile. Confined to the shard's thread.
 */
public final class PreservationQueue {
  private record Ended(SubsystemMessage result) implements SubsystemMessage {}

  private final ShardCopyContext copy;
  private final Executor disk;

  /** The queued tasks. The first one is running. */
  private final Queue<Supplier<SubsystemMessage>> tasks = new ArrayDeque<>();

  /**
   * Creates the queue.
   *
   * @param executor replaces the actors that run the tasks, if present
   */
  public PreservationQueue(
      ShardCopyContext copy, FileSnapshots snapshots, Optional<Executor> executor) {
    this.copy = copy;
    this.disk = executor.orElse(task -> PreservationActor.start(copy.ports(), task));
    snapshots.holdWhile(() -> !tasks.isEmpty());
    copy.messages().register(Ended.class, this::onEnded);
  }

  /** Returns an executor for other blocking tasks of the copy, which hold no snapshot back. */
  public Executor disk() {
    return disk;
  }

  /** Adds a task, whose result goes to the copy. It must report a failure instead of throwing. */
  void add(Supplier<SubsystemMessage> task) {
    tasks.add(task);
    if (tasks.size() == 1) {
      start(task);
    }
  }

  private void start(Supplier<SubsystemMessage> task) {
    disk.execute(() -> copy.ports().inbox().tell(new Ended(task.get())));
  }

  private void onEnded(Ended ended) {
    tasks.remove();
    if (!tasks.isEmpty()) {
      start(tasks.element());
    }
    copy.messages().dispatch(ended.result());
  }
}
