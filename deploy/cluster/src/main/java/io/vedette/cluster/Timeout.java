package io.vedette.cluster;

import java.time.Duration;

/** Limits a wait for processes, either to a fixed duration or for as long as they make progress. */
public final class Timeout {
  private static final Duration QUIET = Duration.ofSeconds(30);
  private static final Duration FOREVER = Duration.ofDays(365);

  private final Duration maximum;
  private final Duration quiet;

  private Timeout(Duration maximum, Duration quiet) {
    this.maximum = maximum;
    this.quiet = quiet;
  }

  /** Until this time is over, whatever happens meanwhile. */
  public static Timeout atMost(Duration maximum) {
    return new Timeout(maximum, FOREVER);
  }

  /** As long as the processes get on: a slow machine takes the time that it takes. */
  public static Timeout whileProgressing() {
    return new Timeout(FOREVER, QUIET);
  }

  /** Whether to give up. */
  public boolean isOver(long waitedMs, long quietMs) {
    return waitedMs >= maximum.toMillis() || quietMs >= quiet.toMillis();
  }
}
