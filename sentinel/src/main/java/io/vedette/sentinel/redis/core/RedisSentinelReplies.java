package io.vedette.sentinel.redis.core;

import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.glob.Glob;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Answers the SENTINEL subcommands with the reply formats and texts of Redis Sentinel. */
final class RedisSentinelReplies {
  private static final String UNKNOWN_MASTER = "ERR No such master with that name";

  /** The minimum argument counts of subcommands whose arity the command table does not check. */
  private static final Map<String, Integer> MIN_WORDS =
      Map.of("monitor", 6, "remove", 3, "set", 5, "info-cache", 3, "simulate-failure", 3);

  private final RedisSentinelCore sentinelCore;
  private final MonitorCommands commands;
  private final RedisSentinelConfigCommands config;
  private final RedisSentinelDebugCommands debug;

  RedisSentinelReplies(RedisSentinelCore sentinelCore) {
    this.sentinelCore = sentinelCore;
    this.commands = new MonitorCommands(sentinelCore);
    this.config = new RedisSentinelConfigCommands(sentinelCore);
    this.debug = new RedisSentinelDebugCommands(sentinelCore.context);
  }

  void write(List<String> args, ReplyBuffer out) {
    String subcommand = args.get(1).toLowerCase(Locale.ROOT);
    if (args.size() < MIN_WORDS.getOrDefault(subcommand, 2)) {
      out.error("ERR wrong number of arguments for 'sentinel|" + subcommand + "' command");
      return;
    }
    List<String> rest = args.subList(2, args.size());
    switch (subcommand) {
      case "masters" ->
          states(
              sentinelCore.masterMonitors.values().stream()
                  .map(masterMonitor -> fields(masterMonitor, masterMonitor.master.server))
                  .toList(),
              out);
      case "get-master-addr-by-name" -> address(args.get(2), out);
      case "myid" -> bulk(sentinelCore.context.id, out);
      case "is-master-down-by-addr" -> answerIsMasterDown(args, out);
      case "reset" -> out.integer(reset(args.get(2)));
      case "flushconfig" -> {
        sentinelCore.context.save();
        out.ok();
      }
      case "config" -> config.answer(rest, out);
      case "info-cache" -> infoCache(rest, out);
      case "monitor" -> result(commands.monitor(args), out);
      case "debug" -> debug.debug(rest, out);
      case "simulate-failure" -> debug.simulateFailure(rest, out);
      default -> ofMaster(args, out);
    }
  }

  private void ofMaster(List<String> args, ReplyBuffer out) {
    MasterMonitor masterMonitor = sentinelCore.masterMonitors.get(args.get(2));
    if (masterMonitor == null) {
      out.error(UNKNOWN_MASTER);
      return;
    }
    switch (args.get(1).toLowerCase(Locale.ROOT)) {
      case "master" -> state(fields(masterMonitor, masterMonitor.master.server), out);
      case "replicas", "slaves" ->
          states(
              masterMonitor.master.replicas.values().stream()
                  .filter(replica -> replica.info.isAnnounced())
                  .map(replica -> fields(masterMonitor, replica))
                  .toList(),
              out);
      case "sentinels" ->
          states(
              masterMonitor.master.peers.values().stream()
                  .map(peer -> fields(masterMonitor, peer))
                  .toList(),
              out);
      case "ckquorum" -> masterMonitor.checkQuorum().writeTo(out);
      case "failover" -> result(commands.failover(masterMonitor, args), out);
      case "remove" -> result(commands.remove(masterMonitor), out);
      case "set" -> result(commands.set(masterMonitor, args), out);
      default -> throw new IllegalArgumentException("unknown subcommand " + args.get(1));
    }
  }

  /** Writes the refusal, or OK if it is null. */
  static void result(Refusal refusal, ReplyBuffer out) {
    if (refusal == null) {
      out.ok();
    } else {
      out.error(refusal);
    }
  }

  private Map<String, String> fields(MasterMonitor masterMonitor, Instance instance) {
    return new InstanceFields(masterMonitor, sentinelCore.context.nowMs).of(instance);
  }

