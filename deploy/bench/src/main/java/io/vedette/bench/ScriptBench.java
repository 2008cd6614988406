package io.vedette.bench;

import io.vedette.bench.load.RedisBenchmark;
import io.vedette.bench.result.ResultTable.Bound;
import io.vedette.bench.result.ResultTable.Row;
import io.vedette.bench.server.BenchDirectory;
import io.vedette.bench.server.BenchServer;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Benchmarks Lua scripts: the server cost of short scripts, and the duration of loops, JSON
 * processing and a script's first call. Alternates between Vedette and {@code redis-server}.
 */
@Command(
    name = "scripts",
    description =
        "Benchmark Lua scripts against redis-server: short scripts, loops, JSON and first"
            + " calls.")
final class ScriptBench extends RepeatedBenchmark {
  private static final int CONNECTIONS = 50;
  private static final int PIPELINE = 16;

  /** Alternations between the servers per round; machine speed can drift within a second. */
  private static final int TURNS = 5;

  /** The range of random keys and of the timestamps passed to the rate limiter. */
  private static final int RANGE = 10_000;

  /**
   * The number of warm-up calls. The JIT compiler fully optimizes a method only after tens of
   * thousands of calls or iterations.
   */
  private static final int WARM_UP_CALLS = 15;

  /**
   * The number of warm-up rounds. The JIT compiler must have finished, because the measured CPU
   * time includes its threads.
   */
  private static final int WARM_UP_ROUNDS = 8;

  private static final int JSON_RECORDS = 1_000;
  private static final int JSON_PASSES = 10;
  private static final int NEW_SCRIPTS = 100;
  private static final int MANY_SCRIPTS = 10_000;

  /**
   * The limit on cached scripts: the 500 EVAL scripts that Redis 7.4 keeps, plus two that this
   * benchmark has loaded.
   */
  private static final int MAX_KEPT = 502;

  private static final String GET = "return redis.call('get', KEYS[1])";

  private static final String RATE_LIMITER =
      """
      local now = tonumber(ARGV[1])
      redis.call('zremrangebyscore', KEYS[1], '-inf', now - 1000)
      if redis.call('zcard', KEYS[1]) < 10 then
        redis.call('zadd', KEYS[1], now, ARGV[2])
        redis.call('pexpire', KEYS[1], 60000)
        return 1
      end
      return 0
      """;

  private static final String ADDITIONS =
      "local sum = 0 for i = 1, 10000000 do sum = sum + i end return tostring(sum)";

  private static final String JSON =
      "local text = ARGV[1] for i = 1, "
          + JSON_PASSES
          + " do text = cjson.encode(cjson.decode(text)) end return #text";

  @Option(names = "--quick", description = "Quick run with fewer calls.")
  private boolean quick;

  /** A counter that makes each script unique, so that it misses the script cache. */
  private int scripts;

  @Override
  void run(BenchDirectory scratch) throws IOException {
    requirePositive("--rounds", rounds);
    try (BenchServer vedette = scratch.vedette("scripts");
        BenchServer redis = scratch.redis("r-scripts");
        RespClient toVedette = vedette.connect();
        RespClient toRedis = redis.connect()) {
      RedisBenchmark.fill(vedette.at(), RANGE, 3);
      RedisBenchmark.fill(redis.at(), RANGE, 3);
      String get = load(GET, toVedette, toRedis);
      String limiter = load(RATE_LIMITER, toVedette, toRedis);
      List<String> getCall = List.of("EVALSHA", get, "1", "key:__rand_int__");
      List<String> limiterCall =
          List.of("EVALSHA", limiter, "1", "limit:__rand_int__", "__rand_int__", "__rand_int__");
      calls("EVALSHA of a GET", vedette, redis, 1, 1.1, getCall);
      calls("the same, pipeline of 16", vedette, redis, PIPELINE, 1, getCall);
      calls("rate limiter", vedette, redis, 1, 1, limiterCall);
      calls("the same, pipeline of 16", vedette, redis, PIPELINE, 1, limiterCall);
      times("ten million additions", toVedette, toRedis, client -> timeMs(client, ADDITIONS, ""));
      String json = json();
      times(
          String.format(Locale.ROOT, "cjson, %d kB there and back", json.length() / 1000),
          toVedette,
          toRedis,
          client -> timeMs(client, JSON, json) / JSON_PASSES);
      newScripts(toVedette, toRedis);
      held(vedette, redis, toVedette, toRedis);
      printRows("SCRIPTS");
    }
  }

