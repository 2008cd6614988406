package io.vedette.runtime.logging;

import org.slf4j.event.Level;

/** The values of Redis's {@code loglevel} directive. */
public enum LogLevel {
  DEBUG(Level.DEBUG),
  VERBOSE(Level.INFO),
  NOTICE(Level.INFO),
  WARNING(Level.WARN),
  NOTHING(null);

  private final Level minimum;

  LogLevel(Level minimum) {
    this.minimum = minimum;
  }

  boolean isEnabled(Level level) {
    return minimum != null && level.toInt() >= minimum.toInt();
  }
}
