package io.vedette.tests.simulation;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.slf4j.LoggerFactory;

/** Limits the logs of the simulated servers to errors, unless {@code -Dsim.trace=true} is set. */
public final class QuietServerLogs implements BeforeAllCallback, AfterAllCallback {
  private static final Logger ROOT = rootLogger();

  private Level logLevel;

  private static Logger rootLogger() {
    // SLF4J initializes itself under this lock, and gives other threads a substitute meanwhile.
    synchronized (LoggerFactory.class) {
      return (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    }
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    logLevel = ROOT.getLevel();
    ROOT.setLevel(Boolean.getBoolean("sim.trace") ? logLevel : Level.ERROR);
  }

  @Override
  public void afterAll(ExtensionContext context) {
    ROOT.setLevel(logLevel);
  }
}
