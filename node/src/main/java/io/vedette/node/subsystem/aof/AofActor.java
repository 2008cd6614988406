package io.vedette.node.subsystem.aof;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.function.Consumer;

/**
 * Performs the I/O of an append-only file on a dedicated disk thread. It executes {@link AofTask}s
 * in order and returns a result for each. {@link AofCleanupActor} deletes obsolete files.
 *
 * <p>Supervision: a failed task is reported in its result, and after any other non-fatal failure
 * the actor resumes with its open file, because the shard waits for the results of later tasks.
 */
public final class AofActor extends AbstractOnMessageBehavior<AofActor.Message> {
  public sealed interface Message {}

  /**
   * A task of a chain; see {@link AofTask}.
   *
   * @param awaited whether the shard's thread waits for it
   */
  public record Work(long chain, AofTask task, boolean awaited) implements Message {}

  /** A check, which nothing waits for on the shard's thread. */
  record Inspect(long chain, AofTask.Check task) implements Message {}

  private final TimedAofFiles disk;
  private final Consumer<AofTaskResult> shard;
  private final DiskWait wait;
  private ActorRef<FileStamp> unlisted;

  private AofActor(
      ActorContext<Message> context,
      TimedAofFiles disk,
      Consumer<AofTaskResult> shard,
      DiskWait wait) {
    super(context);
    this.disk = disk;
    this.shard = shard;
    this.wait = wait;
  }

  /**
   * Creates an actor that does I/O in one AOF directory. Spawn it on a dispatcher with a dedicated
   * thread.
   *
   * @param shard receives the results
   * @param wait where the shard's thread waits for some of the results
   */
  static Behavior<Message> create(
      TimedAofFiles disk, Consumer<AofTaskResult> shard, DiskWait wait) {
    disk.files().retain();
    Behavior<Message> actor = Behaviors.setup(context -> new AofActor(context, disk, shard, wait));
    return Behaviors.supervise(actor).onFailure(Throwable.class, SupervisorStrategy.resume());
  }

  @Override
  public Behavior<Message> onMessage(Message message) {
    switch (message) {
      case Work work -> {
        try {
          run(work);
        } finally {
          wait.onFinished();
        }
      }
      case Inspect(long chain, AofTask.Check task) -> {
        AofTaskResult result = disk.files().run(chain, task);
        if (result.isReported()) {
          shard.accept(result);
        }
      }
    }
    return this;
  }

  @Override
  public Behavior<Message> onSignal(Signal signal) {
    if (signal instanceof PostStop) {
      disk.files().release();
    }
    return this;
  }

  private void run(Work work) {
    AofTaskResult result = run(work.chain, work.task);
    if (work.awaited) {
      wait.answered();
    }
    if (result.separateSync() != null) {
      run(work.chain, result.separateSync());
    }
    if (work.task.syncs()) {
      disk.files().prepareNext(work.task);
      disk.files().takeUnlisted().forEach(this::delete);
    }
  }

  private AofTaskResult run(long chain, AofTask task) {
    AofTaskResult result = disk.run(chain, task);
    shard.accept(result);
    return result;
  }

  private void delete(FileStamp file) {
    if (unlisted == null) {
      unlisted =
          getContext()
              .spawn(AofCleanupActor.create(), "unlisted-files", DispatcherSelector.blocking());
    }
    unlisted.tell(file);
  }
}