  private static String load(String script, RespClient... clients) throws IOException {
    String sha = "";
    for (RespClient client : clients) {
      sha = client.require("SCRIPT", "LOAD", script).text();
    }
    return sha;
  }

  /** Measures the server's CPU time per script call. */
  private void calls(
      String name,
      BenchServer vedette,
      BenchServer redis,
      int pipeline,
      double maximum,
      List<String> call)
      throws IOException {
    progress(name);
    int requests = (quick ? 20_000 : 100_000) * (pipeline > 1 ? 4 : 1);
    // Both servers get the same number of calls, because each call grows the rate limiter's keys.
    Measured<BenchServer> load = server -> cpuMicros(server, pipeline, requests, call);
    warmUp(WARM_UP_ROUNDS, vedette, redis, load);
    rows.add(
        alternate(name, "us/op", rounds * TURNS, vedette, redis, load, Bound.ratioAtMost(maximum)));
  }

  private static double cpuMicros(
      BenchServer server, int pipeline, int requests, List<String> call) {
    return RedisBenchmark.run(server, CONNECTIONS, pipeline, requests, RANGE, call).cpuMicros();
  }

  private void times(String name, RespClient vedette, RespClient redis, Measured<RespClient> result)
      throws IOException {
    progress(name);
    for (int i = 0; i < WARM_UP_CALLS; i++) {
      result.of(vedette);
    }
    rows.add(alternate(name, "ms", rounds * TURNS, vedette, redis, result, Bound.ratioAtMost(1)));
  }

  private static double timeMs(RespClient client, String script, String argument)
      throws IOException {
    long before = System.nanoTime();
    client.require("EVAL", script, "0", argument);
    return (System.nanoTime() - before) / 1e6;
  }

  /** Returns a JSON array of typical application records, about 100 kB. */
  private static String json() {
    StringBuilder text = new StringBuilder("[");
    for (int i = 0; i < JSON_RECORDS; i++) {
      text.append(i == 0 ? "" : ",")
          .append("{\"id\":")
          .append(i)
          .append(",\"name\":\"customer ")
          .append(i)
          .append("\",\"balance\":")
          .append(i * 0.25)
          .append(",\"tags\":[\"new\",\"paid\"],\"active\":true,\"note\":\"none so far\"}");
    }
    return text.append("]").toString();
  }

  private void newScripts(RespClient vedette, RespClient redis) throws IOException {
    progress("first calls");
    for (int i = 0; i < WARM_UP_CALLS; i++) {
      firstCallMs(vedette);
    }
    String name = "first call of a new script";
    rows.add(
        alternate(name, "ms", rounds * TURNS, vedette, redis, this::firstCallMs, Bound.atMost(2)));
  }

  /** Returns the mean latency of the first call over several new scripts. */
  private double firstCallMs(RespClient client) throws IOException {
    double sum = 0;
    for (int i = 0; i < NEW_SCRIPTS; i++) {
      sum += timeMs(client, newScript(), "");
    }
    return sum / NEW_SCRIPTS;
  }

  private String newScript() {
    return "local key = 'new:' .. "
        + scripts++
        + "\nlocal n = redis.call('exists', key)\nif n == 1 then\n  return redis.call('get', key)\n"
        + "end\nreturn n";
  }

  private void held(
      BenchServer vedette, BenchServer redis, RespClient toVedette, RespClient toRedis)
      throws IOException {
    String name = String.format(Locale.ROOT, "scripts kept of %,d by EVAL", MANY_SCRIPTS);
    progress(name);
    rows.add(
        new Row(name, "", kept(vedette, toVedette), kept(redis, toRedis), Bound.atMost(MAX_KEPT)));
  }

  private double kept(BenchServer server, RespClient client) throws IOException {
    for (int i = 0; i < MANY_SCRIPTS; i++) {
      client.require("EVAL", newScript(), "0");
    }
    return server.info(client, "number_of_cached_scripts");
  }
}
