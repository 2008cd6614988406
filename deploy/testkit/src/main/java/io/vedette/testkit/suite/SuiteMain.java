package io.vedette.testkit.suite;

import io.vedette.testkit.worker.TestClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the test classes on the class path once, from one queue, longest first. The arguments are
 * the directory for the logs, the {@link Tier} and any {@link TestPattern}s. Exits with 1 if a test
 * fails, and with 2 if a pattern matches no test.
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
      List<TestClass> classes = selection.filter(TestClass.findAll());
      System.exit(
          new SuiteMain(selection, logs, ExpectedDurations.read().longestFirst(classes)).run());
    } catch (IllegalArgumentException e) {
      System.err.println("vedette: " + e.getMessage());
      System.exit(2);
    }
  }

  private int run() throws IOException, InterruptedException, ExecutionException {
    deleteOldLogs();
    Map<Boolean, List<TestClass>> byIsolation =
        classes.stream().collect(Collectors.partitioningBy(TestClass::isIsolated));
    int cores = Math.min(Runtime.getRuntime().availableProcessors(), SuiteWorker.MAX_WORKERS - 1);
    List<Predicate<TestClass>> workers = new ArrayList<>(Collections.nCopies(cores, _ -> true));
    if (selection.tier() != Tier.QUICK) {
      // System tests often wait. Simulations use that time, and do not depend on their speed.
      workers.add(TestClass::isSimulation);
    }
    runAll(byIsolation.get(false), workers);
    runAll(byIsolation.get(true), List.of(_ -> true));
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

  /** Starts one worker for each filter, which selects the classes that the worker may run. */
  private void runAll(List<TestClass> tests, List<Predicate<TestClass>> filters)
      throws InterruptedException, ExecutionException {
    List<TestClass> queue = new ArrayList<>(tests);
    List<Callable<Void>> workers = new ArrayList<>();
    for (Predicate<TestClass> filter : filters) {
      SuiteWorker worker = new SuiteWorker(workers.size(), selection);
      workers.add(() -> drain(queue, filter, worker));
    }
    try (ExecutorService threads = Executors.newFixedThreadPool(workers.size())) {
      for (Future<Void> finished : threads.invokeAll(workers)) {
        finished.get();
      }
    }
  }

  private Void drain(List<TestClass> queue, Predicate<TestClass> filter, SuiteWorker worker)
      throws IOException {
    try (worker) {
      for (TestClass test; (test = take(queue, filter)) != null; ) {
        long startNanos = System.nanoTime();
        List<TestResult> results = worker.run(test, logs.resolve(test.name() + ".log"));
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        print(report.add(test.simpleName(), elapsed, results));
      }
    }
    return null;
  }

  /** Removes and returns the first class that the filter accepts; null if there is none. */
  private synchronized TestClass take(List<TestClass> queue, Predicate<TestClass> filter) {
    TestClass next = queue.stream().filter(filter).findFirst().orElse(null);
    queue.remove(next);
    return next;
  }

  private synchronized void print(List<String> lines) {
    lines.forEach(System.out::println);
  }
}
