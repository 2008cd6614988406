package io.vedette.tests.simulation.world;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The virtual clock, the event queue and the only source of randomness of one simulation. */
public final class Scheduler {
  /** More events than this without a step of the clock are a busy loop. */
  private static final int MAX_EVENTS_PER_INSTANT = 200_000;

  private static final boolean IS_TRACED = Boolean.getBoolean("sim.trace");

  private record Event(long dueUs, long sequence, Runnable task) implements Comparable<Event> {
    @Override
    public int compareTo(Event other) {
      int byTime = Long.compare(dueUs, other.dueUs);
      return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
    }
  }

  private final long seed;
  private final SplittableRandom random;
  private final PriorityQueue<Event> events = new PriorityQueue<>();
  private long nowUs;
  private long sequence;
  private int eventsThisInstant;
  private long fingerprint;

  public Scheduler(long seed) {
    this.seed = seed;
    this.random = new SplittableRandom(seed);
  }

  public long seed() {
    return seed;
  }

  public SplittableRandom random() {
    return random;
  }

  public long nowUs() {
    return nowUs;
  }

  public long nowMs() {
    return nowUs / 1000;
  }

  /** A hash of the times of all events so far. Two runs that diverge have different ones. */
  public long fingerprint() {
    return fingerprint;
  }

  /** Returns a random element. */
  public <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Returns the given number of distinct elements in random order. */
  public <T> List<T> pick(List<T> choices, int count) {
    List<T> shuffled = new ArrayList<>(choices);
    Collections.shuffle(shuffled, random);
    return List.copyOf(shuffled.subList(0, count));
  }

  /** Schedules a task. Tasks with the same due time run in the order of their scheduling. */
  public void after(long delayUs, Runnable task) {
    events.add(new Event(nowUs + delayUs, sequence++, task));
  }

  public void runFor(long durationMs) {
    long endUs = nowUs + durationMs * 1000;
    while (!events.isEmpty() && events.peek().dueUs <= endUs) {
      run(events.remove());
    }
    nowUs = endUs;
  }

  /** Runs until the condition holds. Returns false if the timeout expires first. */
  public boolean runUntil(BooleanSupplier condition, long timeoutMs) {
    long endMs = nowMs() + timeoutMs;
    while (!condition.getAsBoolean()) {
      if (nowMs() >= endMs) {
        return false;
      }
      runFor(5);
    }
    return true;
  }

  /** Like {@link #runUntil}, but stops directly after the event that makes the condition hold. */
  public boolean stepUntil(BooleanSupplier condition, long timeoutMs) {
    long endUs = nowUs + timeoutMs * 1000;
    while (!condition.getAsBoolean()) {
      if (events.isEmpty() || events.peek().dueUs > endUs) {
        return false;
      }
      run(events.remove());
    }
    return true;
  }

  private void run(Event event) {
    eventsThisInstant = event.dueUs == nowUs ? eventsThisInstant + 1 : 0;
    if (eventsThisInstant > MAX_EVENTS_PER_INSTANT) {
      throw new IllegalStateException("Busy loop: events schedule each other without any delay");
    }
    nowUs = event.dueUs;
    fingerprint = fingerprint * 31 + nowUs;
    event.task.run();
  }

  /** Prints a line with the virtual time if {@code -Dsim.trace=true} is set. */
  public void trace(Supplier<String> line) {
    if (IS_TRACED) {
      System.out.printf(Locale.ROOT, "%10.3f %s%n", nowUs / 1000.0, line.get());
    }
  }
}
