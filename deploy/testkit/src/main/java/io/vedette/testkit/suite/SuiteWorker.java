package io.vedette.testkit.suite;

import io.vedette.testkit.TestPackages;
import io.vedette.testkit.suite.TestResult.Status;
import io.vedette.testkit.worker.TestClass;
import io.vedette.testkit.worker.WorkerJvm;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Runs one test class at a time, in one JVM for unit tests and in another for system tests. */
final class SuiteWorker implements AutoCloseable {
  /** Each worker needs its own ports, and they must lie below the kernel's ephemeral ports. */
  static final int MAX_WORKERS = 7;

  private static final int FIRST_PORT = 11_000;
  private static final int PORTS_PER_WORKER = 3_000;
  private static final int EXIT_SECONDS = 30;
  private static final int COMMAND_LINE_END_LENGTH = 200;

  private final Selection selection;
  private final WorkerJvm unitTests;
  private final WorkerJvm systemTests;

  /**
   * @param unitTestOptions further options of the JVM for unit tests
   */
  SuiteWorker(int index, Selection selection, String... unitTestOptions) {
    this.selection = selection;
    // A worker must not take the port of a process that another worker is restarting.
    int firstPort = FIRST_PORT + index * PORTS_PER_WORKER;
    String ports = firstPort + "-" + (firstPort + PORTS_PER_WORKER - 1);
    unitTests =
        new WorkerJvm(
            ClassRunner.class,
            Stream.concat(Stream.of(selection.seedOption()), Stream.of(unitTestOptions)).toList(),
            Map.of("VEDETTE_PORTS", ports));
    systemTests =
        new WorkerJvm(ClassRunner.class, systemTestOptions(), Map.of("VEDETTE_PORTS", ports));
  }

  private List<String> systemTestOptions() {
    List<String> options = new ArrayList<>();
    options.add(selection.seedOption());
    // The launcher has just built the jars, and the sources may be edited during the run.
    options.add("-Dtest.jars.current=true");

    options.add("-Djunit.jupiter.execution.timeout.default=10m");

    TestPackages.find().ifPresent(it -> options.add("-Dvedette.home=" + it.installed()));
    return options;
  }

  /**
   * Runs the selected tests of a class, and writes their output to the log file.
   *
   * @param endsBatch whether no later class needs the processes that this class leaves running
   */
  List<TestResult> run(TestClass test, boolean endsBatch, Path log) throws IOException {
    WorkerJvm jvm = test.isSystemTest() ? systemTests : unitTests;
    List<TestResult> results = new ArrayList<>();
    try (Writer output = Files.newBufferedWriter(log)) {
      // A simulation gets only the CPU time that the system tests leave.
      Duration timeout = selection.classTimeout().multipliedBy(test.isSimulation() ? 2 : 1);
      ClassRunner.Step step =
          new ClassRunner.Step(selection.requestFor(test), endsBatch && test.isSystemTest());
      switch (jvm.call(step, ClassRunner.Reply.class, timeout, output)) {
        case WorkerJvm.Replied(ClassRunner.Reply reply) -> results.addAll(reply.results());
        case WorkerJvm.TimedOut() ->
            results.add(
                failure(test, "no result after " + timeout.toMinutes() + " min; see " + log));
        case WorkerJvm.Exited(int status) ->
            results.add(
                failure(
                    test,
                    "the JVM exited with status " + status + " during the last test in " + log));
      }
    }
    if (endsBatch) {
      killLeftovers(jvm).forEach(cause -> results.add(failure(test, cause)));
    }
    return results;
  }

  /** Returns the CPU time so far of the JVM that runs this class, and of its processes. */
  Duration cpuTime(TestClass test) {
    return test.isSystemTest() ? systemTests.totalCpuTime() : unitTests.cpuTime();
  }

  /** Kills and describes the processes that a batch has left, which would slow down later ones. */
  private static List<String> killLeftovers(WorkerJvm jvm) {
    List<ProcessHandle> started = jvm.startedProcesses();
    // A test may have stopped a process without waiting for it.
    CompletableFuture.allOf(
            started.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new))
        .completeOnTimeout(null, EXIT_SECONDS, TimeUnit.SECONDS)
        .join();
    List<String> descriptions = new ArrayList<>();
    for (ProcessHandle process : started) {
      // A zombie has no command line.
      String line = WorkerJvm.readProcFile(process, "cmdline").replace('\0', ' ');
      if (process.isAlive() && !line.isEmpty()) {
        String end = line.substring(Math.max(0, line.length() - COMMAND_LINE_END_LENGTH));
        descriptions.add(
            "the class, or one that shares its cluster, left a process running; its command line ends with: "
                + end);
        process.destroyForcibly();
      }
    }
    return descriptions;
  }

  private static TestResult failure(TestClass test, String cause) {
    return new TestResult(test.simpleName(), Status.FAILED, cause);
  }

  @Override
  public void close() {
    unitTests.close();
    systemTests.close();
  }
}
