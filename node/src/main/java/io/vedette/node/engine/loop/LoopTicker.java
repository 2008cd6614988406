package io.vedette.node.engine.loop;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Runs the ticks of all shard copies on an event loop from one timer, ten times a second. Confined
 * to that loop.
 */
public final class LoopTicker {
  private static final long TICK_EVERY_NS = 100_000_000;

  private final ScheduledExecutorService loop;
  private final List<Runnable> ticks = new ArrayList<>();

  LoopTicker(ScheduledExecutorService loop) {
    this.loop = loop;
  }

  /** Runs an action at every tick from now on. */
  public void add(Runnable tick) {
    if (ticks.isEmpty()) {
      schedule();
    }
    ticks.add(tick);
  }

  /** Aligns the ticks with the process's other timers, which saves wake-ups. */
  private void schedule() {
    long inNs = TICK_EVERY_NS - Math.floorMod(System.nanoTime(), TICK_EVERY_NS);
    loop.schedule(this::tick, inNs, TimeUnit.NANOSECONDS);
  }

  private void tick() {
    schedule();
    ticks.forEach(Runnable::run);
  }
}
