package io.vedette.sentinel.redis.watch;

import io.vedette.protocol.topology.Endpoint;
import java.util.List;
import java.util.Set;

/**
 * What operators change through the API. Each method gives the reply's line, {@code OK} or why not.
 */
final class MonitorCommands {
  private static final String OK = "OK";

  /** After these the servers are to be greeted anew. */
  private static final Set<String> GREETINGS = Set.of("auth-pass", "auth-user", "rename-command");

  private static final Set<String> SCRIPTS =
      Set.of(MasterSettings.NOTIFICATION_SCRIPT, MasterSettings.RECONFIG_SCRIPT);

  private static final int FIRST_OPTION = 3;

  private final RedisSentinelCore watch;

  MonitorCommands(RedisSentinelCore watch) {
    this.watch = watch;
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
    if (watch.vigils.containsKey(name)) {
      return "ERR Duplicate master name.";
    }
    Endpoint endpoint = ReplicationStatus.endpoint(args.get(3), args.get(4));
    if (endpoint == null && !args.get(3).isEmpty()) {
      return "ERR Invalid port number.";
    }
    if (endpoint == null || !watch.station.names.isKnown(endpoint)) {
      return "ERR Invalid IP address or hostname specified";
    }
    watch.monitor(name, endpoint, new MasterSettings(quorum, watch.station));
    watch.station.save();
    return OK;
  }

  String remove(MasterMonitor vigil) {
    watch.station.warn(vigil.master, "-monitor", vigil.master.describe());
    watch.remove(vigil);
    watch.station.save();
    return OK;
  }

  String failover(MasterMonitor vigil) {
    if (vigil.failover.step() != RedisFailover.Step.NONE) {
      return "INPROG Failover already in progress";
    }
    if (RedisReplicaSelector.best(vigil.master, watch.station).isEmpty()) {
      return "NOGOODSLAVE No suitable replica to promote";
    }
    vigil.failover.force();
    return OK;
  }

  String set(MasterMonitor vigil, List<String> args) {
    int at = FIRST_OPTION;
    while (at < args.size()) {
      String option = StateLine.option(args.get(at));
      int next = at + 1 + MasterSettings.arguments(option);
      if (!MasterSettings.has(option) || next > args.size()) {
        return "ERR Unknown option or number of arguments for SENTINEL SET '" + args.get(at) + "'";
      }
      if (SCRIPTS.contains(option) && watch.station.settings.deniesScripts) {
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
        vigil.master.settings.set(option, values);
      } catch (IllegalArgumentException e) {
        return "ERR Invalid argument '"
            + values.getFirst()
            + "' for SENTINEL SET '"
            + args.get(at)
            + "'";
      }
      changed(vigil, option, values);
      at = next;
    }
    return OK;
  }

  private boolean isProgramOrNone(String path) {
    return path.isEmpty() || watch.station.settings.self.isProgram().test(path);
  }

  /** Holds even if a later option of the same command is refused. */
  private void changed(MasterMonitor vigil, String option, List<String> values) {
    String shown = option.equals("auth-pass") ? "******" : String.join(" ", values);
    watch.station.warn(vigil.master, "+set", vigil.master.describe() + " " + option + " " + shown);
    watch.station.save();
    if (GREETINGS.contains(option)) {
      vigil.reconnectServers();
    } else if (option.equals(MasterSettings.QUORUM) && vigil.master.server.isDown()) {
      vigil.failover.lookAgainFirst();
    }
  }
}
