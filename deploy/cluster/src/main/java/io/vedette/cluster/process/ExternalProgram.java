package io.vedette.cluster.process;

import io.vedette.cluster.ClusterException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Runs a non-interactive external program to completion, with a timeout, and captures its output.
 */
public final class ExternalProgram {
  private static final int END_OF_OUTPUT_SECONDS = 5;
  private static final int MAX_TAIL_BYTES = 2_000;

  private ExternalProgram() {}

  /**
   * The result of a program.
   *
   * @param status the exit status
   * @param text standard output and standard error, merged
   */
  public record Output(int status, String text) {}

  /**
   * Runs a command with empty input and waits for it to exit. An interrupt kills it.
   *
   * @param bound the timeout, after which it is killed
   * @throws ClusterException if it cannot start or times out
   */
  public static Output run(List<String> command, Duration bound) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      process.getOutputStream().close();
      ByteArrayOutputStream printed = new ByteArrayOutputStream();
      FutureTask<Long> output =
          new FutureTask<>(() -> process.getInputStream().transferTo(printed));
      Thread.ofPlatform().daemon().start(output);
      try {
        if (!process.waitFor(bound.toMillis(), TimeUnit.MILLISECONDS)) {
          throw new ClusterException(
              "command timed out: " + command + "\n" + tail(printed.toByteArray()));
        }
      } finally {
        if (process.isAlive()) {
          process.destroyForcibly();
        }
      }
      output.get(END_OF_OUTPUT_SECONDS, TimeUnit.SECONDS);
      return new Output(process.exitValue(), printed.toString(StandardCharsets.UTF_8));
    } catch (IOException | ExecutionException e) {
      throw new ClusterException("cannot run " + command + ": " + e.getMessage(), e);
    } catch (TimeoutException e) {
      throw new ClusterException(
          "command exited, but its child processes are still running: " + command, e);
    } catch (InterruptedException e) {
      throw ClusterException.interrupted(e);
    }
  }

  private static String tail(byte[] printed) {
    int length = Math.min(printed.length, MAX_TAIL_BYTES);
    return new String(printed, printed.length - length, length, StandardCharsets.UTF_8);
  }
}
