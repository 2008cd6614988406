package io.vedette.testkit.explore;

import io.vedette.testkit.Checkout;
import io.vedette.testkit.worker.WorkerJvm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * Measures the random simulations of a whole cluster: plants one {@link Mutant} at a time, and runs
 * new seeds until one fails. The arguments are a working directory and, optionally, the names of
 * mutants. Exits with 1 if a harmful mutant is not found.
 */
final class MutantsMain {
  /**
   * Scripted scenarios guard only known rules, so one is listed only if no random fault reaches its
   * state.
   */
  private static final List<String> SIMULATIONS =
      List.of(
          "ClusterSimTest#guaranteesHoldUnderAimedFaults",
          "ClusterSimTest#guaranteesHoldUnderRandomFaults",
          "IncompleteAofSimTest#crashesLoseNoWriteWhileAVoterCreatesItsAof",
          "CrashAtEveryCallSimTest#theOpenFileIsReplacedByAnIdenticalCopy",
          "MigratedWritesSimTest#aWriteRunsAtMostOnceIfItsSlotMovesBeforeAFailover",
          "HealingSimTest#theClusterHealsItselfAndKeepsItsReplicas",
          "RecoverySimTest#recoveryKeepsTheWritesThatStillExist",
          "PlacementSimTest#changingTheRulesLosesNoKey",
          "StandbySimTest#aPromotedStandbyHoldsAStateOfThePrimary");

  private static final Duration MAX_CPU_TIME =
      Duration.ofSeconds(Long.getLong("mutants.seconds", 150));
  private static final int SEEDS_PER_TURN = 6;
  private static final Duration NO_DEADLINE = Duration.ofDays(1);

  private final Path directory;
  private final List<ExploredTest> tests;
  private final WorkerJvm unchanged;

  private MutantsMain(Path directory, WorkerJvm unchanged) throws IOException {
    this.directory = Files.createDirectories(directory);
    this.unchanged = unchanged;
    List<ExploredTest> all = ExploredTest.findAll();
    tests = findByName(SIMULATIONS, all, ExploredTest::name, "test");
  }

  static void main(String[] arguments) throws InterruptedException, ExecutionException {
    int status;
    try (WorkerJvm unchanged = new WorkerJvm(SeedRunner.class, List.of(), Map.of())) {
      List<Mutant> mutants = select(List.of(arguments).subList(1, arguments.length));
      status = new MutantsMain(Path.of(arguments[0]), unchanged).run(mutants);
    } catch (IllegalArgumentException | IOException e) {
      System.err.println("vedette: " + (e instanceof IOException ? e : e.getMessage()));
      status = 2;
    }
    System.exit(status);
  }

  private static List<Mutant> select(List<String> names) throws IOException {
    List<Mutant> all =
        Mutant.parseAll(
            Files.readString(Checkout.resolve(System.getProperty("mutants.file", Mutant.FILE))));
    return names.isEmpty() ? all : findByName(names, all, Mutant::name, "mutant");
  }

  private static <T> List<T> findByName(
      List<String> names, List<T> all, Function<T, String> nameOf, String kind) {
    List<T> found = new ArrayList<>();
    for (String name : names) {
      Optional<T> match = all.stream().filter(it -> nameOf.apply(it).equals(name)).findAny();
      found.add(
          match.orElseThrow(
              () -> new IllegalArgumentException("no " + kind + " is named '" + name + "'")));
    }
    return found;
  }

  private int run(List<Mutant> mutants)
      throws IOException, InterruptedException, ExecutionException {
    List<Callable<Boolean>> searches = new ArrayList<>();
    for (Mutant mutant : mutants) {
      Path classes = Files.createDirectories(directory.resolve(mutant.name()));
      mutant.compileTo(classes);
      searches.add(() -> search(mutant, classes));
    }
    System.out.println(
        "Searching for each mutant for up to " + MAX_CPU_TIME.toSeconds() + " s of CPU time");
    printRow("mutant", "seeds", "CPU s", "result");
    int found = 0;
    int missed = 0;
    try (ExecutorService workers =
        Executors.newFixedThreadPool(Runtime.getRuntime().availableProcessors())) {
      List<Future<Boolean>> results = workers.invokeAll(searches);
      for (int i = 0; i < mutants.size(); i++) {
        if (results.get(i).get()) {
          found++;
        } else if (mutants.get(i).coveredBy().isEmpty()) {
          missed++;
        }
      }
    }
    System.out.println(
        found
            + " found, "
            + missed
            + " missed, "
            + (mutants.size() - found - missed)
            + " covered by another rule");
    return missed == 0 ? 0 : 1;
  }

  /** Returns whether a seed fails with the mutant and passes without it. */
  private boolean search(Mutant mutant, Path classes) throws IOException {

    int seeds = 0;
    try (WorkerJvm jvm = new WorkerJvm(SeedRunner.class, List.of(), Map.of(), List.of(classes))) {

      while (jvm.cpuTime().compareTo(MAX_CPU_TIME) < 0) {
        ExploredTest test = testOfSeed(++seeds);
        long seed = ExploreMain.newSeed();
        SeedResult result = ExploreMain.run(jvm, test, seed, NO_DEADLINE);

        if (result instanceof SeedResult.Failed(String message) && runUnchanged(test, seed)) {
          Files.writeString(classes.resolve("failure.txt"), message);
          printRow(mutant.name(), seeds, jvm.cpuTime().toSeconds(), "found by " + test.name());
          return true;
        }
      }
      printRow(
          mutant.name(),
          seeds,
          jvm.cpuTime().toSeconds(),
          mutant.coveredBy().isEmpty() ? "MISSED" : "covered: " + mutant.coveredBy());
      return false;
    }
  }

  /** The first simulation gets most of the seeds, and the others take turns. */
  private ExploredTest testOfSeed(int number) {
    return tests.get(
        number % SEEDS_PER_TURN > 0 ? 0 : 1 + number / SEEDS_PER_TURN % (tests.size() - 1));
  }

  /** Returns whether the seed passes. */
  private synchronized boolean runUnchanged(ExploredTest test, long seed) throws IOException {
    boolean hasPassed =
        ExploreMain.run(unchanged, test, seed, NO_DEADLINE) instanceof SeedResult.Passed;
    if (!hasPassed) {
      System.out.println("FAILED without a mutant: " + test.replayCommand(seed));
    }
    return hasPassed;
  }

  private static void printRow(Object... cells) {
    System.out.println(String.format(Locale.ROOT, "%-32s %5s %6s  %s", cells));
  }
}
