package io.vedette.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PeriodicTaskTest {
  @Test
  void keepsRunningAfterAFailure() throws InterruptedException {
    CountDownLatch turns = new CountDownLatch(3);
    try (ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
      Runnable work =
          new PeriodicTask(
              "a test's work",
              () -> {
                turns.countDown();
                if (turns.getCount() % 2 == 0) {
                  throw new StackOverflowError();
                }
                throw new IllegalStateException("a fault");
              });
      timer.scheduleWithFixedDelay(work, 0, 1, TimeUnit.MILLISECONDS);
      assertThat(turns.await(10, TimeUnit.SECONDS)).isTrue();
      timer.shutdownNow();
    }
  }
}
