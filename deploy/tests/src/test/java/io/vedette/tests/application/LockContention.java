package io.vedette.tests.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Lock;

/**
 * Checks mutual exclusion: several threads compete for one distributed lock, each through its own
 * lock object.
 */
final class LockContention {
  private static final int EACH = 5;

  private final AtomicInteger holders = new AtomicInteger();

  private LockContention() {}

  /**
   * Acquires each lock several times.
   *
   * @return the total number of acquisitions
   * @throws AssertionError if two threads held the lock at once
   */
  static int take(List<? extends Lock> rivals) throws Exception {
    LockContention turns = new LockContention();
    List<Callable<Integer>> takers =
        rivals.stream().<Callable<Integer>>map(lock -> () -> turns.take(lock)).toList();
    int taken = 0;
    try (ExecutorService threads = Executors.newFixedThreadPool(takers.size())) {
      for (Future<Integer> each : threads.invokeAll(takers)) {
        taken += each.get();
      }
    }
    return taken;
  }

  private int take(Lock lock) {
    for (int i = 0; i < EACH; i++) {
      lock.lock();
      try {
        assertThat(holders.incrementAndGet()).as("holders of a lock").isEqualTo(1);
        Thread.yield();
        holders.decrementAndGet();
      } finally {
        lock.unlock();
      }
    }
    return EACH;
  }
}
