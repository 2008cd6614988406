package io.vedette.testkit.suite;

import io.vedette.testkit.worker.TestClass;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Hands out the classes of a run in batches, longest first, so that all workers finish at about the
 * same time. A batch is one class, or all classes that share a fixture. Thread-safe.
 */
final class TestQueue {
  private final List<List<TestClass>> batches = new ArrayList<>();

  TestQueue(List<TestClass> classes, ExpectedDurations durations) {
    Map<Annotation, List<TestClass>> byFixture = new LinkedHashMap<>();
    for (TestClass test : classes) {
      test.sharedFixture()
          .ifPresentOrElse(
              fixture -> byFixture.computeIfAbsent(fixture, _ -> new ArrayList<>()).add(test),
              () -> batches.add(List.of(test)));
    }
    for (List<TestClass> batch : byFixture.values()) {
      batches.add(batch.stream().sorted(Comparator.comparingInt(TestClass::order)).toList());
    }
    batches.sort(Comparator.comparingLong(durations::totalSeconds).reversed());
  }

  /**
   * Returns the classes of one of several parts that take about equally long.
   *
   * @param part counts from 1
   */
  static List<TestClass> part(
      List<TestClass> classes, ExpectedDurations durations, int part, int parts) {
    // The order of the class path may differ between the machines that run the parts.
    TestQueue all =
        new TestQueue(
            classes.stream().sorted(Comparator.comparing(TestClass::name)).toList(), durations);
    List<Long> seconds = new ArrayList<>(Collections.nCopies(parts, 0L));
    List<TestClass> selected = new ArrayList<>();
    for (List<TestClass> batch : all.batches) {
      int shortest = seconds.indexOf(Collections.min(seconds));
      seconds.set(shortest, seconds.get(shortest) + Math.max(1, durations.totalSeconds(batch)));
      if (shortest == part - 1) {
        selected.addAll(batch);
      }
    }
    return classes.stream().filter(selected::contains).toList();
  }

  /** Removes and returns the longest batch that the filter accepts; empty if there is none. */
  synchronized List<TestClass> take(Predicate<TestClass> filter) {
    List<TestClass> next =
        batches.stream().filter(it -> it.stream().allMatch(filter)).findFirst().orElse(List.of());
    batches.remove(next);
    return next;
  }
}
