package io.vedette.testkit.explore;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Chooses the next test and counts the results. Every test first runs once. After that, the tests
 * get new seeds in proportion to their fixed ones. Thread-safe.
 */
final class Exploration {
  /** A test that fails this often is not run again, so that it does not hide other failures. */
  static final int MAX_FAILURES_PER_TEST = 5;

  private static final class Counts {
    final int positionInClass;
    int fixedSeeds = 1;
    int started;
    int seeds;
    int failures;

    Counts(int positionInClass) {
      this.positionInClass = positionInClass;
    }
  }

  private final Map<ExploredTest, Counts> tests = new LinkedHashMap<>();
  private final List<String> replayCommands = new ArrayList<>();

  Exploration(List<ExploredTest> all) {
    Map<String, Integer> methods = new HashMap<>();
    all.forEach(it -> tests.put(it, new Counts(methods.merge(it.className(), 1, Integer::sum))));
  }

  /** Ties go to the first methods of each class, so that a short run still reaches all classes. */
  synchronized Optional<ExploredTest> startNext() {
    Comparator<Counts> order =
        Comparator.<Counts>comparingDouble(it -> (double) it.started / it.fixedSeeds)
            .thenComparingInt(it -> it.positionInClass);
    Optional<Map.Entry<ExploredTest, Counts>> next =
        tests.entrySet().stream()
            .filter(it -> it.getValue().fixedSeeds > 0)
            .filter(it -> it.getValue().failures < MAX_FAILURES_PER_TEST)
            .min(Map.Entry.comparingByValue(order));
    next.ifPresent(it -> it.getValue().started++);
    return next.map(Map.Entry::getKey);
  }

  synchronized void record(ExploredTest test, long seed, SeedResult result) {
    Counts counts = tests.get(test);
    switch (result) {
      case SeedResult.Passed(int fixedSeeds) -> {
        counts.fixedSeeds = fixedSeeds;
        counts.seeds += fixedSeeds > 0 ? 1 : 0;
      }
      case SeedResult.Failed _ -> {
        counts.seeds++;
        counts.failures++;
        replayCommands.add(test.replayCommand(seed));
      }
      case SeedResult.Unfinished _ -> {}
    }
  }

  synchronized boolean hasFailures() {
    return !replayCommands.isEmpty();
  }

  synchronized String totals() {
    int seeds = tests.values().stream().mapToInt(it -> it.seeds).sum();
    return seeds + " seeds run, " + replayCommands.size() + " failed";
  }

  /**
   * Returns the seed and failure counts of each class that uses seeds, the totals, and the replay
   * commands.
   */
  synchronized List<String> summary() {
    Map<String, List<Counts>> classes = new TreeMap<>();
    tests.forEach((test, counts) -> {
      if (counts.fixedSeeds > 0) {
        classes.computeIfAbsent(test.simpleClassName(), _ -> new ArrayList<>()).add(counts);
      }
    });
    List<String> lines = new ArrayList<>(List.of("  seeds  failed  class"));
    classes.forEach((name, methods) ->
        lines.add(
            String.format(
                Locale.ROOT,
                "%7s %7s  %s",
                methods.stream().mapToInt(it -> it.seeds).sum(),
                methods.stream().mapToInt(it -> it.failures).sum(),
                name)));
    lines.add(totals());
    replayCommands.stream().sorted().forEach(command -> lines.add("replay: " + command));
    return lines;
  }
}
