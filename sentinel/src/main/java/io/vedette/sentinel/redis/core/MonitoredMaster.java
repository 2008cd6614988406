package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The state of a monitored master, its replicas and the other sentinels that monitor it. */
final class MonitoredMaster {
  final String name;
  final MasterSettings settings;
  private final HostNameCache names;
  final Map<Endpoint, RedisInstance> replicas = new LinkedHashMap<>();

  /** The other sentinels, by run id. */
  final Map<String, PeerSentinel> peers = new LinkedHashMap<>();

  RedisInstance server;

  /**
   * The master's last INFO that describes the dataset to preserve. After a restart it stays the
   * previous process's until {@link MasterRestartGuard} accepts the new one.
   */
  ReplicationStatus trusted = ReplicationStatus.unknown(true);

  /** When {@link #trusted} was received. */
  long trustedMs;

  /** The epoch in which the current master was appointed. */
  long configEpoch;

  /** The candidate that received this sentinel's last vote; null if there is none. */
  String leader;

  long leaderEpoch;

  /** When the master became objectively down (ODOWN); -1 if it is not. */
  long objectivelyDownSinceMs = -1;

  MonitoredMaster(String name, MasterSettings settings, HostNameCache names) {
    this.names = names;
    this.name = name;
    this.settings = settings;
  }

  Endpoint endpoint() {
    return server.endpoint;
  }

  /** Returns the master's announced address. */
  Endpoint announced() {
    return announced(server);
  }

  Endpoint announced(Instance instance) {
    return names.announced(instance.endpoint);
  }

  /** Whether the master is up and reports that role. */
  boolean isServing() {
    return !server.isDown() && server.info.isMaster();
  }

  boolean isAt(Endpoint endpoint) {
    return serverAt(endpoint) == server;
  }

  /** Finds a server by host name or IP address; null if it is unknown. */
  RedisInstance serverAt(Endpoint endpoint) {
    // Prefer an exact match, because a dead host's cached address may have been reassigned.
    RedisInstance named = endpoint.equals(endpoint()) ? server : replicas.get(endpoint);
    return named != null
        ? named
        : servers().stream()
            .filter(each -> names.areSame(each.endpoint, endpoint))
            .findFirst()
            .orElse(null);
  }

  /** Whether a server replicates from the master, or is the master under another address. */
  boolean leads(RedisInstance replica) {
    return replicatesFrom(replica, server)
        || !replica.runId().isEmpty() && replica.runId().equals(server.runId());
  }

  boolean replicatesFrom(RedisInstance replica, RedisInstance source) {
    Endpoint followed = replica.info.master();
    return followed != null && names.areSame(followed, source.endpoint);
  }

  /** Accepts the master's latest INFO as the dataset to preserve. */
  void trustServer() {
    trusted = server.info;
    trustedMs = server.infoMs;
  }

  /** Whether the master is another process than the one in {@link #trusted}. */
  boolean hasRestarted() {
    return !trusted.runId().isEmpty() && !trusted.runId().equals(server.runId());
  }

  /** Whether a replica has the {@link #trusted} dataset, possibly without the latest writes. */
  boolean hasCopyOn(RedisInstance replica) {
    DatasetStatus own = replica.info.dataset();
    DatasetStatus wanted = trusted.dataset();
    if (own.isRelatedTo(wanted)) {
      // A failed diskless load empties a replica but leaves its replication ID and offset.
      return own.keys() > 0 || replica.info.linkUp() || own.offset() >= wanted.offset();
    }
    // A restart from an AOF keeps the keys but not the replication ID.
    return replica.wasInSync && wanted.keys() > 0 && own.hasHalfOf(wanted.keys());
  }

  /** Whether the master has restarted without data that a replica still has. */
  boolean isBehind(RedisInstance replica) {
    return hasRestarted()
        && server.info.isMaster()
        && !server.info.isLoading()
        && hasCopyOn(replica)
        && replica.info.dataset().hasDataLostBetween(trusted.dataset(), server.info.dataset());
  }

  Collection<RedisInstance> servers() {
    List<RedisInstance> all = new ArrayList<>(replicas.values());
    all.addFirst(server);
    return all;
  }

  int sentinels() {
    return peers.size() + 1;
  }

  int votesNeeded() {
    return Math.max(settings.quorum, sentinels() / 2 + 1);
  }

  /** Formats an instance for event messages. */
  String describe(Instance instance) {
    Endpoint at = announced(instance);
    String address = at.host() + " " + at.port();
    if (instance == server) {
      return "master " + name + " " + address;
    }
    String own = announced().host() + " " + endpoint().port();
    return instance instanceof PeerSentinel peer
        ? "sentinel " + peer.runId() + " " + address + " @ " + name + " " + own
        : "slave " + at + " " + address + " @ " + name + " " + own;
  }

  String describe() {
    return describe(server);
  }
}
