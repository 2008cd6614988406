package io.vedette.transport.tls;

import io.netty.util.concurrent.EventExecutor;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Schedules the TLS handshakes of one event loop, and is confined to it. New handshakes start in
 * order of arrival, as fast as the signer thread completes its tasks. A handshake that waits for
 * its client occupies nothing here, so silent clients delay no others.
 */
final class HandshakeQueue {
  /** No handshake starts while the signer has this many tasks from this queue. */
  static final int MAX_SIGNER_TASKS = 4;

  /** The time budget per event loop iteration, which protects the latency of connected clients. */
  private static final long MAX_TURN_NS = TimeUnit.MILLISECONDS.toNanos(1);

  private final EventExecutor loop;
  private final Executor signer;
  private final SequencedSet<Runnable> firstSteps = new LinkedHashSet<>();
  private final SequencedSet<Runnable> laterSteps = new LinkedHashSet<>();
  private int signerTasks;
  private boolean isScheduled;

  HandshakeQueue(EventExecutor loop, Executor signer) {
    this.loop = loop;
    this.signer = signer;
  }

  void addFirstStep(Runnable step) {
    firstSteps.add(step);
    schedule();
  }

  /** Queues a step of a handshake that has started. It runs before any new handshake. */
  void addLaterStep(Runnable step) {
    laterSteps.add(step);
    schedule();
  }

  boolean contains(Runnable step) {
    return firstSteps.contains(step) || laterSteps.contains(step);
  }

  void remove(Runnable step) {
    firstSteps.remove(step);
    laterSteps.remove(step);
  }

  /** Runs a task of the TLS engine on the signer thread, and then {@code onDone} on the loop. */
  void delegate(Runnable task, Runnable onDone) {
    signerTasks++;
    signer.execute(() -> {
      try {
        task.run();
      } finally {
        complete(onDone);
      }
    });
  }

  private void complete(Runnable onDone) {
    try {
      loop.execute(() -> {
        signerTasks--;
        schedule();
        onDone.run();
      });
    } catch (RejectedExecutionException _) {
      // The event loop has stopped and closed its connections.
    }
  }

  private boolean hasRunnableStep() {
    return !laterSteps.isEmpty() || !firstSteps.isEmpty() && signerTasks < MAX_SIGNER_TASKS;
  }

  private void schedule() {
    if (!isScheduled && hasRunnableStep()) {
      isScheduled = true;
      // A scheduled task runs after the loop's next I/O; a plain task could run before it.
      loop.schedule(this::runSteps, 1, TimeUnit.NANOSECONDS);
    }
  }

  private void runSteps() {
    long startNs = loop.ticker().nanoTime();
    try {
      while (hasRunnableStep() && loop.ticker().nanoTime() - startNs < MAX_TURN_NS) {
        (laterSteps.isEmpty() ? firstSteps : laterSteps).removeFirst().run();
      }
    } finally {
      isScheduled = false;
      schedule();
    }
  }
}
