package io.vedette.bench;

import io.vedette.bench.load.RedisBenchmark;
import io.vedette.bench.result.ResultTable.Bound;
import io.vedette.bench.result.ResultTable.Row;
import io.vedette.bench.server.BenchServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs the default test suite of {@code redis-benchmark}, with the same order and arguments.
 * Measures server CPU time per command with 50 connections, with and without pipelining.
 */
final class CommandSuite {
  private static final int CONNECTIONS = 50;
  private static final int PIPELINE = 16;

  /** Alternations between the servers per round; machine speed can drift within a second. */
  private static final int TURNS = 9;

  /** Multiplies the command count when pipelining, so that a run is long enough to measure. */
  private static final int MORE_WITH_PIPELINE = 8;

  /** Makes {@code __rand_int__} constant, as in the default suite. */
  private static final int NO_RANGE = 1;

  private static final String VALUE = "xxx";

  private record Test(String name, int weight, List<String> command) {
    static Test of(String name, String... command) {
      return new Test(name, 1, List.of(command));
    }

    static Test range(int elements) {
      String last = Integer.toString(elements - 1);
      return new Test("LRANGE_" + elements, elements / 20, List.of("LRANGE", "mylist", "0", last));
    }
  }

  private static final List<Test> TESTS =
      List.of(
          Test.of("PING, inline", "-t", "ping_inline"),
          Test.of("PING", "-t", "ping_mbulk"),
          Test.of("SET", "SET", "key:__rand_int__", VALUE),
          Test.of("GET", "GET", "key:__rand_int__"),
          Test.of("INCR", "INCR", "counter:__rand_int__"),
          Test.of("LPUSH", "LPUSH", "mylist", VALUE),
          Test.of("RPUSH", "RPUSH", "mylist", VALUE),
          Test.of("LPOP", "LPOP", "mylist"),
          Test.of("RPOP", "RPOP", "mylist"),
          Test.of("SADD", "SADD", "myset", "element:__rand_int__"),
          Test.of("HSET", "HSET", "myhash", "element:__rand_int__", VALUE),
          Test.of("SPOP", "SPOP", "myset"),
          Test.of("ZADD", "ZADD", "myzset", "0", "element:__rand_int__"),
          Test.of("ZPOPMIN", "ZPOPMIN", "myzset"),
          Test.of("LPUSH for LRANGE", "LPUSH", "mylist", VALUE),
          Test.range(100),
          Test.range(300),
          Test.range(500),
          Test.range(600),
          new Test("MSET", 4, mset()));

  private final BenchServer vedette;
  private final BenchServer redis;
  private final int requests;
  private final int rounds;

  CommandSuite(BenchServer vedette, BenchServer redis, boolean quick, int rounds) {
    this.vedette = vedette;
    this.redis = redis;
    this.requests = (quick ? 20_000 : 150_000) / TURNS;
    this.rounds = rounds;
  }

  private static List<String> mset() {
    List<String> command = new ArrayList<>(List.of("MSET"));
    for (int i = 0; i < 10; i++) {
      command.addAll(List.of("key:__rand_int__", VALUE));
    }
    return command;
  }

  void run(List<Row> rows) throws IOException {
    measure(1, Bound.ratioAtMost(1.15), rows);
    measure(PIPELINE, Bound.ratioAtMost(1), rows);
  }

  private void measure(int pipeline, Bound bound, List<Row> rows) throws IOException {
    Benchmark.progress("warming up");
    for (Test test : TESTS) {
      round(vedette, test, pipeline);
      round(redis, test, pipeline);
    }
    for (Test test : TESTS) {
      String name = test.name() + (pipeline > 1 ? ", pipeline of " + pipeline : "");
      Benchmark.progress(name);
      Benchmark.Measured<BenchServer> load = server -> round(server, test, pipeline);
      rows.add(Benchmark.alternate(name, "us/op", rounds * TURNS, vedette, redis, load, bound));
    }
  }

  private double round(BenchServer server, Test test, int pipeline) {
    int count = requests * (pipeline > 1 ? MORE_WITH_PIPELINE : 1) / test.weight();
    return RedisBenchmark.run(server, CONNECTIONS, pipeline, count, NO_RANGE, test.command())
        .cpuMicros();
  }
}
