package io.vedette.runtime.service;

import io.vedette.runtime.Release;
import org.slf4j.LoggerFactory;

/** Logs the line that identifies a process, so that its log shows each restart and upgrade. */
public final class StartupLog {
  private StartupLog() {}

  public static void write(String role, String name) {
    LoggerFactory.getLogger("Vedette")
        .info(
            "Starting {}: release {}, pid {}",
            ProcessTitle.of(role, name),
            Release.VERSION,
            ProcessHandle.current().pid());
  }
}
