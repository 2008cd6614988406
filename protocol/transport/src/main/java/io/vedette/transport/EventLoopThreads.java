package io.vedette.transport;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.vedette.runtime.process.MemberContext;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Event loops that wait for I/O without a timeout. Netty's own loops always use a timeout of at
 * most a second, for which io_uring sets and cancels a kernel timer on every wait.
 */
final class EventLoopThreads extends MultiThreadIoEventLoopGroup {
  private static final long HALT_TIMEOUT_MS = 30_000;

  EventLoopThreads(int count, String name, CpuList processors, IoHandlerFactory handlers) {
    super(count, threads(name, processors), handlers);
    MemberContext.current()
        .onHalt(
            MemberContext.Stage.NETWORK,
            () -> shutdownGracefully(0, 0, TimeUnit.SECONDS).await(HALT_TIMEOUT_MS));
  }

  private static ThreadFactory threads(String name, CpuList processors) {
    // The first task starts a loop's thread, and can come from any thread.
    MemberContext member = MemberContext.current();
    // Daemon threads, because the actor system keeps the process alive.
    return new DefaultThreadFactory(name, true) {
      @Override
      public Thread newThread(Runnable loop) {
        return super.newThread(() -> {
          CpuAffinity.pinTo(processors);
          member.bind(loop).run();
        });
      }
    };
  }

  @Override
  protected IoEventLoop newChild(Executor thread, IoHandlerFactory handlers, Object... none) {
    return new Loop(this, thread, handlers);
  }

  /** Returns the loop's instance, or an inactive one for a loop of another class. */
  static RequestCoalescing coalescing(Executor loop) {
    return loop instanceof Loop own ? own.coalescing : new RequestCoalescing();
  }

  static Executor afterOutput(Executor loop) {
    return loop instanceof Loop own ? own.afterOutput : loop;
  }

  /** Returns an action that runs the loop's pending tasks. Run it on the loop's thread. */
  static Runnable tasks(Executor loop) {
    return ((Loop) loop)::runTasks;
  }

  private static final class Loop extends SingleThreadIoEventLoop {
    /**
     * The time limit for running tasks, so that a chain of tasks cannot delay socket I/O for long.
     */
    private static final long TASKS_NS = 100_000_000;

    private final AfterOutput afterOutput = new AfterOutput();
    private final LoopTimer timer = new LoopTimer(this);
    private final RequestCoalescing coalescing = new RequestCoalescing();

    /** Whether the loop polls its sockets without blocking. */
    private boolean isPolling;

    private boolean isFinalIterationScheduled;

    Loop(EventLoopThreads group, Executor thread, IoHandlerFactory handlers) {
      super(group, thread, handlers);
      terminationFuture().addListener(_ -> timer.stop());
    }

    /**
     * Delays the shutdown by one iteration. Netty closes the sockets between handling I/O and
     * running tasks, so a shutdown requested after that point would leave them open.
     */
    @Override
    protected boolean confirmShutdown() {
      if (isShuttingDown() && !isFinalIterationScheduled) {
        isFinalIterationScheduled = true;
        execute(() -> {});
        return false;
      }
      return super.confirmShutdown();
    }

    @Override
    protected int runIo() {
      // Queued tasks keep the loop from blocking, and run after it has handled I/O.
      afterOutput.submitTo(this);
      int done = gatherInput();
      isFinalIterationScheduled = isShuttingDown();
      return done;
    }

    private int gatherInput() {
      long pauseNs = coalescing.endTurn();
      int done = pauseNs > 0 && !hasTasks() ? readAfterPause(pauseNs) : super.runIo();
      coalescing.startTurn(System.nanoTime());
      return done;
    }

    private int readAfterPause(long pauseNs) {
      // Poll once before pausing, because io_uring sends the queued replies only then.
      isPolling = true;
      int done = super.runIo();
      isPolling = false;
      if (hasTasks() || hasScheduledTasks()) {
        return done;
      }
      LockSupport.parkNanos(Math.max(1, pauseNs - RequestCoalescing.TIMER_SLACK_NS));
      return done + super.runIo();
    }

    private void runTasks() {
      runAllTasks(TASKS_NS);
      afterOutput.submitTo(this);
    }

    @Override
    protected boolean hasTasks() {
      return isPolling || super.hasTasks();
    }

    @Override
    protected long deadlineNanos() {
      long deadline = nextScheduledTaskDeadlineNanos();
      boolean none = deadline == -1 || timer.trySchedule(delayNanos(System.nanoTime()), deadline);
      return none ? -1 : deadline;
    }
  }
}
