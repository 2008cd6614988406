package io.vedette.testkit.explore;

import io.vedette.testkit.worker.WorkerJvm;
import java.io.IOException;
import java.io.Writer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Runs the randomized tests on the class path with new seeds, in one JVM per core. The arguments
 * are the duration in minutes and, optionally, the test classes or {@code Class#method}s. Exits
 * with 1 if a seed fails.
 */
final class ExploreMain {
  /** The limit of one seed. It counts CPU time, so that a busy machine causes no failure. */
  private static final Duration MAX_CPU_TIME = Duration.ofMinutes(3);

  /** Ends a seed that is blocked, and so uses no CPU time. */
  private static final Duration MAX_RUN_TIME = Duration.ofMinutes(20);

  private static final int PROGRESS_SECONDS = 15;
  private static final int MAX_MESSAGE_LINES = 20;
  private static final int MAX_LINE_LENGTH = 400;

  /** Seeds are short to type, and tests can multiply them without overflow. */
  private static final long MAX_SEED = 1_000_000_000_000L;

  private ExploreMain() {}

  static void main(String[] arguments)
      throws IOException, InterruptedException, ExecutionException {
    Instant end = Instant.now().plus(Duration.ofMinutes(Long.parseLong(arguments[0])));
    List<String> classes = List.of(arguments).subList(1, arguments.length);
    List<ExploredTest> tests =
        ExploredTest.findAll().stream()
            .filter(test -> classes.isEmpty() || classes.stream().anyMatch(it -> isNamed(test, it)))
            .toList();
    for (String name : classes) {
      if (tests.stream().noneMatch(test -> isNamed(test, name))) {
        System.err.println(name + " is not the name of a simulation or a randomized unit test");
        System.exit(2);
      }
    }
    Exploration exploration = new Exploration(tests);
    int cores = Runtime.getRuntime().availableProcessors();
    System.out.println("Exploring " + tests.size() + " test methods in " + cores + " JVMs");
    Duration cpuTime = Duration.ZERO;
    try (ExecutorService workers = Executors.newFixedThreadPool(cores);
        ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor()) {
      timer.scheduleAtFixedRate(
          () ->
              System.out.println(exploration.totals() + ", " + until(end).toSeconds() + " s left"),
          PROGRESS_SECONDS,
          PROGRESS_SECONDS,
          TimeUnit.SECONDS);
      Callable<Duration> worker = () -> explore(exploration, end);
      for (Future<Duration> finished : workers.invokeAll(Collections.nCopies(cores, worker))) {
        cpuTime = cpuTime.plus(finished.get());
      }
    }
    System.out.println("The workers used " + cpuTime.toSeconds() + " s of CPU time");
    exploration.summary().forEach(System.out::println);
    System.exit(exploration.hasFailures() ? 1 : 0);
  }

  private static boolean isNamed(ExploredTest test, String name) {
    return test.simpleClassName().equals(name) || test.name().equals(name);
  }

  /** Returns the CPU time that the worker has used. */
  private static Duration explore(Exploration exploration, Instant end) throws IOException {
    try (WorkerJvm jvm = new WorkerJvm(SeedRunner.class, List.of(), Map.of())) {
      Optional<ExploredTest> next;
      while (until(end).isPositive() && (next = exploration.startNext()).isPresent()) {
        long seed = newSeed();
        SeedResult result = run(jvm, next.get(), seed, until(end));
        exploration.record(next.get(), seed, result);
        if (result instanceof SeedResult.Failed(String message)) {
          System.out.println(describe(next.get(), seed, message));
        }
      }
      return jvm.cpuTime();
    }
  }

  static long newSeed() {
    return ThreadLocalRandom.current().nextLong(MAX_SEED);
  }

  static SeedResult run(WorkerJvm jvm, ExploredTest test, long seed, Duration timeLeft)
      throws IOException {
    boolean isLast = timeLeft.compareTo(MAX_RUN_TIME) < 0;
    SeedRunner.Request request = new SeedRunner.Request(test.selector(), seed);
    Duration timeout = isLast ? timeLeft : MAX_RUN_TIME;
    Duration cpuLimit = jvm.cpuTime().plus(MAX_CPU_TIME);
    return switch (jvm.call(
        request, SeedResult.class, timeout, MAX_CPU_TIME, Writer.nullWriter())) {
      case WorkerJvm.Replied(SeedResult result) -> result;
      case WorkerJvm.TimedOut() when jvm.cpuTime().compareTo(cpuLimit) >= 0 ->
          new SeedResult.Failed("no result after " + MAX_CPU_TIME.toSeconds() + " s of CPU time");
      case WorkerJvm.TimedOut() when isLast -> new SeedResult.Unfinished();
      case WorkerJvm.TimedOut() ->
          new SeedResult.Failed("no result after " + timeout.toSeconds() + " s");
      case WorkerJvm.Exited(int status) ->
          new SeedResult.Failed("the JVM exited with status " + status);
    };
  }

  private static Duration until(Instant end) {
    return Duration.between(Instant.now(), end);
  }

  private static String describe(ExploredTest test, long seed, String message) {
    StringBuilder text = new StringBuilder("FAILED " + test.name() + " with seed " + seed);
    // A simulation lists its faults, and names the violation before or after them.
    List<String> lines = new ArrayList<>(message.lines().toList());
    if (lines.size() > 2 * MAX_MESSAGE_LINES) {
      lines.subList(MAX_MESSAGE_LINES, lines.size() - MAX_MESSAGE_LINES).clear();
      lines.add(MAX_MESSAGE_LINES, "...");
    }
    lines.forEach(
        line -> text.append("\n  ").append(line, 0, Math.min(line.length(), MAX_LINE_LENGTH)));
    return text.append("\n  replay: ").append(test.replayCommand(seed)).toString();
  }
}
