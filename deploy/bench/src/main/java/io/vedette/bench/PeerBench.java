package io.vedette.bench;

import io.vedette.bench.load.ExpiryLoad;
import io.vedette.bench.load.RedisBenchmark;
import io.vedette.bench.result.ResultTable;
import io.vedette.bench.result.ResultTable.Bound;
import io.vedette.bench.result.ResultTable.Row;
import io.vedette.bench.result.Round;
import io.vedette.bench.server.BenchDirectory;
import io.vedette.bench.server.BenchServer;
import io.vedette.bench.server.BenchTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Compares Vedette with given Redis or Valkey programs, as a server or a cluster. They take short
 * turns, so that drift in machine speed affects all of them equally.
 */
@Command(
    name = "compare",
    description =
        "Compare Vedette with Redis or Valkey servers: common commands, large values, new keys,"
            + " durable writes and expiry.")
final class PeerBench extends Benchmark {
  private static final int KEYS = 100_000;
  private static final int WARM_UP_ROUNDS = 4;

  /**
   * A {@code redis-benchmark} load.
   *
   * @param keys the range of {@code __rand_int__}
   */
  private record Load(
      String name, int clients, int pipeline, int requests, int keys, String args, Bound target) {
    static Load single(String name, String args) {
      return new Load(name, 50, 1, 30_000, KEYS, args, Bound.ratioAtMost(0.8));
    }

    static Load pipelined(String name, String args, double target) {
      return new Load(
          name + ", pipeline of 16", 50, 16, 200_000, KEYS, args, Bound.ratioAtMost(target));
    }

    static Load large(String name, String args) {
      return new Load(name + " of 100 kB", 10, 1, 6_000, 100, args, Bound.ratioAtMost(1));
    }
  }

  private static final List<Load> LOADS =
      List.of(
          Load.pipelined("SET", "-d 32 -t set", 0.6),
          Load.pipelined("GET", "-t get", 0.6),
          Load.single("SET", "-d 32 -t set"),
          Load.single("GET", "-t get"),
          Load.pipelined("HSET", "hset h:__rand_int__ f v", 0.75),
          Load.pipelined("LPUSH", "-t lpush", 0.75),
          Load.pipelined("XADD", "xadd s maxlen ~ 1000 * a b", 0.75),
          Load.pipelined("ZADD", "zadd z __rand_int__ m:__rand_int__", 0.75),
          Load.large("SET", "-d 100000 -t set"),
          Load.large("GET", "-t get"));

  private static final Load NEW_KEYS =
      new Load(
          "SET of new keys", 50, 16, 400_000, 1_000_000_000, "-d 32 -t set", Bound.ratioAtMost(1));

  private static final Load DURABLE =
      new Load("durable SET", 50, 1, 20_000, KEYS, "-d 32 -t set", Bound.ratioAtLeast(1.3));

  private static final List<Load> CLUSTER_LOADS =
      List.of(
          Load.pipelined("SET", "-d 32 -t set", 0.4),
          Load.pipelined("GET", "-t get", 0.4),
          Load.single("SET", "-d 32 -t set"),
          Load.single("GET", "-t get"));

  /**
   * The warm-up passes for a cluster. It needs more, because the JIT compilers of four processes
   * share the cores with the load.
   */
  private static final int CLUSTER_WARM_UP_PASSES = 5;

  @Option(
      names = "--peer",
      paramLabel = "PROGRAM",
      defaultValue = "redis-server",
      description =
          "A redis-server or valkey-server program; may be repeated (default: redis-server).")
  private List<String> peers;

  @Option(
      names = "--twemproxy",
      paramLabel = "PROGRAM",
      description =
          "Compare clusters instead: a proxy, a master and two replicas. PROGRAM is twemproxy's"
              + " nutcracker, which runs in front of each peer.")
  private String twemproxy;

  @Option(names = "--quick", description = "Quick run with a fifth of the commands.")
  private boolean quick;

  @Option(names = "--rounds", defaultValue = "7", description = "Rounds per workload (default: 7).")
  private int rounds;

  private final List<List<Row>> rowsByPeer = new ArrayList<>();

