package io.vedette.runtime.logging;

import java.util.function.Consumer;

/** The {@code loglevel} of this process, for whichever logging backend it uses. Thread-safe. */
public final class LogThreshold {
  private static volatile LogLevel level = LogLevel.NOTICE;
  private static Consumer<LogLevel> backend = _ -> {};

  private LogThreshold() {}

  static LogLevel get() {
    return level;
  }

  public static synchronized void set(LogLevel threshold) {
    level = threshold;
    backend.accept(threshold);
  }

  /** Passes the current level and each later one to a backend that keeps its own copy. */
  public static synchronized void setBackend(Consumer<LogLevel> listener) {
    backend = listener;
    listener.accept(level);
  }
}
