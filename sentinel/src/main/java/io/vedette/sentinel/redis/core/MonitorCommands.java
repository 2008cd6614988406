package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.Set;

/**
 * Implements SENTINEL MONITOR, REMOVE, FAILOVER and SET. Each command returns its reply line:
 * {@code OK} or an error.
 */
final class MonitorCommands {
  private static final String OK = "OK";

  /** The options whose change requires a new handshake with the servers. */
  private static final Set<String> GREETINGS = Set.of("auth-pass", "auth-user", "rename-command");

  private static final Set<String> SCRIPTS =
      Set.of(MasterSettings.NOTIFICATION_SCRIPT, MasterSettings.RECONFIG_SCRIPT);

  private static final int FIRST_OPTION = 3;

  private final RedisSentinelCore sentinelCore;

  MonitorCommands(RedisSentinelCore sentinelCore) {
    this.sentinelCore = sentinelCore;
  }

  String monitor(List<String> args) {
    String name = args.get(2);
    int quorum;
    try {
      quorum = Integer.parseInt(args.get(5));
    } catch (NumberFormatException e) {
      return "ERR Invalid quorum";
    }
    try {
      Integer.parseInt(args.get(4));
    } catch (NumberFormatException e) {
      return "ERR Invalid port";
    }
    if (quorum < 1) {
      return "ERR Quorum must be 1 or greater.";
    }
    if (sentinelCore.masterMonitors.containsKey(name)) {
      return "ERR Duplicate master name.";
    }
    Endpoint endpoint = ReplicationStatus.endpoint(args.get(3), args.get(4));
    if (endpoint == null && !args.get(3).isEmpty()) {
      return "ERR Invalid port number.";
    }
    if (endpoint == null || !sentinelCore.context.names.isKnown(endpoint)) {
      return "ERR Invalid IP address or hostname specified";
    }
    sentinelCore.monitor(name, endpoint, new MasterSettings(quorum, sentinelCore.context));
    sentinelCore.context.save();
    return OK;
  }

  String remove(MasterMonitor masterMonitor) {
    sentinelCore.context.warn(masterMonitor.master, "-monitor", masterMonitor.master.describe());
    sentinelCore.remove(masterMonitor);
    sentinelCore.context.save();
    return OK;
  }

  String failover(MasterMonitor masterMonitor) {
    if (masterMonitor.failover.step() != RedisFailover.Step.NONE) {
      return "INPROG Failover already in progress";
    }
    if (RedisReplicaSelector.best(masterMonitor.master, sentinelCore.context, true).isEmpty()) {
      return "NOGOODSLAVE No suitable replica to promote";
    }
    masterMonitor.failover.force();
    return OK;
  }

  String set(MasterMonitor masterMonitor, List<String> args) {
    int at = FIRST_OPTION;
    while (at < args.size()) {
      String option = StateLine.option(args.get(at));
      int next = at + 1 + MasterSettings.arguments(option);
      if (!MasterSettings.has(option) || next > args.size()) {
        return "ERR Unknown option or number of arguments for SENTINEL SET '" + args.get(at) + "'";
      }
      if (SCRIPTS.contains(option) && sentinelCore.context.settings.deniesScripts) {
        return "ERR Reconfiguration of scripts path is denied for security reasons. Check the"
            + " deny-scripts-reconfig configuration directive in your Sentinel configuration";
      }
      List<String> values = args.subList(at + 1, next);
      if (SCRIPTS.contains(option) && !isProgramOrNone(values.getFirst())) {
        return (option.equals(MasterSettings.NOTIFICATION_SCRIPT)
                ? "ERR Notification"
                : "ERR Client reconfiguration")
            + " script seems non existing or non executable";
      }
      try {
        masterMonitor.master.settings.set(option, values);
      } catch (IllegalArgumentException e) {
        return "ERR Invalid argument '"
            + values.getFirst()
            + "' for SENTINEL SET '"
            + args.get(at)
            + "'";
      }
      changed(masterMonitor, option, values);
      at = next;
    }
    return OK;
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
