package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Parses the {@code sentinel} lines of a configuration file, whether written by {@link StateLines},
 * an operator or Redis Sentinel.
 */
final class StateReader {
  /** Lines are read in several passes, because a line may precede those that it depends on. */
  private enum Pass {
    SELF,
    MASTERS,
    REST;

    static Pass of(String option) {
      return LocalSentinelSettings.isGlobalOption(option)
          ? SELF
          : option.equals("monitor") ? MASTERS : REST;
    }
  }

  /** The parsed configuration of a master that is not monitored yet. */
  private static final class Draft {
    final MasterSettings settings;
    final Endpoint endpoint;
    final List<Endpoint> replicas = new ArrayList<>();
    final Map<String, Endpoint> sentinels = new LinkedHashMap<>();
    long configEpoch;
    long leaderEpoch;

    Draft(Endpoint endpoint, MasterSettings settings) {
      this.endpoint = endpoint;
      this.settings = settings;
    }
  }

  private final RedisSentinelCore sentinelCore;
  private final BiConsumer<Integer, String> refused;
  private final Map<String, Draft> drafts = new LinkedHashMap<>();
  private final Map<String, Integer> lengths = new HashMap<>();

  StateReader(RedisSentinelCore sentinelCore, BiConsumer<Integer, String> refused) {
    this.sentinelCore = sentinelCore;
    this.refused = refused;
    lengths.put("monitor", 5);
    lengths.put("config-epoch", 3);
    lengths.put("leader-epoch", 3);
    lengths.put("known-replica", 4);
    lengths.put("known-sentinel", 5);
  }

  void load(List<List<String>> lines) {
    for (Pass pass : Pass.values()) {
      for (int i = 0; i < lines.size(); i++) {
        List<String> line = lines.get(i);
        String option = line.isEmpty() ? "" : StateLine.option(line.getFirst());
        if (Pass.of(option) == pass) {
          try {
            read(option, line);
          } catch (IllegalArgumentException e) {
            refused.accept(i, reason(e));
          }
        }
      }
    }
    drafts.forEach(this::begin);
  }

  private static String reason(IllegalArgumentException e) {
    return e instanceof NumberFormatException ? "argument must be a number" : e.getMessage();
  }

  private void read(String option, List<String> line) {
    LocalSentinelSettings self = sentinelCore.context.settings;
    if (option.equals(LocalSentinelSettings.ALLOWED_PEERS) && line.size() > 2) {
      self.set(option, String.join(" ", line.subList(1, line.size())));
      return;
    }
    int length =
        LocalSentinelSettings.isGlobalOption(option)
            ? 2
            : isMasterOption(option)
                ? 2 + MasterSettings.arguments(option)
                : lengths.getOrDefault(option, -1);
    if (length < 0) {
      throw new IllegalArgumentException("unsupported sentinel option");
    }
    if (line.size() != length) {
      throw new IllegalArgumentException("wrong number of arguments");
    }
    String value = line.get(1);
    switch (option) {
      case "myid" -> {}
      case "monitor" -> monitor(line);
      case "current-epoch" -> sentinelCore.context.epoch = Long.parseLong(value);
      case "deny-scripts-reconfig" -> self.deniesScripts = LocalSentinelSettings.isYes(value);
      default -> {
        if (self.has(option)) {
          self.set(option, value);
        } else {
          ofMaster(option, draft(value), line.subList(2, line.size()));
        }
      }
    }
  }

  private static boolean isMasterOption(String option) {
    return MasterSettings.has(option) && !option.equals("quorum");
  }

  private Draft draft(String name) {
    Draft draft = drafts.get(name);
    if (draft == null) {
      throw new IllegalArgumentException("No such master with specified name.");
    }
    return draft;
  }

  private void monitor(List<String> line) {
    int quorum = Integer.parseInt(line.get(4));
    if (quorum < 1) {
      throw new IllegalArgumentException("Quorum must be 1 or greater.");
    }
    String name = line.get(1);
    if (drafts.containsKey(name)) {
      throw new IllegalArgumentException("Duplicate master name.");
    }
    drafts.put(
        name,
        new Draft(
            address(line.get(2), line.get(3)), new MasterSettings(quorum, sentinelCore.context)));
  }

  private void ofMaster(String option, Draft draft, List<String> values) {
    switch (option) {
      case "config-epoch" -> draft.configEpoch = Long.parseLong(values.getFirst());
      case "leader-epoch" -> draft.leaderEpoch = Long.parseLong(values.getFirst());
      case "known-replica" -> draft.replicas.add(address(values.get(0), values.get(1)));
      case "known-sentinel" ->
          draft.sentinels.put(values.get(2), address(values.get(0), values.get(1)));
      default -> draft.settings.set(option, values);
    }
  }

  /** Parses an address. A host name need not resolve yet, because that host may start later. */
  private Endpoint address(String host, String port) {
    if (!sentinelCore.context.names.isAllowed(host)) {
      throw new IllegalArgumentException("host names require 'sentinel resolve-hostnames yes'");
    }
    return new Endpoint(host, Integer.parseInt(port));
  }

  private void begin(String name, Draft draft) {
    MasterMonitor masterMonitor = sentinelCore.monitor(name, draft.endpoint, draft.settings);
    masterMonitor.master.configEpoch = draft.configEpoch;
    masterMonitor.master.leaderEpoch = draft.leaderEpoch;
    sentinelCore.context.epoch = Math.max(sentinelCore.context.epoch, draft.configEpoch);
    draft.replicas.forEach(masterMonitor::addReplica);
    draft.sentinels.forEach((runId, endpoint) -> {
      if (!runId.equals(sentinelCore.context.id)
          && sentinelCore.context.settings.allowedPeers().allows(endpoint)) {
        masterMonitor.addPeer(runId, endpoint);
      }
    });
  }
}
