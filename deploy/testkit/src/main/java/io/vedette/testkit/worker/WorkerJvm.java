package io.vedette.testkit.worker;

import java.io.File;
import java.io.IOException;
import java.io.Serializable;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

  /** Marks the worker's processes, which lose their parent if they are daemons or it crashes. */
  private static final String MARKER_VARIABLE = "VEDETTE_TEST_WORKER";

  private static final int CLOCK_TICK_MS = 10;

  private static final Path JDK_PROGRAMS = Path.of(System.getProperty("java.home"), "bin");
  private static final int THREAD_DUMP_SECONDS = 30;
  private static final Duration CPU_CHECK_INTERVAL = Duration.ofMillis(500);
  private static final Duration NO_CPU_LIMIT = Duration.ofDays(365);

  private final String marker = UUID.randomUUID().toString();
  private final ProcessBuilder builder;
  private Process process;
  private Duration replacedCpuTime = Duration.ZERO;
  private Duration lastCpuTime = Duration.ZERO;

  public WorkerJvm(Class<?> mainClass, List<String> options, Map<String, String> environment) {
    this(mainClass, options, environment, List.of());
  }

  /**
   * @param overrides directories whose classes replace those of the class path
   */
  public WorkerJvm(
      Class<?> mainClass,
      List<String> options,
      Map<String, String> environment,
      List<Path> overrides) {
    String classPath =
        overrides.stream().map(it -> it + File.pathSeparator).collect(Collectors.joining())
            + System.getProperty("java.class.path");
    List<String> command = new ArrayList<>();
    command.add(JDK_PROGRAMS.resolve("java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(options);
    command.addAll(List.of("-cp", classPath, mainClass.getName()));
    builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().putAll(environment);
    builder.environment().put(MARKER_VARIABLE, marker);
  }

  /**
   * Sends a request and waits for its reply.
   *
   * @param output receives what the worker prints meanwhile, and its threads after a timeout
   */
  public <T> Outcome<T> call(
      Serializable request, Class<T> replyType, Duration timeout, Writer output)
      throws IOException {
    return call(request, replyType, timeout, NO_CPU_LIMIT, output);
  }

  /** Like the other overload, but also times out when the worker has used this much CPU time. */
  public <T> Outcome<T> call(
      Serializable request,
      Class<T> replyType,
      Duration timeout,
      Duration maxCpuTime,
      Writer output)
      throws IOException {
    Duration cpuLimit = cpuTime().plus(maxCpuTime);
    if (process == null) {
      process = builder.start();
    }
    Process worker = process;
    FutureTask<String> exchange = new FutureTask<>(() -> exchange(worker, request, output));
    Thread.ofPlatform().daemon().start(exchange);
    try {
      String reply = awaitReply(exchange, timeout, cpuLimit);
      if (reply != null) {
        return new Replied<>(WorkerProtocol.decode(reply, replyType));
      }
      int status = worker.waitFor();
      close();
      return new Exited<>(status);
    } catch (TimeoutException _) {
      output.append(threadDump()).flush();
      close();
      return new TimedOut<>();
    } catch (ExecutionException | InterruptedException e) {
      throw new IOException(e);
    }
  }

  private String awaitReply(FutureTask<String> exchange, Duration timeout, Duration cpuLimit)
      throws ExecutionException, InterruptedException, TimeoutException {
    long endNanos = System.nanoTime() + timeout.toNanos();
    while (true) {
      try {
        return exchange.get(
            Math.min(endNanos - System.nanoTime(), CPU_CHECK_INTERVAL.toNanos()),
            TimeUnit.NANOSECONDS);
      } catch (TimeoutException e) {
        if (System.nanoTime() - endNanos >= 0 || cpuTime().compareTo(cpuLimit) >= 0) {
          throw e;
        }
      }
    }
  }

  /** Returns the line with the reply; null if the worker has exited. */
  private static String exchange(Process worker, Serializable request, Writer output)
      throws IOException {
    String encoded = WorkerProtocol.encode(request);
    try {
      worker.outputWriter(StandardCharsets.UTF_8).append(encoded).flush();
    } catch (IOException _) {
      // The worker has exited. Its last output may show why.
    }
    for (String line; (line = worker.inputReader(StandardCharsets.UTF_8).readLine()) != null; ) {
      if (WorkerProtocol.isMessage(line)) {
        return line;
      }
      output.append(line).append('\n').flush();
    }
    return null;
  }

  private String threadDump() throws IOException {
    Process jcmd =
        new ProcessBuilder(
                JDK_PROGRAMS.resolve("jcmd").toString(),
                Long.toString(process.pid()),
                "Thread.print")
            .redirectErrorStream(true)
            .start();
    CompletableFuture.delayedExecutor(THREAD_DUMP_SECONDS, TimeUnit.SECONDS)
        .execute(jcmd.toHandle()::destroyForcibly);
    return jcmd.inputReader(StandardCharsets.UTF_8).readAllAsString();
  }

  /** Returns the CPU time of the current JVM and the replaced ones, including their compilers. */
  public Duration cpuTime() {
    // The time of a JVM that has exited can no longer be read.
    Optional.ofNullable(process)
        .flatMap(it -> it.info().totalCpuDuration())
        .ifPresent(current -> lastCpuTime = replacedCpuTime.plus(current));
    return lastCpuTime;
  }

  /**
   * Like {@link #cpuTime}, but with the processes that the worker has started. It misses those that
   * have ended as orphans, such as the members that {@code vedette up} has started.
   */
  public Duration totalCpuTime() {
    long ticks =
        Stream.concat(
                Stream.ofNullable(process).map(Process::toHandle), startedProcesses().stream())
            .map(it -> readProcFile(it, "stat"))
            .filter(stat -> !stat.isEmpty())
            // The user and system times of the process, and of the children that it has awaited.
            .flatMap(stat ->
                Stream.of(stat.substring(stat.lastIndexOf(')')).split(" ")).skip(12).limit(4))
            .mapToLong(Long::parseLong)
            .sum();
    return replacedCpuTime.plusMillis(ticks * CLOCK_TICK_MS);
  }

  /** Returns the running processes that the worker has started, directly or indirectly. */
  public List<ProcessHandle> startedProcesses() {
    if (process == null) {
      return List.of();
    }
    return Stream.concat(process.descendants(), ProcessHandle.allProcesses().filter(this::isMarked))
        .filter(it -> it.pid() != process.pid())
        .distinct()
        .toList();
  }

  private boolean isMarked(ProcessHandle other) {
    return readProcFile(other, "environ").contains(marker);
  }

  /** Returns a file in {@code /proc/PID}; empty if the process has exited or is another user's. */
  public static String readProcFile(ProcessHandle process, String name) {
    try {
      return Files.readString(
          Path.of("/proc", Long.toString(process.pid()), name), StandardCharsets.ISO_8859_1);
    } catch (IOException _) {
      return "";
    }
  }

  /** Kills the worker and the processes that it has started. */
  @Override
  public void close() {
    if (process != null) {
      replacedCpuTime = cpuTime();
      List<ProcessHandle> started = startedProcesses();
      process.toHandle().destroyForcibly();
      started.forEach(ProcessHandle::destroyForcibly);
      process = null;
    }
  }
}
