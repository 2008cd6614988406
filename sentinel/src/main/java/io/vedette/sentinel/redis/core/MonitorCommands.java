package io.vedette.sentinel.redis.core;

import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.Set;

/**
 * Implements SENTINEL MONITOR, REMOVE, FAILOVER and SET. Each command returns why it is refused, or
 * null.
 */
final class MonitorCommands {

  /** The options whose change requires a new handshake with the servers. */
  private static final Set<String> GREETINGS = Set.of("auth-pass", "auth-user", "rename-command");

  private static final Set<String> SCRIPTS =
      Set.of(MasterSettings.NOTIFICATION_SCRIPT, MasterSettings.RECONFIG_SCRIPT);

  private static final int FIRST_OPTION = 3;

  private final RedisSentinelCore sentinelCore;

  MonitorCommands(RedisSentinelCore sentinelCore) {
    this.sentinelCore = sentinelCore;
  }

  Refusal monitor(List<String> args) {
    String name = args.get(2);
    int quorum;
    try {
      quorum = Integer.parseInt(args.get(5));
    } catch (NumberFormatException e) {
      return Refusal.of(ErrorCode.ERR, "Invalid quorum");
    }
    try {
      Integer.parseInt(args.get(4));
    } catch (NumberFormatException e) {
      return Refusal.of(ErrorCode.ERR, "Invalid port");
    }
    if (quorum < 1) {
      return Refusal.of(ErrorCode.ERR, "Quorum must be 1 or greater.");
    }
    if (sentinelCore.masterMonitors.containsKey(name)) {
      return Refusal.of(ErrorCode.ERR, "Duplicate master name.");
    }
    Endpoint endpoint = ReplicationStatus.endpoint(args.get(3), args.get(4));
    if (endpoint == null && !args.get(3).isEmpty()) {
      return Refusal.of(ErrorCode.ERR, "Invalid port number.");
    }
    if (endpoint == null || !sentinelCore.context.names.isKnown(endpoint)) {
      return Refusal.of(ErrorCode.ERR, "Invalid IP address or hostname specified");
    }
    sentinelCore.monitor(name, endpoint, new MasterSettings(quorum, sentinelCore.context));
    sentinelCore.context.save();
    return null;
  }

  Refusal remove(MasterMonitor masterMonitor) {
    if (masterMonitor.failover.isChangingRoles()) {
      return Refusal.of(ErrorCode.INPROG, "Failover in progress; try again when it has ended");
    }
    sentinelCore.context.warn(masterMonitor.master, "-monitor", masterMonitor.master.describe());
    sentinelCore.remove(masterMonitor);
    sentinelCore.context.save();
    return null;
  }

  Refusal failover(MasterMonitor masterMonitor, List<String> args) {
    boolean isCoordinated = args.size() > FIRST_OPTION;

    if (isCoordinated && !masterMonitor.master.isServing()) {
      return Refusal.of(ErrorCode.ERR, "The master is down; omit COORDINATED to force a failover");
    }
    if (masterMonitor.failover.step() != RedisFailover.Step.NONE) {
      return Refusal.of(ErrorCode.INPROG, "Failover already in progress");
    }
    if (RedisReplicaSelector.best(masterMonitor.master, sentinelCore.context, true).isEmpty()) {
      return Refusal.of(ErrorCode.NOGOODSLAVE, "No suitable replica to promote");
    }
    masterMonitor.failover.force(
        isCoordinated ? RedisFailover.Trigger.COORDINATED : RedisFailover.Trigger.MANUAL);
    return null;
  }

  Refusal set(MasterMonitor masterMonitor, List<String> args) {
    int at = FIRST_OPTION;
    while (at < args.size()) {
      String option = StateLine.option(args.get(at));
      int next = at + 1 + MasterSettings.arguments(option);
      if (!MasterSettings.has(option) || next > args.size()) {
        return Refusal.of(
            ErrorCode.ERR,
            "Unknown option or number of arguments for SENTINEL SET '" + args.get(at) + "'");
      }
      if (SCRIPTS.contains(option) && sentinelCore.context.settings.deniesScripts) {
        return Refusal.of(
            ErrorCode.ERR,
            "Reconfiguration of scripts path is denied for security reasons. Check the"
                + " deny-scripts-reconfig configuration directive in your Sentinel configuration");
      }
      List<String> values = args.subList(at + 1, next);
      if (SCRIPTS.contains(option) && !isProgramOrNone(values.getFirst())) {
        String kind =
            option.equals(MasterSettings.NOTIFICATION_SCRIPT)
                ? "Notification"
                : "Client reconfiguration";
        return Refusal.of(ErrorCode.ERR, kind + " script seems non existing or non executable");
      }
      try {
        masterMonitor.master.settings.set(option, values);
      } catch (IllegalArgumentException e) {
        return Refusal.of(
            ErrorCode.ERR,
            "Invalid argument '" + values.getFirst() + "' for SENTINEL SET '" + args.get(at) + "'");
      }
      changed(masterMonitor, option, values);
      at = next;
    }
    return null;
  }

  private boolean isProgramOrNone(String path) {
    return path.isEmpty() || sentinelCore.context.settings.self.isProgram().test(path);
  }

  /** Applies and saves a change, even if a later option of the same command is rejected. */
  private void changed(MasterMonitor masterMonitor, String option, List<String> values) {
    String shown = option.equals("auth-pass") ? "******" : String.join(" ", values);
    sentinelCore.context.warn(
        masterMonitor.master, "+set", masterMonitor.master.describe() + " " + option + " " + shown);
    sentinelCore.context.save();
    if (GREETINGS.contains(option)) {
      masterMonitor.reconnectServers();
    } else if (option.equals(MasterSettings.QUORUM) && masterMonitor.master.server.isDown()) {
      masterMonitor.failover.requireRecheck();
    }
  }
}
