package io.vedette.node.subsystem.transaction.execution;

import io.vedette.lua.runtime.Fiber;
import io.vedette.node.subsystem.transaction.isolation.TransactionScripts;
import io.vedette.node.subsystem.transaction.message.Failure;
import io.vedette.node.subsystem.transaction.message.TransactionAbort;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Runs the commands of a transaction as a coroutine, which pauses while it waits for a lock or for
 * another shard. The coordinator's shard serves other clients and transactions in the meantime.
 */
public final class TransactionFiber {
  private static final Fiber.Scope SCOPE = new Fiber.Scope("transaction");

  /** The part of one wait that counts as work, so that an endless loop of round trips adds up. */
  private static final long MAX_COUNTED_WAIT_MS = 10;

  /** Why {@link #run} has returned. */
  public enum Status {
    WAITING,

    /** The fiber can continue, but has used up its time slice. */
    YIELDED,
    FINISHED
  }

  private final TransactionScripts scripts;
  private final Fiber fiber;
  private final LongSupplier nowMs;
  private long pausedAtMs;
  private long uncountedMs;
  private long pauseCount;
  private Status status;
  private BooleanSupplier condition = () -> true;
  private Throwable thrown;
  private boolean isAborted;

  TransactionFiber(TransactionScripts scripts, LongSupplier nowMs, Runnable body) {
    this.nowMs = nowMs;
    this.scripts = scripts;
    this.fiber =
        new Fiber(
            SCOPE,
            () -> {
              // Exceptions must not cross the boundary of a continuation.
              try {
                body.run();
              } catch (RuntimeException | Error e) {
                thrown = e;
              }
              status = Status.FINISHED;
            });
  }

  /** Whether the condition that the fiber waits for now holds. */
  public boolean isReady() {
    return status == Status.WAITING && condition.getAsBoolean();
  }

  /** Starts or resumes the fiber, and rethrows its exception. */
  public Status run() {
    fiber.run();
    return switch (thrown) {
      case null -> status;
      case Error e -> throw e;
      default -> throw (RuntimeException) thrown;
    };
  }

  /** Reads a clock that stands still during long waits. The fiber must be running. */
  long workClockMs() {
    return nowMs.getAsLong() - uncountedMs;
  }

  /** Returns what {@link #workClockMs} showed when the fiber last paused. */
  long workClockAtPauseMs() {
    return pausedAtMs - uncountedMs;
  }

  long pauseCount() {
    return pauseCount;
  }

  boolean isWaiting() {
    return status == Status.WAITING;
  }

  boolean isPaused() {
    return status == Status.WAITING || status == Status.YIELDED;
  }

  /** Unwinds a paused fiber. No script of a client of this shard may be paused. */
  void abort() {
    isAborted = true;
    fiber.run();
  }

  /** Pauses the calling fiber until a condition holds. */
  void await(BooleanSupplier until) {
    while (!until.getAsBoolean()) {
      condition = until;
      pause(Status.WAITING);
    }
  }

  /** Pauses the calling fiber until the shard has served its sockets. */
  void yieldThread() {
    pause(Status.YIELDED);
  }

  private void pause(Status reason) {
    status = reason;
    Runnable resumeScript = scripts.suspend();
    pauseCount++;
    pausedAtMs = nowMs.getAsLong();
    SCOPE.pause();
    if (reason == Status.WAITING) {
      uncountedMs += Math.max(0, nowMs.getAsLong() - pausedAtMs - MAX_COUNTED_WAIT_MS);
    }
    resumeScript.run();
    if (isAborted) {
      throw new TransactionAbort(new Failure.Restart());
    }
  }
}
