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
import java.util.concurrent.TimeUnit;

/** Runs one test class at a time, in one JVM for unit tests and in another for system tests. */
final class SuiteWorker implements AutoCloseable {
  /** Each worker needs its own ports, and they must lie below the kernel's ephemeral ports. */
  static final int MAX_WORKERS = 7;

  private static final int FIRST_PORT = 11_000;
  private static final int PORTS_PER_WORKER = 3_000;
  private static final int EXIT_SECONDS = 30;

  private final Selection selection;
  private final WorkerJvm unitTests;
  private final WorkerJvm systemTests;

  SuiteWorker(int index, Selection selection) {
    this.selection = selection;
    // A worker must not take the port of a process that another worker is restarting.
    int firstPort = FIRST_PORT + index * PORTS_PER_WORKER;
    String ports = firstPort + "-" + (firstPort + PORTS_PER_WORKER - 1);
    unitTests =
        new WorkerJvm(
            ClassRunner.class, List.of(selection.seedOption()), Map.of("VEDETTE_PORTS", ports));
    systemTests =
        new WorkerJvm(ClassRunner.class, systemTestOptions(), Map.of("VEDETTE_PORTS", ports));
  }

  private List<String> systemTestOptions() {
    List<String> options = new ArrayList<>();
    options.add(selection.seedOption());
    // A test that hangs in a socket cannot be interrupted, so it fails from another thread.
    options.add("-Djunit.jupiter.execution.timeout.default=10m");
    options.add("-Djunit.jupiter.execution.timeout.thread.mode.default=SEPARATE_THREAD");
    TestPackages.find().ifPresent(it -> options.add("-Dvedette.home=" + it.installed()));
    return options;
  }

  /** Runs the selected tests of a class, and writes their output to the log file. */
  List<TestResult> run(TestClass test, Path log) throws IOException {
    WorkerJvm jvm = test.isSystemTest() ? systemTests : unitTests;
    List<TestResult> results = new ArrayList<>();
    try (Writer output = Files.newBufferedWriter(log)) {
      Duration timeout = selection.classTimeout();
      switch (jvm.call(selection.requestFor(test), ClassRunner.Reply.class, timeout, output)) {
        case WorkerJvm.Replied(ClassRunner.Reply reply) -> results.addAll(reply.results());
        case WorkerJvm.TimedOut() ->
            results.add(failure(test, "no result after " + timeout.toMinutes() + " min"));
        case WorkerJvm.Exited(int status) ->
            results.add(failure(test, "the JVM exited with status " + status));
      }
    }
    // A forgotten process would slow down all later classes.
    for (ProcessHandle process : jvm.descendants()) {
      if (!awaitExit(process)) {
        List<String> arguments = List.of(process.info().arguments().orElse(new String[0]));
        List<String> last = arguments.subList(Math.max(0, arguments.size() - 3), arguments.size());
        String program = process.info().command().orElse("a process");
        results.add(failure(test, "the class left " + program + " running, with " + last));
        process.destroyForcibly();
      }
    }
    return results;
  }

  /** A test may have killed the process without waiting for it. */
  private static boolean awaitExit(ProcessHandle process) {
    return process.onExit().completeOnTimeout(null, EXIT_SECONDS, TimeUnit.SECONDS).join() != null;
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
