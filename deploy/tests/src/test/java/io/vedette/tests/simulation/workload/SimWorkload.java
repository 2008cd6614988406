package io.vedette.tests.simulation.workload;

import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/** A family of operations on list keys of its own, with the checks for its history. */
public interface SimWorkload {
  List<String> keys();

  /** The commands that create the initial data. */
  default List<List<String>> initialData() {
    return List.of();
  }

  /** Starts one random operation and calls {@code done} when it has ended. */
  void start(SimRespConnection connection, Runnable done);

  /**
   * Reports violations to the history.
   *
   * @param lists the final content of every key
   * @param isLossless whether the policy promises that the run's faults lose no acknowledged write;
   *     otherwise only atomicity is checked
   */
  void check(Map<String, List<String>> lists, boolean isLossless);

  /** Reports a violation if a backup does not show this workload's data at a single instant. */
  default void checkBackup(Map<String, List<String>> lists, boolean isLossless) {}

  /** Returns key names with a random suffix, so that their slots differ from seed to seed. */
  static List<String> keyNames(String prefix, int count, RandomGenerator random) {
    int suffix = random.nextInt(1000);
    return IntStream.range(0, count).mapToObj(i -> prefix + i + ":" + suffix).toList();
  }
}
