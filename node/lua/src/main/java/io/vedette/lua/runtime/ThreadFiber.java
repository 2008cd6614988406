package io.vedette.lua.runtime;

import java.util.concurrent.locks.LockSupport;

/**
 * A fiber backed by a platform thread, for JVMs in which continuations are not accessible. The
 * thread runs only while its caller waits, so the two never access data concurrently. A fiber that
 * does not run to completion must be {@linkplain #end ended}.
 */
final class ThreadFiber {
  private static final long ROOT_CHECK_NS = 1_000_000_000;
  private static final ThreadLocal<ThreadFiber> CURRENT = new ThreadLocal<>();

  /** Unwinds the stack of an aborted fiber. */
  private static final class Ended extends Error {
    private static final long serialVersionUID = 1L;

    Ended() {
      super("ended", null, false, false);
    }
  }

  private final Fiber.Scope scope;
  private final Runnable body;
  private final Thread thread = Thread.ofPlatform().daemon().name("lua").unstarted(this::work);
  private volatile Thread runner;

  /** The runner of the outermost fiber. */
  private volatile Thread root;

  /** The fiber that runs this one; null if there is none. */
  private volatile ThreadFiber parent;

  /** The thread that continues when this fiber runs: its own, or that of a nested fiber. */
  private volatile Thread paused;

  private volatile boolean works;
  private volatile boolean done;
  private volatile boolean ended;

  ThreadFiber(Fiber.Scope scope, Runnable body) {
    this.scope = scope;
    this.body = body;
  }

  boolean isDone() {
    return done;
  }

  /** Runs the fiber until it pauses or ends. */
  void run() {
    runner = Thread.currentThread();
    parent = CURRENT.get();
    root = parent == null ? runner : parent.root;
    works = true;
    if (thread.getState() == Thread.State.NEW) {
      thread.start();
    } else {
      LockSupport.unpark(paused);
    }
    while (works) {
      LockSupport.park(this);
    }
  }

  private void work() {
    CURRENT.set(this);
    try {
      body.run();
    } finally {
      done = true;
      yieldToRunner();
    }
  }

  private void yieldToRunner() {
    works = false;
    LockSupport.unpark(runner);
  }

  /** Suspends the innermost running fiber of a scope until it is run again. */
  static void pause(Fiber.Scope scope) {
    ThreadFiber current = CURRENT.get();
    while (current.scope != scope) {
      current = current.parent;
    }
    current.paused = Thread.currentThread();

    current.yieldToRunner();
    while (!current.works) {
      // Nobody calls end() when an embedded member crashes.
      if (current.ended || !current.root.isAlive()) {
        throw new Ended();
      }
      LockSupport.parkNanos(current, ROOT_CHECK_NS);
    }
  }

  /** Aborts the suspended fiber. */
  void end() {
    ended = true;
    LockSupport.unpark(thread);
  }
}
