package io.vedette.tests.application;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/** Runs the threads of an in-process application. A failure in any thread fails it. */
final class ApplicationThreads {
  /** Think time, which also leaves CPU time for processes that are starting. */
  private static final long THINK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** One iteration of a thread's loop. */
  interface Work {
    void once();
  }

  private final List<Thread> threads = new ArrayList<>();
  private final AtomicReference<Throwable> failure = new AtomicReference<>();
  private volatile boolean ended;

  /** Starts a thread that repeats the work until the application stops. */
  void repeat(String name, Work work) {
    Thread thread =
        Thread.ofPlatform()
            .daemon()
            .name(name)
            .unstarted(() -> {
              try {
                while (!ended) {
                  work.once();
                  LockSupport.parkNanos(THINK_NANOS);
                }
              } catch (RuntimeException | Error e) {
                failure.compareAndSet(null, e);
              }
            });
    threads.add(thread);
    thread.start();
  }

  /** Rethrows a thread's failure as an AssertionError. */
  void check() {
    Throwable thrown = failure.get();
    if (thrown != null) {
      throw new AssertionError("an application's thread failed", thrown);
    }
  }

  /** Stops the threads and waits for their current iterations. */
  void end() {
    ended = true;
    for (Thread thread : threads) {
      try {
        thread.join(WAIT_TIMEOUT);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new AssertionError("interrupted", e);
      }
      if (thread.isAlive()) {
        throw new AssertionError(thread.getName() + " does not end");
      }
    }
    check();
  }

  /** Stops the threads without waiting. */
  void abandon() {
    ended = true;
  }
}
