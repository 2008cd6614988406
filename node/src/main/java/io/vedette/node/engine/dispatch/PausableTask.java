package io.vedette.node.engine.dispatch;

import io.vedette.lua.runtime.Fiber;

/**
 * A task that can pause and later resume on the same thread, as a {@link Fiber}. Without the JDK's
 * continuations, a task never pauses. A fiber would then take the task off the shard's thread, and
 * every script would pay for a new thread.
 */
public final class PausableTask {
  private static final Fiber.Scope SCOPE = new Fiber.Scope("script");

  private final Fiber fiber;
  private Throwable failure;

  private PausableTask(Runnable task) {
    this.fiber = new Fiber(SCOPE, () -> runGuarded(task));
  }

  /** Runs a task. Returns null if it finished, or a handle to {@link #resume} if it paused. */
  public static PausableTask run(Runnable task) {
    if (!Fiber.hasContinuations()) {
      task.run();
      return null;
    }
    PausableTask pausable = new PausableTask(task);
    return pausable.resume() ? null : pausable;
  }

  /** Exceptions must not cross the continuation boundary. */
  private void runGuarded(Runnable task) {
    try {
      task.run();
    } catch (Throwable e) {
      failure = e;
    }
  }

  /** Resumes the task and returns whether it has finished. */
  public boolean resume() {
    fiber.run();
    switch (failure) {
      case null -> {}
      case RuntimeException e -> throw e;
      case Error e -> throw e;
      default -> throw new IllegalStateException(failure);
    }
    return fiber.isDone();
  }

  /** Suspends the calling task until it is resumed. Does nothing if pausing is unsupported. */
  public static void pause() {
    if (Fiber.hasContinuations()) {
      SCOPE.pause();
    }
  }
}
