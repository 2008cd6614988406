package io.vedette.runtime.service;

import io.vedette.runtime.process.ProcessCommandLine;
import io.vedette.runtime.process.ProcessSignals;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Implements Redis's {@code daemonize}. A JVM cannot fork, so the process launches its own command
 * line again in a session without a terminal. The parent waits until the daemon is serving or has
 * failed, and reports the outcome in its exit status.
 */
final class Daemon {
  /** Set in the environment of the process that is the daemon. */
  private static final String MARK = "VEDETTE_DAEMON";

  /** The last byte on the daemon's standard error. An exiting process closes that stream too. */
  private static final int DETACHED = 0;

  private Daemon() {}

  /** Whether this process is the daemon rather than its parent. */
  static boolean isDaemonProcess() {
    return System.getenv(MARK) != null;
  }

  /**
   * Starts the daemon and waits until it serves.
   *
   * @param input what this process has read from standard input
   * @return this process's exit status
   * @throws IOException if it cannot be started
   */
  static int start(byte[] input) throws IOException {
    ProcessBuilder again = new ProcessBuilder(ProcessCommandLine.read(StandardCharsets.UTF_8));
    again.environment().put(MARK, "1");
    again.environment().put(ProcessSignals.NEW_SESSION_VARIABLE, "1");
    again.redirectOutput(ProcessBuilder.Redirect.DISCARD);
    Process daemon = again.start();
    try (OutputStream in = daemon.getOutputStream()) {
      in.write(input);
    } catch (IOException _) {
      // The daemon exited before reading its input; the reason is on its standard error.
    }
    InputStream errors = daemon.getErrorStream();
    int next;
    while ((next = errors.read()) != DETACHED && next >= 0) {
      System.err.write(next);
    }
    System.err.flush();
    return next == DETACHED ? 0 : daemon.onExit().join().exitValue();
  }

  /** Closes standard error, which lets the waiting parent exit. */
  static void detach() {
    // The JVM redirects a closed standard stream to /dev/null.
    try (OutputStream errors = new FileOutputStream(FileDescriptor.err)) {
      errors.write(DETACHED);
    } catch (IOException _) {
      // The parent has been killed.
    }
  }
}
