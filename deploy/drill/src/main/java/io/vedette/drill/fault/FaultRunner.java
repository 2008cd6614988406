package io.vedette.drill.fault;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.view.ClusterView;
import io.vedette.drill.fault.FaultSchedule.Injection;
import io.vedette.drill.fault.FaultSchedule.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/** Injects the steps of a {@link FaultSchedule}, undoes each one, and records the timeline. */
public final class FaultRunner {
  /**
   * One fault on the timeline. Times count from the start of the drill.
   *
   * @param endMs when the cluster was ready again, or when the drill stopped waiting for that
   * @param error why the fault could not be injected; empty if it was
   */
  public record Event(ChaosFault kind, String target, long startMs, long endMs, String error) {
    public boolean wasInjected() {
      return error.isEmpty();
    }
  }

  private final ChaosTarget cluster;
  private final Duration recoveryTimeout;
  private final LongSupplier elapsedMs;
  private final Consumer<String> progress;
  private final List<Event> events = new ArrayList<>();

  public FaultRunner(
      ChaosTarget cluster,
      Duration recoveryTimeout,
      LongSupplier elapsedMs,
      Consumer<String> progress) {
    this.cluster = cluster;
    this.recoveryTimeout = recoveryTimeout;
    this.elapsedMs = elapsedMs;
    this.progress = progress;
  }

  public List<Event> events() {
    return List.copyOf(events);
  }

  /**
   * Injects a step's faults, holds them, undoes them, and waits until the cluster is ready.
   *
   * @param sleep waits for so many milliseconds, or less if the drill is stopped
   * @throws ClusterException if a fault cannot be undone or the cluster does not recover
   */
  public void run(Step step, LongConsumer sleep) {
    ClusterView view = cluster.awaitReady(recoveryTimeout);
    List<FaultInjector> attempted = new ArrayList<>();
    List<Event> started = new ArrayList<>();
    try {
      try {
        for (Injection injection : step.injections()) {
          started.add(inject(injection, step.holdMs(), view, attempted));
        }
        sleep.accept(step.holdMs());
      } finally {
        undo(attempted.reversed());
      }
      cluster.awaitReady(recoveryTimeout);
    } finally {
      long endMs = elapsedMs.getAsLong();
      for (Event one : started) {
        events.add(new Event(one.kind(), one.target(), one.startMs(), endMs, one.error()));
      }
    }
  }

  private Event inject(
      Injection injection, int holdMs, ClusterView view, List<FaultInjector> attempted) {
    ChaosFault kind = injection.kind();
    long startMs = elapsedMs.getAsLong();
    String target = "";
    String error = "";
    try {
      FaultInjector fault = cluster.prepare(injection, holdMs, view);
      target = fault instanceof HandoverFault handover ? handover.shard() : fault.victim();
      progress.accept(kind.id() + ": " + target + (holdMs > 0 ? " for " + holdMs + " ms" : ""));
      // A request that times out may still have taken effect, so it is undone as well.
      attempted.add(fault);
      fault.injectFault(progress);
    } catch (ClusterException e) {
      error = e.getMessage();
      progress.accept(kind.id() + " was not injected: " + error);
    }
    return new Event(kind, target, startMs, startMs, error);
  }

  /** Tries every action even if an earlier one fails. */
  private void undo(List<FaultInjector> faults) {
    List<String> errors = new ArrayList<>();
    for (FaultInjector fault : faults) {
      for (Runnable action : List.<Runnable>of(fault::heal, fault::release)) {
        String error = runWithTimeout(action);
        if (!error.isEmpty()) {
          errors.add("cannot undo the fault (" + fault.victim() + "): " + error);
        }
      }
    }
    if (!errors.isEmpty()) {
      throw new ClusterException(String.join("; ", errors));
    }
  }

  /** Returns the error, or an empty string. A stuck lock can block a reshard without limit. */
  private String runWithTimeout(Runnable action) {
    FutureTask<String> task = new FutureTask<>(action, "");
    Thread.ofPlatform().daemon().start(task);
    try {
      return task.get(recoveryTimeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      return e.getCause() instanceof ClusterException known
          ? known.getMessage()
          : e.getCause().toString();
    } catch (TimeoutException e) {
      task.cancel(true);
      return "not finished after " + recoveryTimeout.toSeconds() + " s (--recovery-timeout)";
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "interrupted";
    }
  }
}
