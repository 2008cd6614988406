package io.vedette.transport;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;

/**
 * Runs tasks on an event loop after it has passed its pending output to the kernel. With io_uring,
 * a flush only queues the output, so an ordinary task would delay it. Confined to the loop's
 * thread.
 */
public final class AfterOutput implements Executor {
  private final Queue<Runnable> tasks = new ArrayDeque<>();

  AfterOutput() {}

  /**
   * Returns the instance of an event loop, or the loop itself if no {@link Transport} has created
   * it.
   */
  public static Executor of(Executor loop) {
    return EventLoopThreads.afterOutput(loop);
  }

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
  }

  void submitTo(Executor loop) {
    for (Runnable task; (task = tasks.poll()) != null; ) {
      loop.execute(task);
    }
  }
}
