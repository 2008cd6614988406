package io.vedette.runtime.service;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/**
 * Implements Redis's {@code daemonize}. A JVM cannot fork, so the process launches its own command
 * line again in a session without a terminal. The parent waits until the daemon is serving or has
 * failed, and reports the outcome in its exit status.
 */
final class Daemon {
  /** Set in the environment of the process that is the daemon. */
  private static final String MARK = "VEDETTE_DAEMON";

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
    ProcessBuilder again = new ProcessBuilder(commandLine());
    again.environment().put(MARK, "1");
    again.redirectOutput(ProcessBuilder.Redirect.DISCARD);
    Process daemon = again.start();
    try (OutputStream in = daemon.getOutputStream()) {
      in.write(input);
    } catch (IOException _) {
      // The daemon exited before reading its input; the reason is on its standard error.
    }
    // Returns when the daemon has detached or exited.
    daemon.getErrorStream().transferTo(System.err);
    try {
      return daemon.isAlive() && isDetached(daemon) ? 0 : daemon.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return 1;
    }
  }

  /**
   * Whether the daemon has redirected its standard error. The end of that stream proves nothing,
   * because an exiting process closes it too.
   */
  private static boolean isDetached(Process daemon) {
    try {
      Path error = Path.of("/proc", Long.toString(daemon.pid()), "fd", "2");
      return Files.readSymbolicLink(error).equals(Path.of("/dev/null"));
    } catch (IOException _) {
      return false;
    }
  }

  /** Starts a new session without a controlling terminal. Call it first. */
  @SuppressWarnings("restricted") // Calls into the C library.
  static void leaveSession() {
    Linker linker = Linker.nativeLinker();
    try {
      int _ =
          (int)
              linker
                  .downcallHandle(
                      linker.defaultLookup().findOrThrow("setsid"),
                      FunctionDescriptor.of(ValueLayout.JAVA_INT))
                  .invokeExact();
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }

  /** Closes standard error, which lets the waiting parent exit. */
  static void detach() throws IOException {
    // The JVM redirects a closed standard stream to /dev/null.
    new FileOutputStream(FileDescriptor.err).close();
  }

  private static List<String> commandLine() throws IOException {
    String words = Files.readString(Path.of("/proc/self/cmdline"));
    return Arrays.asList(words.substring(0, words.length() - 1).split("\0", -1));
  }
}
