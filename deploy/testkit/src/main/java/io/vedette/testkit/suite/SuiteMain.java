package io.vedette.testkit.suite;

import io.vedette.testkit.worker.TestClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the test classes on the class path once, from one {@link TestQueue}. The arguments are the
 * directory for the logs, the {@link Tier} and any {@link TestPattern}s. Exits with 1 if a test
 * fails, and with 2 if a pattern matches no test or the packages are missing.
 */
final class SuiteMain {
  private final Selection selection;
  private final Path logs;
  private final List<TestClass> classes;
  private final SuiteReport report;

  private SuiteMain(Selection selection, Path logs, List<TestClass> classes) {
    this.selection = selection;
    this.logs = logs;
    this.classes = classes;
    report = new SuiteReport(classes.size());
  }

  static void main(String[] arguments)
      throws IOException, InterruptedException, ExecutionException {
    Path logs = Path.of(arguments[0]);
    Selection selection =
        new Selection(
            Tier.valueOf(arguments[1].toUpperCase(Locale.ROOT)),
            Stream.of(arguments).skip(2).map(TestPattern::new).toList());
    try {
      List<TestClass> classes =
          TestQueue.part(
              selection.filter(TestClass.findAll()),
              ExpectedDurations.read(),
              Integer.getInteger("test.part", 1),
              Integer.getInteger("test.parts", 1));
      System.exit(new SuiteMain(selection, logs, classes).run());
    } catch (IllegalArgumentException e) {
      System.err.println("vedette: " + e.getMessage());
      System.exit(2);
    }
  }

  private int run() throws IOException, InterruptedException, ExecutionException {
    deleteOldLogs();
    Map<Boolean, List<TestClass>> byIsolation =
        classes.stream().collect(Collectors.partitioningBy(TestClass::isIsolated));
    ExpectedDurations durations = ExpectedDurations.read();
    runInParallel(new TestQueue(byIsolation.get(false), durations));
    try (SuiteWorker worker = new SuiteWorker(0, selection)) {
      drain(new TestQueue(byIsolation.get(true), durations), _ -> true, worker);
    }
    Files.write(logs.resolve(ExpectedDurations.FILE), report.durations());
    print(report.summary());
    for (TestPattern pattern :
        selection.patterns().isEmpty() ? List.of(new TestPattern("*")) : selection.patterns()) {
      if (!report.hasResultFor(pattern)) {
        throw new IllegalArgumentException("no test matches '" + pattern.text() + "'");
      }
    }
    return report.hasFailures() ? 1 : 0;
  }

  private void deleteOldLogs() throws IOException {
    try (Stream<Path> files = Files.list(Files.createDirectories(logs))) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
  }

  private void runInParallel(TestQueue queue) throws InterruptedException, ExecutionException {
    int cores = Math.min(Runtime.getRuntime().availableProcessors(), SuiteWorker.MAX_WORKERS - 1);
    List<Future<Void>> workers = new ArrayList<>();
    AtomicBoolean hasPackages = new AtomicBoolean();
    if (selection.tier() != Tier.QUICK) {
      // Simulations use the CPU time that the packaging and waiting system tests leave.
      // Their results do not depend on their speed, and they need no ports. Only this JVM runs long
      // enough for the C2 compiler to pay off. When they are done, it takes any other class.
      workers.add(
          startWorker(
              cores,
              queue,
              List.of(
                  TestClass::isSimulation, test -> !test.isSystemTest(), _ -> hasPackages.get()),
              "-XX:TieredStopAtLevel=4"));
    }
    awaitPackages();
    hasPackages.set(true);
    for (int index = 0; index < cores; index++) {
      // System tests go first, while other work is left to fill their waits.
      workers.add(startWorker(index, queue, List.of(TestClass::isSystemTest, _ -> true)));
    }
    for (Future<Void> worker : workers) {
      worker.get();
    }
  }

  /** Waits until {@code test.sh} reports on the standard input that it has built the packages. */
  private static void awaitPackages() {
    if (Boolean.getBoolean("test.packages.pending") && !"built".equals(IO.readln())) {
      throw new IllegalArgumentException("the system tests cannot run without the packages");
    }
  }

  /** Starts a worker that runs the classes of each filter in turn. */
  private Future<Void> startWorker(
      int index, TestQueue queue, List<Predicate<TestClass>> filters, String... options) {
    FutureTask<Void> task =
        new FutureTask<>(() -> {
          try (SuiteWorker worker = new SuiteWorker(index, selection, options)) {
            for (Predicate<TestClass> filter : filters) {
              drain(queue, filter, worker);
            }
          }
          return null;
        });
    Thread.ofPlatform().name("worker-" + index).start(task);
    return task;
  }

  private void drain(TestQueue queue, Predicate<TestClass> filter, SuiteWorker worker)
      throws IOException {
    for (List<TestClass> batch; !(batch = queue.take(filter)).isEmpty(); ) {
      for (TestClass test : batch) {
        Duration cpuBefore = worker.cpuTime(test);
        long startNanos = System.nanoTime();
        List<TestResult> results =
            worker.run(test, test.equals(batch.getLast()), logs.resolve(test.name() + ".log"));
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        Duration cpu = worker.cpuTime(test).minus(cpuBefore);
        print(
            report.add(
                test.simpleName(), elapsed, cpu.isNegative() ? Duration.ZERO : cpu, results));
      }
    }
  }

  private synchronized void print(List<String> lines) {
    lines.forEach(System.out::println);
  }
}
