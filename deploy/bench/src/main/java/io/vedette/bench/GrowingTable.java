package io.vedette.bench;

import io.vedette.bench.load.RedisBenchmark;
import io.vedette.bench.result.Median;
import io.vedette.bench.server.BenchServer;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Measures the latency spikes of a growing hash table. {@code redis-benchmark} adds the entries and
 * reports the maximum latency. A client in a JVM, or an additional probing thread, would itself
 * pause for longer than the server does.
 *
 * <p>The table grows in steps, each measured separately. A stall caused by growth occurs at the
 * same size in every round, while one caused by the machine does not, so the median per step
 * filters out the latter.
 */
enum GrowingTable {
  /** The keyspace's hash table. */
  KEYS("%,d keys are added", "SET", "key:__rand_int__", "value"),
  /** The field table of one hash. */
  FIELDS("%,d fields are added to a hash", "HSET", "hash", "field:__rand_int__", "value");

  private static final int CONNECTIONS = 4;
  private static final int PIPELINE = 16;
  private static final int STEPS = 20;

  /** Entries that are added and flushed first, to warm up the JIT compiler. */
  private static final int WARM_UP = 500_000;

  /**
   * The range of random keys. It is so large that only one in 400 of 10 million random numbers is a
   * duplicate.
   */
  private static final int RANGE = 2_000_000_000;

  private final String title;
  private final List<String> command;

  GrowingTable(String title, String... command) {
    this.title = title;
    this.command = List.of(command);
  }

  String title(int size) {
    return String.format(Locale.ROOT, title, size);
  }

  /** Fills an empty server and returns the maximum latency, using each step's median. */
  double longestWaitMs(BenchServer server, int size, int rounds) throws IOException {
    longestWaitsMs(server, WARM_UP);
    List<List<Double>> all = new ArrayList<>();
    for (int i = 0; i < rounds; i++) {
      all.add(longestWaitsMs(server, size));
    }
    return longestOfMediansMs(all);
  }

  /** The longest wait in each step of one round. */
  private List<Double> longestWaitsMs(BenchServer server, int size) throws IOException {
    List<Double> longestMs = new ArrayList<>();
    for (int i = 0; i < STEPS; i++) {
      longestMs.add(
          RedisBenchmark.longestWaitMs(
              server.at(), CONNECTIONS, PIPELINE, size / STEPS, RANGE, command));
    }
    try (RespClient client = server.connect()) {
      client.require("FLUSHALL");
    }
    return longestMs;
  }

  /** Returns the highest of the per-step medians. All rounds must have the same number of steps. */
  static double longestOfMediansMs(List<List<Double>> rounds) {
    double longestMs = 0;
    for (int i = 0; i < rounds.getFirst().size(); i++) {
      int step = i;
      longestMs = Math.max(longestMs, Median.of(rounds.stream().map(r -> r.get(step)).toList()));
    }
    return longestMs;
  }
}
