package io.vedette.testkit.explore;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Runs one seed at a time in a {@link SeedRunner} process, which has the options of this JVM. The
 * process is reused, so that its code stays compiled, and is replaced after a hang or a crash.
 */
final class WorkerJvm implements AutoCloseable {
  private final Duration maxRunTime;
  private Process process;

  WorkerJvm(Duration maxRunTime) {
    this.maxRunTime = maxRunTime;
  }

  SeedResult run(ExploredTest test, long seed, Duration timeLeft) throws IOException {
    Process running = process == null ? start() : process;
    process = running;
    boolean isLast = timeLeft.compareTo(maxRunTime) < 0;
    CompletableFuture<Void> timeout = new CompletableFuture<>();
    timeout
        .completeOnTimeout(null, (isLast ? timeLeft : maxRunTime).toMillis(), TimeUnit.MILLISECONDS)
        .thenRun(running.toHandle()::destroyForcibly);
    running.outputWriter().append(seed + " " + test.selector() + "\n").flush();
    SeedResult result = readResult();
    if (!timeout.cancel(false)) {
      close();
      return isLast
          ? new SeedResult.Unfinished()
          : new SeedResult.Failed("no result after " + maxRunTime.toSeconds() + " s");
    }
    return result;
  }

  /** Skips other lines, because the JVM writes its own warnings to standard output. */
  private SeedResult readResult() throws IOException {
    for (String line; (line = process.inputReader().readLine()) != null; ) {
      if (line.startsWith(SeedRunner.PASSED)) {
        return new SeedResult.Passed(Integer.parseInt(line.substring(SeedRunner.PASSED.length())));
      }
      if (line.startsWith(SeedRunner.FAILED)) {
        String message = line.substring(SeedRunner.FAILED.length());
        return new SeedResult.Failed(message.replace(SeedRunner.LINE_BREAK, '\n'));
      }
    }
    int status = process.onExit().join().exitValue();
    close();
    return new SeedResult.Failed("the JVM exited with status " + status);
  }

  private static Process start() throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.add(SeedRunner.class.getName());
    return new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
  }

  @Override
  public void close() {
    if (process != null) {
      process.destroyForcibly();
      process = null;
    }
  }
}
