package io.vedette.tests.simulation;

import io.vedette.backup.cut.CutAttempt;
import io.vedette.backup.cut.ShardPosition;
import io.vedette.client.Reply;
import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.workload.SimClients;
import io.vedette.tests.simulation.workload.SimRespConnection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Takes one cut after another during a run, and records the data in each. A shard's data is read at
 * the instant of its own reply, so the shards are read at different times, as in a backup.
 */
final class SimBackups {
  private static final long LIMIT_MS = 40;
  private static final long TIMEOUT_US = 500_000;
  private static final int MAX_PAUSE_US = 300_000;

  private final SimCluster cluster;
  private final SimClients clients;
  private final List<String> keys;
  private final List<Map<String, List<String>>> backups = new ArrayList<>();
  private boolean isStopped;

  SimBackups(SimCluster cluster, SimClients clients, List<String> keys) {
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
    private final Map<String, Map<String, List<String>>> dataByShard = new HashMap<>();
    private final CutAttempt attempt;
    private boolean isOver;

    Backup() {
      cluster.topology().shards().forEach(shard -> masters.put(shard.name(), shard.masterCopy()));
      masters.forEach(
          (shard, copy) -> connections.put(shard, new SimRespConnection(clients, copy.endpoint())));
      attempt = new CutAttempt(masters.keySet(), LIMIT_MS, false);
      clients.schedule(TIMEOUT_US, this::finish);
    }

    void nextRound() {
      Map<String, Reply> replies = new HashMap<>();
      for (String shard : attempt.shards()) {
        // A slow backup client reaches the masters at different times.
        clients.schedule(
            clients.scheduler().random().nextInt(1, 3_000),
            () ->
                connections
                    .get(shard)
                    .send(List.of(attempt.command()), reply -> on(shard, reply, replies)));
      }
    }

    private void on(String shard, List<Reply> reply, Map<String, Reply> replies) {
      if (isOver) {
        return;
      }
      if (attempt.state() == CutAttempt.State.PAUSING) {
        dataByShard.put(shard, cluster.node(masters.get(shard).node()).lists(shard, keys));
      }
      replies.put(shard, reply.getFirst());
      if (replies.size() == attempt.shards().size()) {
        attempt.onReplies(replies, clients.wallMs());
        if (attempt.isOver()) {
          finish();
        } else {
          nextRound();
        }
      }
    }

    private void finish() {
      if (!isOver) {
        isOver = true;
        connections.values().forEach(SimRespConnection::close);
        if (attempt.state() == CutAttempt.State.DONE) {
          backups.add(ownedData());
        }
        start();
      }
    }

    private Map<String, List<String>> ownedData() {
      Map<String, List<String>> lists = new HashMap<>();
      for (ShardPosition position : attempt.cut().shards()) {
        for (String key : keys) {
          if (position.slots().contains(Slots.slotOf(key.getBytes(StandardCharsets.US_ASCII)))) {
            lists.put(key, dataByShard.get(position.shard()).get(key));
          }
        }
      }
      return lists;
    }
  }
}
