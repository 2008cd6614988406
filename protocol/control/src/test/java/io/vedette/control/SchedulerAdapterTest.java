package io.vedette.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.actor.SchedulerException;
import akka.dispatch.ExecutionContexts;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;

class SchedulerAdapterTest {
  private static final Duration SOON = Duration.ofMillis(3);
  private static final Duration NEVER = Duration.ofDays(1);
  private static final ExecutionContext HERE = ExecutionContexts.fromExecutor(Runnable::run);

  private final SchedulerAdapter timers =
      new SchedulerAdapter(
          ConfigFactory.parseString("akka.scheduler.tick-duration = 2ms"), null, Thread::new);

  @AfterEach
  void end() {
    timers.close();
  }

  /** Schedules a timer and waits until it fires. */
  private Cancellable pass(Duration time) throws Exception {
    CompletableFuture<Void> rung = new CompletableFuture<>();
    Cancellable timer = timers.scheduleOnce(time, () -> rung.complete(null), HERE);
    rung.get(60, TimeUnit.SECONDS);
    return timer;
  }

  @Test
  void aTimerNeverFiresEarlyAndCannotBeCancelledOnceFired() throws Exception {
    long setNs = System.nanoTime();
    Cancellable timer = pass(SOON);
    assertThat(System.nanoTime() - setNs).isGreaterThanOrEqualTo(SOON.toNanos());
    assertThat(timer.cancel()).isFalse();
    assertThat(timer.isCancelled()).isFalse();
  }

  @Test
  void aRepeatingTimerFiresUntilItIsCancelled() throws Exception {
    AtomicInteger rings = new AtomicInteger();
    CountDownLatch thrice = new CountDownLatch(3);
    Runnable ring =
        () -> {
          rings.incrementAndGet();
          thrice.countDown();
        };
    Cancellable timer = timers.scheduleAtFixedRate(Duration.ZERO, SOON, ring, HERE);
    assertThat(thrice.await(60, TimeUnit.SECONDS)).isTrue();
    assertThat(timer.cancel()).isTrue();
    pass(Duration.ZERO);
    int before = rings.get();
    pass(SOON.multipliedBy(3));
    assertThat(rings).hasValue(before);
  }

  @Test
  void closeFiresOnlyRunOnCloseTimersAndRejectsNewOnes() {
    List<String> rung = new ArrayList<>();
    timers.scheduleOnce(NEVER, () -> rung.add("plain"), HERE);
    timers.scheduleOnce(NEVER, (Scheduler.TaskRunOnClose) () -> rung.add("on close"), HERE);
    timers.scheduleOnce(NEVER, (Scheduler.TaskRunOnClose) () -> rung.add("off"), HERE).cancel();
    timers.close();
    assertThat(rung).containsExactly("on close");
    assertThatThrownBy(() -> timers.scheduleOnce(SOON, () -> {}, HERE))
        .isInstanceOf(IllegalStateException.class)
        .hasCauseInstanceOf(SchedulerException.class);
  }
}
