package io.vedette.control;

import akka.actor.setup.Setup;
import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.ForkJoinExecutorConfigurator;
import com.typesafe.config.Config;
import io.vedette.runtime.MonotonicClock;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Gives the membership's dispatcher a fork-join pool that delays new tasks during a {@link
 * MembershipPause}. Akka instantiates it from the dispatcher's {@code executor} setting.
 */
public final class PausableExecutorConfigurator extends ExecutorServiceConfigurator {
  /** Passes the pause to the actor system. */
  static final class PauseSetup extends Setup {
    private final MembershipPause pause;

    PauseSetup(MembershipPause pause) {
      this.pause = pause;
    }
  }

  private final ForkJoinExecutorConfigurator pools;
  private final MembershipPause pause;

  public PausableExecutorConfigurator(Config config, DispatcherPrerequisites prerequisites) {
    super(config, prerequisites);
    pools = new ForkJoinExecutorConfigurator(config.getConfig("fork-join-executor"), prerequisites);
    pause = prerequisites.settings().setup().get(PauseSetup.class).orElseThrow().pause;
  }

  @Override
  public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
    ExecutorServiceFactory factory = pools.createExecutorServiceFactory(id, threads);
    return () -> new PausableExecutor(factory.createExecutorService());
  }

  private final class PausableExecutor extends AbstractExecutorService {
    private final ExecutorService pool;

    PausableExecutor(ExecutorService pool) {
      this.pool = pool;
    }

    @Override
    public void execute(Runnable task) {
      long delayMs = pause.remainingMs(MonotonicClock.nowMs());
      if (delayMs == 0) {
        pool.execute(task);
      } else {
        CompletableFuture.delayedExecutor(delayMs, TimeUnit.MILLISECONDS, pool).execute(task);
      }
    }

    @Override
    public void shutdown() {
      pool.shutdown();
    }

    @Override
    public List<Runnable> shutdownNow() {
      return pool.shutdownNow();
    }

    @Override
    public boolean isShutdown() {
      return pool.isShutdown();
    }

    @Override
    public boolean isTerminated() {
      return pool.isTerminated();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
      return pool.awaitTermination(timeout, unit);
    }
  }
}
