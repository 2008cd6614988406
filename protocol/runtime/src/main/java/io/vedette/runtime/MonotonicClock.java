package io.vedette.runtime;

/** Reads the machine's monotonic clock, whose values are meaningful only as differences. */
public final class MonotonicClock {
  private MonotonicClock() {}

  public static long nowMs() {
    return System.nanoTime() / 1_000_000;
  }
}
