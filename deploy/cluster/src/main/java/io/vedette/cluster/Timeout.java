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

  /** Returns a fixed timeout, regardless of progress. */
  public static Timeout atMost(Duration maximum) {
    return new Timeout(maximum, FOREVER);
  }

  /** Returns a timeout that expires only when the processes stop making progress. */
  public static Timeout whileProgressing() {
    return new Timeout(FOREVER, QUIET);
  }

  /**
   * @param quietMs the time since the last progress
   */
  public boolean hasExpired(long waitedMs, long quietMs) {
    return waitedMs >= maximum.toMillis() || quietMs >= quiet.toMillis();
  }
}
