package io.vedette.runtime.logging;

import io.vedette.runtime.process.MemberContext;
import java.util.function.Consumer;
import org.slf4j.event.Level;

/** The {@code loglevel} of a member, for whichever logging backend it uses. Thread-safe. */
public final class LogThreshold {
  public static final LogLevel DEFAULT = LogLevel.NOTICE;

  private static volatile LogLevel level = DEFAULT;
  private static Consumer<LogLevel> backend = _ -> {};

  private volatile LogLevel embeddedLevel = DEFAULT;

  private LogThreshold() {}

  /** An embedded member leaves the levels of the application's backend alone. */
  private static LogThreshold ofEmbeddedMember() {
    return MemberContext.current().service(LogThreshold.class, LogThreshold::new);
  }

  /** Whether the calling embedded member logs at this level. */
  public static boolean isEnabledForEmbeddedMember(Level at) {
    return ofEmbeddedMember().embeddedLevel.isEnabled(at);
  }

  static LogLevel get() {
    return level;
  }

  public static synchronized void set(LogLevel threshold) {
    if (MemberContext.current().isEmbedded()) {
      ofEmbeddedMember().embeddedLevel = threshold;
      return;
    }
    level = threshold;
    backend.accept(threshold);
  }

  /** Passes the current level and each later one to a backend that keeps its own copy. */
  public static synchronized void setBackend(Consumer<LogLevel> listener) {
    backend = listener;
    listener.accept(level);
  }
}
