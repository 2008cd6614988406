package io.vedette.runtime.process;

import io.vedette.runtime.MonotonicClock;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;

/**
 * Limits how often a log line is repeated in a minute. The first line after a gap reports how many
 * were suppressed. Thread-safe.
 */
public final class LogRateLimiter {
  public static final long WINDOW_MS = 60_000;

  private static final int MAX_REPEATED_WARNINGS = 100;
  private static final int MAX_KINDS = 256;
  private static final int MAX_KIND_CHARS = 200;

  /** A socket address as Java prints it, such as {@code /10.0.0.1:50312}. */
  private static final Pattern PEER = Pattern.compile("/([0-9.]+|\\[[\\w:.%]+]):[0-9]+");

  private final int maxLines;

  /** The current window of each kind of line, least recently used first. */
  private final SequencedMap<String, Window> windows = new LinkedHashMap<>();

  private record Window(long startMs, long lines) {}

  private LogRateLimiter(int maxLines) {
    this.maxLines = maxLines;
  }

  /** Returns a limiter for a message that is expected to repeat, such as that of a retry. */
  public static LogRateLimiter oncePerMinute() {
    return new LogRateLimiter(1);
  }

  /** Returns a limiter for all warnings and errors of a process, which only stops floods. */
  public static LogRateLimiter forAllWarnings() {
    return new LogRateLimiter(MAX_REPEATED_WARNINGS);
  }

  /**
   * Returns the text to log, or empty to suppress the line. Lines are of the same kind if they
   * differ at most in a peer's socket address.
   */
  public Optional<String> filter(String line) {
    return filter(PEER.matcher(line).replaceAll(""), line);
  }

  /** Returns the text to log, or empty if there were too many lines of this kind. */
  public Optional<String> filter(String kind, String line) {
    return filter(kind, line, MonotonicClock.nowMs());
  }

  /** Like {@link #filter(String, String)}, with the caller's monotonic clock. */
  public synchronized Optional<String> filter(String kind, String line, long nowMs) {
    String key =
        kind.length() > MAX_KIND_CHARS ? kind.substring(0, MAX_KIND_CHARS) + kind.hashCode() : kind;
    Window window = windows.get(key);
    if (window != null && nowMs - window.startMs < WINDOW_MS) {
      windows.putLast(key, new Window(window.startMs, window.lines + 1));
      return window.lines < maxLines ? Optional.of(line) : Optional.empty();
    }
    windows.putLast(key, new Window(nowMs, 1));
    if (windows.size() > MAX_KINDS) {
      windows.pollFirstEntry();
    }
    long suppressed = window == null ? 0 : window.lines - maxLines;
    return Optional.of(
        suppressed > 0 ? line + " (similar lines suppressed: " + suppressed + ")" : line);
  }

  /** Lets the next line of every kind pass. */
  public synchronized void reset() {
    windows.clear();
  }
}
