package io.vedette.runtime.service;

import io.vedette.runtime.process.ProcessSignals;
import io.vedette.runtime.process.Systemd;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * The values of Redis's {@code supervised}: which service manager to notify when the process is
 * ready.
 */
public enum Supervision {
  NO,
  SYSTEMD,
  UPSTART,
  AUTO;

  private static final String UPSTART_JOB = "UPSTART_JOB";

  /** Resolves this setting against the environment; NO if the service manager is absent. */
  public Supervision in(Map<String, String> environment) {
    boolean systemd = environment.containsKey(Systemd.SOCKET);
    boolean upstart = environment.containsKey(UPSTART_JOB);
    return switch (this) {
      case NO -> NO;
      case SYSTEMD -> systemd ? SYSTEMD : NO;
      case UPSTART -> upstart ? UPSTART : NO;
      case AUTO -> upstart ? UPSTART : systemd ? SYSTEMD : NO;
    };
  }

  /**
   * Reports readiness to the service manager that {@link #in} found.
   *
   * @param threads the threads to monitor, if the manager has a watchdog
   */
  public void ready(Map<String, String> environment, List<? extends Executor> threads) {
    switch (this) {
      case SYSTEMD -> Systemd.notifyReady(environment, threads);
      // Upstart takes SIGSTOP as the readiness signal, and then resumes the process.
      case UPSTART -> ProcessSignals.raise("STOP");
      case NO, AUTO -> {}
    }
  }
}
