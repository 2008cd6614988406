package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayList;
import java.util.List;

/** Formats the state that must survive a restart as {@code sentinel.conf} lines. */
final class StateLines {
  private final List<StateLine> lines = new ArrayList<>();

  private StateLines() {}

  static List<StateLine> of(RedisSentinelCore sentinelCore) {
    StateLines state = new StateLines();
    SentinelContext context = sentinelCore.context;
    state.add("myid", context.id);
    state.lines.addAll(context.settings.lines());
    boolean denies = context.settings.deniesScripts;
    state.lines.add(new StateLine(List.of("deny-scripts-reconfig", denies ? "yes" : "no"), denies));
    sentinelCore.masterMonitors.values().forEach(masterMonitor -> state.add(masterMonitor.master));
    state.add("current-epoch", Long.toString(context.epoch));
    return state.lines;
  }

  private void add(String... words) {
    lines.add(new StateLine(List.of(words), false));
  }

  private void add(MonitoredMaster master) {
    String name = master.name;
    Endpoint endpoint = master.announced();
    String port = Integer.toString(endpoint.port());
    add("monitor", name, endpoint.host(), port, Integer.toString(master.settings.quorum));
    for (StateLine option : master.settings.lines()) {
      List<String> words = new ArrayList<>(option.words());
      words.add(1, name);
      lines.add(new StateLine(words, option.isStandard()));
    }
    add("config-epoch", name, Long.toString(master.configEpoch));
    add("leader-epoch", name, Long.toString(master.leaderEpoch));
    for (RedisInstance server : master.replicas.values()) {
      Endpoint replica = master.announced(server);
      add("known-replica", name, replica.host(), Integer.toString(replica.port()));
    }
    for (PeerSentinel peer : master.peers.values()) {
      String peerPort = Integer.toString(peer.endpoint.port());
      add("known-sentinel", name, master.announced(peer).host(), peerPort, peer.runId());
    }
  }
}
