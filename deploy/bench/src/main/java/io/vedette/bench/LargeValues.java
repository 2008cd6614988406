package io.vedette.bench;

import io.vedette.bench.load.LoadPipeline;
import io.vedette.bench.load.RedisBenchmark;
import io.vedette.bench.result.ResultTable.Bound;
import io.vedette.bench.result.ResultTable.Row;
import io.vedette.bench.server.BenchServer;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/** Measures the client-side latency of commands on values with a million elements. */
final class LargeValues {
  private static final int SET_MEMBERS = 10_000;

  /** The number of warm-up rounds. JIT compilation of a command takes a second or two. */
  private static final int WARM_UP_ROUNDS = 3;

  private final BenchServer vedette;
  private final BenchServer redis;
  private final int size;
  private final int requests;
  private final int rounds;

  LargeValues(BenchServer vedette, BenchServer redis, boolean quick, int rounds) {
    this.vedette = vedette;
    this.redis = redis;
    this.size = quick ? 100_000 : 1_000_000;
    this.requests = quick ? 50_000 : 400_000;
    this.rounds = rounds;
  }

  void run(List<Row> rows) throws IOException {
    for (BenchServer server : List.of(vedette, redis)) {
      Benchmark.progress("filling " + server.name());
      try (RespClient client = server.connect();
          LoadPipeline pipeline = new LoadPipeline(client)) {
        for (int i = 0; i < size; i++) {
          pipeline.send("ZADD", "z", Integer.toString(i), member(i));
          pipeline.send("HSET", "h", member(i), "value");
        }
        for (int i = 0; i < SET_MEMBERS; i++) {
          pipeline.send("SADD", "a", member(i));
          pipeline.send("SADD", "b", member(i + SET_MEMBERS / 2));
        }
      }
    }
    compare("ZADD", 1, List.of("ZADD", "z", "__rand_int__", "member:__rand_int__"), rows);
    compare("ZRANK", 1, List.of("ZRANK", "z", "member:__rand_int__"), rows);
    compare("ZRANGE of 20", 1, List.of("ZRANGE", "z", "-20", "-1"), rows);
    compare("HSET", 1, List.of("HSET", "h", "member:__rand_int__", "value"), rows);
    compare("SUNIONSTORE of two of 10,000", 2_000, List.of("SUNIONSTORE", "c", "a", "b"), rows);
  }

  private static String member(int i) {
    return String.format(Locale.ROOT, "member:%012d", i);
  }

  private void compare(String name, int weight, List<String> command, List<Row> rows)
      throws IOException {
    Benchmark.progress(name);
    int count = Math.max(100, requests / weight);
    Benchmark.Measured<BenchServer> load = server -> round(server, weight, count, command);
    Benchmark.warmUp(WARM_UP_ROUNDS, vedette, redis, load);
    rows.add(Benchmark.alternate(name, "us", rounds, vedette, redis, load, Bound.ratioAtMost(1)));
  }

  /** Returns the microseconds per command on a saturated server. */
  private double round(BenchServer server, int weight, int count, List<String> command) {
    int connections = weight > 1 ? 1 : 50;
    int pipeline = weight > 1 ? 1 : 16;
    return 1e6
        / RedisBenchmark.run(server, connections, pipeline, count, size, command)
            .requestsPerSecond();
  }
}
