package io.vedette.cluster;

import io.vedette.runtime.MonotonicClock;
import java.time.Duration;

/** Limits a wait for processes, either to a fixed duration or for as long as they make progress. */
public record Timeout(Duration maximum, Duration quiet) {
  private static final Duration QUIET = Duration.ofSeconds(30);
  private static final Duration FOREVER = Duration.ofDays(365);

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

  /**
   * Returns whether a wait has expired that has made no progress since this value of {@link
   * #nowMs}.
   */
  public boolean hasExpiredSince(long startMs) {
    long waitedMs = MonotonicClock.nowMs() - startMs;
    return hasExpired(waitedMs, waitedMs);
  }

  /** Returns the timeout for a {@code --timeout} option, which is null if it was not given. */
  public static Timeout ofSeconds(Integer seconds) {
    return seconds == null ? whileProgressing() : atMost(Duration.ofSeconds(seconds));
  }
}
