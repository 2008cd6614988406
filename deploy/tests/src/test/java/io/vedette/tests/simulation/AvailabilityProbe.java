package io.vedette.tests.simulation;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimProxy;
import io.vedette.tests.simulation.workload.AppendWorkload;
import io.vedette.tests.simulation.workload.History;
import io.vedette.tests.simulation.workload.SimClients;
import io.vedette.tests.simulation.workload.SimOperation;
import io.vedette.tests.simulation.workload.SimOutcome;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.workload.SimViolation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Checks during a fault that the healthy part of the cluster continues to serve. */
final class AvailabilityProbe {
  private static final long UNRELATED_KEY_TIMEOUT_MS = 300;
  private static final long LOCK_TIMEOUT_MS = 5_000;

  /** Keys that no transaction uses. There are enough of them to cover every shard. */
  private static final List<String> UNRELATED_KEYS =
      IntStream.range(0, 12).mapToObj(i -> "unrelated" + i).toList();

  private final SimCluster cluster;
  private final SimClients clients;
  private final AppendWorkload appends;
  private final History history;

  AvailabilityProbe(
      SimCluster cluster, SimClients clients, AppendWorkload appends, History history) {
    this.cluster = cluster;
    this.clients = clients;
    this.appends = appends;
    this.history = history;
  }

  /** Requires prompt replies to write commands on all shards except the given ones. */
  void checkUnrelatedKeys(SimProxy proxy, Set<String> unavailableShards) {
    TopologyVersion before = cluster.topology().version();
    List<List<String>> writes =
        UNRELATED_KEYS.stream()
            .filter(key -> !unavailableShards.contains(cluster.shardOf(key).name()))
            .map(key -> List.of("DEL", key))
            .toList();
    SimRespConnection connection = new SimRespConnection(clients, proxy.address());
    Optional<List<Reply>> replies = connection.call(writes, UNRELATED_KEY_TIMEOUT_MS);
    connection.close();
    boolean isServed =
        replies.filter(all -> all.stream().allMatch(r -> r instanceof Reply.Number)).isPresent();
    if (!isServed && cluster.topology().version().equals(before)) {
      history.report(
          SimViolation.Kind.UNRELATED_KEY_STALLED,
          proxy.host()
              + " at "
              + clients.scheduler().nowMs()
              + " ms: "
              + replies.map(List::toString).orElse("no reply"));
    }
  }

  /** Requires that every key that transactions use becomes writable in bounded time. */
  void checkLocksEnd(SimProxy proxy) {
    TopologyVersion before = cluster.topology().version();
    SimRespConnection connection = new SimRespConnection(clients, proxy.address());
    List<SimOperation> writes =
        appends.keys().stream().map(key -> appends.append(connection, key)).toList();
    clients.scheduler().runUntil(() -> writes.getLast().isComplete(), LOCK_TIMEOUT_MS);
    for (SimOperation write : writes) {
      if (write.outcome() != SimOutcome.EXECUTED && cluster.topology().version().equals(before)) {
        history.report(SimViolation.Kind.KEY_STAYS_LOCKED, "with a frozen proxy: " + write);
      }
    }
  }
}