  @Override
  void run(BenchDirectory scratch) throws IOException {
    requirePositive("--rounds", rounds);
    peers = peers.stream().distinct().toList();
    peers.forEach(_ -> rowsByPeer.add(new ArrayList<>()));
    if (twemproxy == null) {
      compareCpuTime(scratch);
      compareDurableWrites(scratch);
      compareExpiry(scratch);
    } else {
      compareClusters(scratch);
    }
    Map<String, Object> stats = new LinkedHashMap<>();
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < peers.size(); i++) {
      ResultTable table = new ResultTable(peers.get(i), rowsByPeer.get(i));
      stats.put(table.title(), table.stats());
      texts.add(table.text());
    }
    print(stats, String.join("\n", texts));
  }

  private int divisor() {
    return quick ? 5 : 1;
  }

  private void compareCpuTime(BenchDirectory scratch) {
    List<BenchTarget> servers = new ArrayList<>();
    try {
      servers.add(scratch.vedette("vedette"));
      peers.forEach(peer -> servers.add(scratch.peer(peer, "peer-" + servers.size())));
      for (Load load : LOADS) {
        warmUp(servers, load);
        compare(servers, load, "us/op", Round::cpuMicros);
      }
      warmUp(servers, NEW_KEYS);
      compare(servers, NEW_KEYS, "us/op", Round::cpuMicros);
    } finally {
      servers.forEach(BenchTarget::close);
    }
  }

  private void compareDurableWrites(BenchDirectory scratch) {
    String[] always = {"--appendonly", "yes", "--appendfsync", "always"};
    List<BenchTarget> servers = new ArrayList<>();
    try {
      servers.add(scratch.vedette("durable", "--appendonly", "yes", "--confirm-writes", "disk"));
      peers.forEach(peer -> servers.add(scratch.peer(peer, "durable-" + servers.size(), always)));
      warmUp(servers, DURABLE);
      compare(servers, DURABLE, "requests/s", Round::requestsPerSecond);
    } finally {
      servers.forEach(BenchTarget::close);
    }
  }

  private interface ExpiryRun {
    ExpiryLoad run(BenchServer server, int divisor) throws IOException;
  }

  private void compareExpiry(BenchDirectory scratch) throws IOException {
    List<BenchServer> servers = new ArrayList<>();
    try {
      servers.add(scratch.vedette("expiry"));
      peers.forEach(peer -> servers.add(scratch.peer(peer, "expiry-" + servers.size())));
      compareExpiry(servers, "short-lived keys", ExpiryLoad::shortLivedKeys);
      compareExpiry(servers, "mass expiry", ExpiryLoad::massExpiry);
    } finally {
      servers.forEach(BenchTarget::close);
    }
  }

  private void compareExpiry(List<BenchServer> servers, String name, ExpiryRun load)
      throws IOException {
    progress(name);
    load.run(servers.getFirst(), divisor());
    List<List<ExpiryLoad>> results = new ArrayList<>();
    servers.forEach(_ -> results.add(new ArrayList<>()));
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < servers.size(); i++) {
        results.get(i).add(load.run(servers.get(i), divisor()));
      }
    }
    addRows(name + ", memory", "MB", results, it -> it.usedBytes() / 1e6, Bound.ratioAtMost(1));
    addRows(
        name + ", longest wait", "ms", results, ExpiryLoad::longestWaitMs, Bound.ratioAtMost(1));
  }

  /** Adds a row for each peer; Vedette's results come first. */
  private <T> void addRows(
      String name, String unit, List<List<T>> results, ToDoubleFunction<T> metric, Bound target) {
    List<List<Double>> values =
        results.stream().map(list -> list.stream().map(metric::applyAsDouble).toList()).toList();
    for (int i = 0; i < peers.size(); i++) {
      rowsByPeer.get(i).add(Row.ofRounds(name, unit, values.getFirst(), values.get(i + 1), target));
    }
  }

  private void compareClusters(BenchDirectory scratch) {
    List<BenchTarget> clusters = new ArrayList<>();
    try {
      // The peers start first, so that a missing program is reported at once.
      for (String peer : peers) {
        clusters.add(scratch.peerCluster(peer, twemproxy, "peer-" + clusters.size()));
      }
      clusters.addFirst(scratch.vedetteCluster("vedette"));
      for (int pass = 1; pass <= CLUSTER_WARM_UP_PASSES; pass++) {
        progress("warming up, pass " + pass + " of " + CLUSTER_WARM_UP_PASSES);
        CLUSTER_LOADS.forEach(load -> repeat(clusters.getFirst(), load, WARM_UP_ROUNDS));
      }
      for (Load load : CLUSTER_LOADS) {
        warmUp(clusters, load);
        compare(clusters, load, "us/op", Round::cpuMicros);
      }
    } finally {
      clusters.forEach(BenchTarget::close);
    }
  }

  /**
   * Gives the JIT compiler time to compile the load. A load that adds keys runs once on every
   * server, so that their data sets stay equal.
   */
  private void warmUp(List<BenchTarget> servers, Load load) {
    progress(load.name());
    boolean addsKeys = load.keys() > KEYS;
    for (BenchTarget server : servers) {
      repeat(server, load, server == servers.getFirst() && !addsKeys ? WARM_UP_ROUNDS : 1);
    }
  }

  private void repeat(BenchTarget server, Load load, int times) {
    for (int i = 0; i < times; i++) {
      measure(server, load);
    }
  }

  private void compare(
      List<BenchTarget> servers, Load load, String unit, ToDoubleFunction<Round> result) {
    List<List<Round>> results = new ArrayList<>();
    servers.forEach(_ -> results.add(new ArrayList<>()));
    for (int round = 0; round < rounds; round++) {
      for (int i = 0; i < servers.size(); i++) {
        results.get(i).add(measure(servers.get(i), load));
      }
    }
    addRows(load.name(), unit, results, result, load.target());
  }

  private Round measure(BenchTarget server, Load load) {
    return RedisBenchmark.run(
        server,
        load.clients(),
        load.pipeline(),
        load.requests() / divisor(),
        load.keys(),
        List.of(load.args().split(" ")));
  }
}
