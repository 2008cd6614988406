package io.vedette.bench.command;

import io.vedette.bench.PeerBench;
import io.vedette.bench.result.ResultTable;
import io.vedette.runtime.json.Json;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The {@code bench compare} command. */
@Command(
    name = "compare",
    description =
        "Compare Vedette with Redis or Valkey servers: common commands, large values, new keys,"
            + " durable writes and expiry.",
    mixinStandardHelpOptions = true)
final class CompareBenchCommand implements Callable<Integer> {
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

  @Option(names = "--json", description = "Print the output as JSON.")
  private boolean json;

  @Override
  public Integer call() {
    PeerBench bench = new PeerBench(peers, quick, rounds, line -> System.err.println("  " + line));
    List<ResultTable> tables =
        twemproxy == null ? bench.compareServers() : bench.compareClusters(twemproxy);
    if (json) {
      Map<String, Object> byPeer = new LinkedHashMap<>();
      tables.forEach(table -> byPeer.put(table.title(), table.stats()));
      System.out.println(Json.write(byPeer));
    } else {
      System.out.print(String.join("\n", tables.stream().map(ResultTable::text).toList()));
    }
    return 0;
  }
}
