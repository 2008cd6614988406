package io.vedette.sentinel.sim;

import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayDeque;
import java.util.Deque;

/** A simulated process that can crash, restart and pause. */
abstract class Process {
  final World world;
  final Endpoint control;
  private static final long AWAKE = -1;

  private final double clockRate;
  private final long clockBaseMs;
  private final Deque<Runnable> inbox = new ArrayDeque<>();
  private boolean up;
  private boolean paused;
  private int life;

  /** When the machine was suspended; {@link #AWAKE} if it is running. */
  private long asleepSinceMs = AWAKE;

  private long sleptMs;

  Process(World world, Endpoint control, double clockRate) {
    this.world = world;
    this.control = control;
    this.clockRate = clockRate;
    this.clockBaseMs = world.random.nextInt(1_000_000);
    world.processes.put(control, this);
  }

  boolean isUp() {
    return up;
  }

  boolean isPaused() {
    return paused;
  }

  /** The process's own monotonic clock. */
  long clockMs() {
    long nowMs = asleepSinceMs == AWAKE ? world.nowMs() : asleepSinceMs;
    return clockBaseMs + (long) ((nowMs - sleptMs) * clockRate);
  }

  private void wake() {
    if (asleepSinceMs != AWAKE) {
      sleptMs += world.nowMs() - asleepSinceMs;
      asleepSinceMs = AWAKE;
    }
  }

  void start() {
    up = true;
    wake();
    paused = false;
    life++;
    world.note(control + " starts");
    onStart();
  }

  void startIfDown() {
    if (!up) {
      start();
    }
  }

  void crash() {
    up = false;
    inbox.clear();
    life++;
    world.note(control + " crashes");
    onCrash();
  }

  void pause() {
    paused = true;
    world.note(control + " pauses");
  }

  /** Suspends the machine, which also stops its monotonic clock. */
  void sleep() {
    pause();
    asleepSinceMs = world.nowMs();
  }

  /** Returns how long the machine has been suspended; 0 if it is running. */
  long asleepForMs() {
    return asleepSinceMs == AWAKE ? 0 : world.nowMs() - asleepSinceMs;
  }

  /** Simulates CPU starvation: the process runs only briefly, at random intervals. */
  void starve(long durationMs, int longestGapMs) {
    long end = world.nowMs() + durationMs;
    pause();
    world.after(
        1 + world.random.nextInt(longestGapMs),
        () -> {
          if (up && paused) {
            resume();
            if (world.nowMs() < end) {
              starve(end - world.nowMs(), longestGapMs);
            }
          }
        });
  }

  void resume() {
    paused = false;
    wake();
    while (!inbox.isEmpty() && up) {
      inbox.poll().run();
    }
  }

  void deliver(Runnable delivery) {
    if (!up) {
      return;
    }
    if (paused) {
      inbox.add(delivery);
    } else {
      delivery.run();
    }
  }

  /**
   * Repeats an action until the process crashes. Runs missed during a pause are merged into one.
   */
  void every(long periodMs, Runnable action) {
    int born = life;
    world.after(periodMs, () -> beat(born, periodMs, action));
  }

  private void beat(int born, long periodMs, Runnable action) {
    if (born != life) {
      return;
    }
    if (paused) {
      inbox.add(() -> beat(born, periodMs, action));
      return;
    }
    action.run();
    world.after(periodMs, () -> beat(born, periodMs, action));
  }

  /** Runs an action after a delay, unless the process crashes first. */
  void later(long delayMs, Runnable action) {
    int born = life;
    world.after(
        delayMs,
        () -> {
          if (born == life) {
            deliver(action);
          }
        });
  }

  abstract void onStart();

  abstract void onCrash();
}
