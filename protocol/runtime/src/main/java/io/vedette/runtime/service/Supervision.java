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

  /** The manager that this means in an environment; NO if it is not there. */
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
   * Tells the manager, which {@link #in} found in this environment.
   *
   * @param threads whose life it watches, if it does
   */
  public void ready(Map<String, String> environment, List<? extends Executor> threads) {
    switch (this) {
      case SYSTEMD -> Systemd.notifyReady(environment, threads);
      // It waits for the process to stop, and has it go on.
      case UPSTART -> ProcessSignals.raise("STOP");
      case NO, AUTO -> {}
    }
  }
}
