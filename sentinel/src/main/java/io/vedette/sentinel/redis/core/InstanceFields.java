package io.vedette.sentinel.redis.core;

import java.util.LinkedHashMap;
import java.util.Map;

/** The fields that SENTINEL MASTER, REPLICAS and SENTINELS show for one instance. */
final class InstanceFields {
  private final MasterMonitor masterMonitor;
  private final MonitoredMaster master;
  private final long nowMs;
  private final Map<String, String> fields = new LinkedHashMap<>();

  InstanceFields(MasterMonitor masterMonitor, long nowMs) {
    this.masterMonitor = masterMonitor;
    this.master = masterMonitor.master;
    this.nowMs = nowMs;
  }

  Map<String, String> of(Instance instance) {
    boolean isMaster = instance == master.server;
    put(
        "name",
        isMaster
            ? master.name
            : instance instanceof PeerSentinel ? instance.runId() : master.announced(instance));
    put("ip", master.announced(instance).host());
    put("port", instance.endpoint.port());
    put("runid", instance.runId());
    put("flags", flags(instance));
    InstanceLink link = instance.link;
    put("link-pending-commands", link.awaited.size());
    put("link-refcount", 1);
    if (isMaster && masterMonitor.failover.step() != RedisFailover.Step.NONE) {
      put("failover-state", masterMonitor.failover.step().text);
    }
    put("last-ping-sent", link.unansweredMs < 0 ? 0 : nowMs - link.unansweredMs);
    put("last-ok-ping-reply", nowMs - link.lastOkPingReplyMs);
    put("last-ping-reply", nowMs - link.answeredMs);
    if (instance.isDown()) {
      put("s-down-time", nowMs - instance.downSinceMs());
    }
    if (isMaster && master.objectivelyDownSinceMs >= 0) {
      put("o-down-time", nowMs - master.objectivelyDownSinceMs);
    }
    put("down-after-milliseconds", master.settings.downAfterMs);
    if (instance instanceof RedisInstance server) {
      server(server);
      if (isMaster) {
        master();
      } else {
        replica(server);
      }
    } else if (instance instanceof PeerSentinel peer) {
      put("last-hello-message", nowMs - peer.helloMs);
      put("voted-leader", peer.leader == null ? "?" : peer.leader);
      put("voted-leader-epoch", peer.leaderEpoch);
    }
    return fields;
  }

  private void put(String field, Object value) {
    fields.put(field, value.toString());
  }

  private void server(RedisInstance server) {
    put("info-refresh", server.infoMs < 0 ? 0 : nowMs - server.infoMs);
    put("role-reported", server.info.isMaster() ? "master" : "slave");
    put("role-reported-time", nowMs - server.roleSinceMs);
  }

  private void master() {
    MasterSettings settings = master.settings;
    put("config-epoch", master.configEpoch);
    put("num-slaves", master.replicas.size());
    put("num-other-sentinels", master.peers.size());
    put("quorum", settings.quorum);
    put("failover-timeout", settings.failoverTimeoutMs);
    put("parallel-syncs", settings.parallelSyncs);
    if (!settings.notificationScript.isEmpty()) {
      put(MasterSettings.NOTIFICATION_SCRIPT, settings.notificationScript);
    }
    if (!settings.reconfigScript.isEmpty()) {
      put(MasterSettings.RECONFIG_SCRIPT, settings.reconfigScript);
    }
  }

  private void replica(RedisInstance server) {
    ReplicationStatus info = server.info;
    put("master-link-down-time", info.linkDownMs());
    put("master-link-status", info.linkUp() ? "ok" : "err");
    put("master-host", info.master() == null ? "?" : info.master().host());
    put("master-port", info.master() == null ? 0 : info.master().port());
    put("slave-priority", info.priority());
    put("slave-repl-offset", info.offset());
    put("replica-announced", info.isAnnounced() ? 1 : 0);
  }

  private String flags(Instance instance) {
    StringBuilder flags = new StringBuilder();
    boolean isMaster = instance == master.server;
    add(flags, "s_down", instance.isDown());
    add(flags, "o_down", isMaster && master.objectivelyDownSinceMs >= 0);
    add(flags, isMaster ? "master" : instance instanceof PeerSentinel ? "sentinel" : "slave", true);
    add(flags, "disconnected", !instance.link.isOpen() || instance.link.hasAuthFailed());
    add(flags, "master_down", instance instanceof PeerSentinel peer && peer.reportsMasterDown);
    add(
        flags,
        "failover_in_progress",
        isMaster && masterMonitor.failover.step() != RedisFailover.Step.NONE);
    add(flags, "promoted", instance == masterMonitor.failover.chosen());
    if (instance instanceof RedisInstance server) {
      add(flags, "reconf_sent", server.rewiring == RedisInstance.Rewiring.SENT);
      add(flags, "reconf_inprog", server.rewiring == RedisInstance.Rewiring.IN_PROGRESS);
      add(flags, "master_reboot", isMaster && server.rebootedMs >= 0);
    }
    add(flags, "force_failover", isMaster && masterMonitor.failover.isForced());
    return flags.toString();
  }

  private static void add(StringBuilder flags, String flag, boolean isSet) {
    if (isSet) {
      flags.append(flags.isEmpty() ? "" : ",").append(flag);
    }
  }
}
