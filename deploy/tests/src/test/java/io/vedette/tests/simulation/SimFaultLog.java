package io.vedette.tests.simulation;

import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.List;

/** Records the faults and repairs of a run with their virtual times. */
public final class SimFaultLog {
  private final Scheduler scheduler;
  private final List<String> lines = new ArrayList<>();

  public SimFaultLog(Scheduler scheduler) {
    this.scheduler = scheduler;
  }

  public void add(String event) {
    lines.add(scheduler.nowMs() + " ms: " + event);
    scheduler.trace(() -> "FAULT " + event);
  }

  public List<String> lines() {
    return lines;
  }
}