  static void bulk(String text, ReplyBuffer out) {
    out.bulk(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  static void state(Map<String, String> fields, ReplyBuffer out) {
    out.map(fields.size());
    fields.forEach((field, value) -> {
      bulk(field, out);
      bulk(value, out);
    });
  }

  private static void states(Collection<Map<String, String>> states, ReplyBuffer out) {
    out.array(states.size());
    states.forEach(fields -> state(fields, out));
  }

  private void address(String name, ReplyBuffer out) {
    MasterMonitor masterMonitor = sentinelCore.masterMonitors.get(name);
    if (masterMonitor == null) {
      out.nullArray();
      return;
    }
    Endpoint endpoint = masterMonitor.master.announced();
    out.array(2);
    bulk(endpoint.host(), out);
    bulk(Integer.toString(endpoint.port()), out);
  }

  /** Answers IS-MASTER-DOWN-BY-ADDR, which may include a vote request. */
  private void answerIsMasterDown(List<String> args, ReplyBuffer out) {
    long epoch;
    Endpoint asked;
    try {
      asked = new Endpoint(args.get(2), Integer.parseInt(args.get(3)));
      epoch = Long.parseLong(args.get(4));
    } catch (IllegalArgumentException e) {
      out.error("ERR value is not an integer or out of range");
      return;
    }
    MasterMonitor masterMonitor =
        sentinelCore.masterMonitors.values().stream()
            .filter(each -> each.master.isAt(asked))
            .findFirst()
            .orElse(null);
    String candidate = args.get(5);
    boolean isVote =
        masterMonitor != null && !candidate.equals("*") && !sentinelCore.context.isUnsaved;
    if (isVote) {
      masterMonitor.vote(epoch, candidate);
    }
    boolean isDown =
        masterMonitor != null && masterMonitor.considersMasterDown(sentinelCore.isTilted());
    if (isDown && !isVote) {
      masterMonitor.queryDisagreeingPeers();
    }
    out.array(3);
    out.integer(isDown ? 1 : 0);
    bulk(isVote && masterMonitor.master.leader != null ? masterMonitor.master.leader : "*", out);
    out.integer(isVote ? masterMonitor.master.leaderEpoch : 0);
  }

  private int reset(String pattern) {
    List<MasterMonitor> chosen =
        sentinelCore.masterMonitors.values().stream()
            .filter(masterMonitor -> matches(pattern, masterMonitor.master.name))
            .toList();
    chosen.forEach(MasterMonitor::reset);
    return chosen.size();
  }

  static boolean matches(String pattern, String text) {
    return Glob.matches(
        pattern.getBytes(StandardCharsets.ISO_8859_1), text.getBytes(StandardCharsets.ISO_8859_1));
  }

  private void infoCache(List<String> names, ReplyBuffer out) {
    List<MonitoredMaster> asked =
        names.stream()
            .distinct()
            .map(sentinelCore.masterMonitors::get)
            .filter(masterMonitor -> masterMonitor != null)
            .map(masterMonitor -> masterMonitor.master)
            .toList();
    out.array(2 * asked.size());
    for (MonitoredMaster master : asked) {
      bulk(master.name, out);
      Collection<RedisInstance> servers = master.servers();
      out.array(servers.size());
      for (RedisInstance server : servers) {
        out.array(2);
        out.integer(server.infoMs < 0 ? 0 : sentinelCore.context.nowMs - server.infoMs);
        if (server.infoMs < 0) {
          out.nullBulk();
        } else {
          bulk(server.infoText, out);
        }
      }
    }
  }

  List<String> infoLines() {
    List<String> lines = new ArrayList<>();
    for (MasterMonitor masterMonitor : sentinelCore.masterMonitors.values()) {
      MonitoredMaster master = masterMonitor.master;
      String status =
          master.objectivelyDownSinceMs >= 0 ? "odown" : master.server.isDown() ? "sdown" : "ok";
      lines.add(
          "name="
              + master.name
              + ",status="
              + status
              + ",address="
              + master.announced().host()
              + ":"
              + master.endpoint().port()
              + ",slaves="
              + master.replicas.size()
              + ",sentinels="
              + master.sentinels());
    }
    return lines;
  }
}
