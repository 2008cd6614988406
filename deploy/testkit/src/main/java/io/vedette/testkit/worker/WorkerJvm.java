package io.vedette.testkit.worker;

import java.io.IOException;
import java.io.Serializable;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Sends one request at a time to a JVM that runs {@link WorkerProtocol#serve}. The JVM has the
 * options and the class path of this one. It is reused, so that its code stays compiled, and is
 * replaced after a hang or a crash.
 */
public final class WorkerJvm implements AutoCloseable {
  /** The outcome of one request. */
  public sealed interface Outcome<T> {}

  /** The worker has replied. */
  public record Replied<T>(T reply) implements Outcome<T> {}

  /** The worker was killed, because it did not reply in time. */
  public record TimedOut<T>() implements Outcome<T> {}

  /** The worker has exited without a reply. */
  public record Exited<T>(int status) implements Outcome<T> {}

  private final ProcessBuilder builder;
  private Process process;

  public WorkerJvm(Class<?> mainClass, List<String> options, Map<String, String> environment) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), mainClass.getName()));
    builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(environment);
  }

  /**
   * Sends a request and waits for its reply.
   *
   * @param output receives what the worker prints meanwhile
   */
  public <T> Outcome<T> call(
      Serializable request, Class<T> replyType, Duration timeout, Writer output)
      throws IOException {
    if (process == null) {
      process = builder.start();
    }
    ProcessHandle worker = process.toHandle();
    CompletableFuture<Void> expiry = new CompletableFuture<>();
    expiry
        .completeOnTimeout(null, timeout.toMillis(), TimeUnit.MILLISECONDS)
        .thenRun(() -> kill(worker));
    String reply = send(request) ? readReply(output) : null;
    if (!expiry.cancel(false)) {
      close();
      return new TimedOut<>();
    }
    if (reply == null) {
      int status = process.onExit().join().exitValue();
      close();
      return new Exited<>(status);
    }
    return new Replied<>(WorkerProtocol.decode(reply, replyType));
  }

  /** Returns the processes that the worker has started and that are still running. */
  public List<ProcessHandle> descendants() {
    return process == null ? List.of() : process.descendants().toList();
  }

  /** Returns false if the worker has exited. */
  private boolean send(Serializable request) throws IOException {
    String line = WorkerProtocol.encode(request);
    try {
      process.outputWriter(StandardCharsets.UTF_8).append(line).flush();
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private String readReply(Writer output) throws IOException {
    for (String line; (line = process.inputReader(StandardCharsets.UTF_8).readLine()) != null; ) {
      if (WorkerProtocol.isMessage(line)) {
        return line;
      }
      output.append(line).append('\n').flush();
    }
    return null;
  }

  /** Also kills the servers that the worker has started. */
  private static void kill(ProcessHandle worker) {
    List<ProcessHandle> descendants = worker.descendants().toList();
    worker.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }

  @Override
  public void close() {
    if (process != null) {
      kill(process.toHandle());
      process = null;
    }
  }
}
