package io.vedette.bench;

import io.vedette.bench.load.LoadPipeline;
import io.vedette.bench.result.Latencies;
import io.vedette.client.Address;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.text.TextTable;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.ShardView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Benchmarks a running cluster, local or remote, with clients on this machine. It uses its own keys
 * and deletes them at the end. The keys also have a TTL, in case the run is interrupted.
 */
public final class ClusterBench {
  private static final int CLIENTS = 50;
  private static final int KEYS = 10_000;
  private static final int VALUE_BYTES = 100;
  private static final String EXPIRY_SECONDS = "600";
  private static final int TIMEOUT_MS = 10_000;

  private final ClusterInventory roster;
  private final int rounds;
  private final int groupsOfClient;
  private final String prefix =
      "vedette:bench:" + Long.toString(System.currentTimeMillis(), Character.MAX_RADIX) + ":";

  /**
   * @param quick whether to run only a fifth of the commands
   * @param rounds runs per workload
   */
  public ClusterBench(ClusterInventory roster, boolean quick, int rounds) {

    this.roster = roster;
    this.rounds = rounds;
    this.groupsOfClient = quick ? 200 : 1_000;
  }

  /** The result of one workload. Latencies are per pipeline, not per command. */
  record Row(
      String command,
      int pipeline,
      String via,
      double opsPerSecond,
      double p50Ms,
      double p99Ms,
      double maxMs) {}

  public record Report(List<Row> rows) {
    /** Formats the results as a table that ends with a newline. */
    public String text() {
      List<List<String>> table = new ArrayList<>();
      table.add(List.of(CLIENTS + " CONNECTIONS", "VIA", "OPS/s", "P50 ms", "P99 ms", "MAX ms"));
      for (Row row : rows) {
        table.add(
            List.of(
                row.command + " pipeline " + row.pipeline,
                row.via,
                String.format(Locale.ROOT, "%.0f", row.opsPerSecond),
                String.format(Locale.ROOT, "%.2f", row.p50Ms),
                String.format(Locale.ROOT, "%.2f", row.p99Ms),
                String.format(Locale.ROOT, "%.2f", row.maxMs)));
      }
      return TextTable.draw(table);
    }

    /** Returns the results by name, for JSON output. */
    public Map<String, Object> stats() {
      return Map.of("cluster", rows.stream().map(Report::stats).toList());
    }

    private static Map<String, Object> stats(Row row) {
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("command", row.command);
      json.put("pipeline", row.pipeline);
      json.put("via", row.via);
      json.put("opsPerSecond", row.opsPerSecond);
      json.put("p50Ms", row.p50Ms);
      json.put("p99Ms", row.p99Ms);
      json.put("maxMs", row.maxMs);
      return json;
    }
  }

  /** Runs the workloads through a proxy, and also on the master if there is only one shard. */
  public Report run() {
    ClusterView view = ClusterView.look(roster);
    Map<String, Address> ways = new LinkedHashMap<>();
    view.proxy().ifPresent(proxy -> ways.put("proxy", proxy));
    List<ShardView> shards = view.shards();
    if (shards.size() == 1) {
      ways.put("master", shards.getFirst().master().address());
    }
    if (ways.isEmpty()) {
      throw new ClusterException(
          "the benchmark needs a proxy or a single-shard cluster, but no proxy is known");
    }
    List<Row> rows = new ArrayList<>();
    try {
      for (Map.Entry<String, Address> way : ways.entrySet()) {
        for (int pipeline : new int[] {1, 16}) {
          for (String command : List.of("SET", "GET")) {
            Benchmark.progress(command + " pipeline " + pipeline + " via " + way.getKey());
            rows.add(measure(command, pipeline, way.getKey(), way.getValue()));
          }
        }
      }
    } finally {
      clean(ways.values().iterator().next());
    }
    return new Report(rows);
  }

  private Row measure(String command, int pipeline, String via, Address at) {
    Latencies latencies = new Latencies();
    double seconds = 0;
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int round = 0; round < rounds; round++) {
        List<RespClient> clients = new ArrayList<>();
        try {
          for (int i = 0; i < CLIENTS; i++) {
            clients.add(RespClient.connect(at, TIMEOUT_MS, roster.access()));
          }
          long startNs = System.nanoTime();
          List<Future<long[]>> work = new ArrayList<>();
          for (int i = 0; i < CLIENTS; i++) {
            RespClient client = clients.get(i);
            int first = i * KEYS / CLIENTS;
            work.add(threads.submit(() -> work(client, command, pipeline, first)));
          }
          for (Future<long[]> one : work) {
            for (long elapsedNs : one.get()) {
              latencies.add(elapsedNs);
            }
          }
          seconds += (System.nanoTime() - startNs) / 1e9;
        } finally {
          for (RespClient client : clients) {
            client.close();
          }
        }
      }
    } catch (IOException | ExecutionException e) {
      Throwable reason = e instanceof ExecutionException ? e.getCause() : e;
      throw new ClusterException(command + " at " + at + ": " + reason.getMessage(), e);
    } catch (InterruptedException e) {
      throw ClusterException.interrupted(e);
    }
    double commands = (double) rounds * CLIENTS * groupsOfClient * pipeline;
    return new Row(
        command,
        pipeline,
        via,
        commands / seconds,
        latencies.percentileMs(0.5),
        latencies.percentileMs(0.99),
        latencies.maxMs());
  }

  /** Runs one client's load and returns the latency of each pipeline. */
  private long[] work(RespClient client, String command, int pipeline, int firstKey)
      throws IOException {
    String value = "v".repeat(VALUE_BYTES);
    long[] elapsedNs = new long[groupsOfClient];
    int next = firstKey;
    for (int group = 0; group < elapsedNs.length; group++) {
      long startNs = System.nanoTime();
      for (int i = 0; i < pipeline; i++) {
        String key = prefix + next++ % KEYS;
        if (command.equals("SET")) {
          client.send("SET", key, value, "EX", EXPIRY_SECONDS);
        } else {
          client.send("GET", key);
        }
      }
      LoadPipeline.awaitReplies(client, pipeline);
      elapsedNs[group] = System.nanoTime() - startNs;
    }
    return elapsedNs;
  }

  private void clean(Address at) {
    try (RespClient client = RespClient.connect(at, TIMEOUT_MS, roster.access());
        LoadPipeline pipeline = new LoadPipeline(client)) {
      for (int i = 0; i < KEYS; i++) {
        pipeline.send("UNLINK", prefix + i);
      }
    } catch (IOException e) {
      Benchmark.progress(
          "cannot delete the keys "
              + prefix
              + "*, which expire in "
              + EXPIRY_SECONDS
              + " s: "
              + e.getMessage());
    }
  }
}
