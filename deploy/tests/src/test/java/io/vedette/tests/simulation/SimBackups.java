package io.vedette.tests.simulation;

import io.vedette.backup.cut.CutAttempt;
import io.vedette.backup.cut.ShardPosition;
import io.vedette.client.Reply;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.workload.History;
import io.vedette.tests.simulation.workload.SimClients;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.workload.SimViolation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Takes one cut after another during a run, and records the data in each. A shard's data is read at
 * the instant of its own reply, so the shards are read at different times, as in a backup.
 */
final class SimBackups {
  private static final long LIMIT_MS = 60;
  private static final long TIMEOUT_US = 500_000;
  private static final int MAX_PAUSE_US = 300_000;

  private final SimCluster cluster;
  private final SimClients clients;
  private final History history;
  private final List<String> keys;
  private final List<Map<String, List<String>>> backups = new ArrayList<>();
  private Set<String> undrained = Set.of();
  private boolean isStopped;

  SimBackups(SimCluster cluster, SimClients clients, History history, List<String> keys) {
    this.history = history;
    this.cluster = cluster;
    this.clients = clients;
    this.keys = keys;
  }

  void start() {
    clients.schedule(
        clients.scheduler().random().nextInt(1, MAX_PAUSE_US),
        () -> {
          if (!isStopped) {
            new Backup().nextRound();
          }
        });
  }

  void stop() {
    isStopped = true;
  }

  /** Returns the content of every key in each successful cut. */
  List<Map<String, List<String>>> backups() {
    return backups;
  }

  private final class Backup {
    private final Map<String, CopyLocation> masters = new TreeMap<>();
    private final Map<String, SimRespConnection> connections = new TreeMap<>();
    private final Map<String, Map<String, List<String>>> atOwnPause = new HashMap<>();
    private final Map<String, Map<String, List<String>>> atLastPause = new HashMap<>();
    private final CutAttempt attempt;
    private boolean isFinished;

    Backup() {
      cluster.topology().shards().forEach(shard -> masters.put(shard.name(), shard.masterCopy()));
      masters.forEach(
          (shard, copy) -> connections.put(shard, new SimRespConnection(clients, copy.endpoint())));
      attempt = new CutAttempt(masters.keySet(), LIMIT_MS, false, undrained);
      clients.schedule(TIMEOUT_US, this::finish);
    }

    void nextRound() {
      Map<String, Reply> replies = new HashMap<>();
      // A slow backup client reaches the masters at different times.
      int spreadUs = attempt.state() == CutAttempt.State.PAUSING ? 40_000 : 3_000;
      for (String shard : attempt.shards()) {
        clients.schedule(
            clients.scheduler().random().nextInt(1, spreadUs),
            () ->
                connections
                    .get(shard)
                    .send(List.of(attempt.command()), reply -> on(shard, reply, replies)));
      }
    }

    private void on(String shard, List<Reply> reply, Map<String, Reply> replies) {
      if (isFinished) {
        return;
      }
      if (attempt.state() == CutAttempt.State.PAUSING) {
        atOwnPause.put(shard, read(shard));
        atOwnPause.keySet().forEach(paused -> atLastPause.put(paused, read(paused)));
      }
      replies.put(shard, reply.getFirst());
      if (replies.size() == attempt.shards().size()) {
        attempt.onReplies(replies, clients.wallMs());
        if (attempt.isFinished()) {
          finish();
        } else {
          nextRound();
        }
      }
    }

    private void finish() {
      if (!isFinished) {
        isFinished = true;
        undrained = attempt.partialTransactions();
        connections.values().forEach(SimRespConnection::close);
        if (attempt.state() == CutAttempt.State.DONE) {
          backups.add(owned(atOwnPause));
          if (!owned(atLastPause).equals(backups.getLast())) {
            history.report(
                SimViolation.Kind.NOT_SERIALIZABLE,
                "data changed during a backup's pause: " + attempt.cut());
          }
        }
        start();
      }
    }

    private Map<String, List<String>> read(String shard) {
      return cluster.node(masters.get(shard).node()).lists(shard, keys);
    }

    private Map<String, List<String>> owned(Map<String, Map<String, List<String>>> dataByShard) {
      Map<String, List<String>> lists = new HashMap<>();
      for (ShardPosition position : attempt.cut().shards()) {
        for (String key : keys) {
          if (position
              .slots()
              .contains(position.placement().slotOf(key.getBytes(StandardCharsets.US_ASCII)))) {
            lists.put(key, dataByShard.get(position.shard()).get(key));
          }
        }
      }
      return lists;
    }
  }
}
