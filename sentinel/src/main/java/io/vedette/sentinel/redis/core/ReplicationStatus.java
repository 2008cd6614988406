package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A server's replication state, parsed from INFO.
 *
 * @param master the server's master; null if it is a master itself or reports none
 * @param linkDownMs how long its replication link has been down; 0 while the link is up
 * @param replicas a master's replicas, by their announced addresses
 * @param hasSynced false for a replica that has had no link since it started or became a replica
 * @param isResyncing whether a full resync is in progress
 */
record ReplicationStatus(
    String runId,
    long uptimeMs,
    boolean isMaster,
    Endpoint master,
    boolean linkUp,
    long linkDownMs,
    long offset,
    int priority,
    boolean isAnnounced,
    List<Endpoint> replicas,
    boolean hasSynced,
    boolean isResyncing,
    boolean isLoading,
    DatasetStatus dataset) {
  private static final Pattern KEY_COUNT = Pattern.compile("keys=(\\d{1,18})");

  /** The state of a server that has not answered INFO yet. */
  static ReplicationStatus unknown(boolean isMaster) {
    return new ReplicationStatus(
        "",
        0,
        isMaster,
        null,
        false,
        0,
        0,
        100,
        true,
        List.of(),
        false,
        false,
        false,
        DatasetStatus.UNKNOWN);
  }

  /** Whether it is a replica that received the replication stream until its link broke. */
  boolean wasStreaming() {
    return !isMaster && hasSynced && !isResyncing;
  }

  static ReplicationStatus parse(String text) {
    Map<String, String> fields = new HashMap<>();
    List<Endpoint> replicas = new ArrayList<>();
    long keys = 0;
    for (String line : (Iterable<String>) text.lines()::iterator) {
      int colon = line.indexOf(':');
      if (colon > 0) {
        String name = line.substring(0, colon);
        String value = line.substring(colon + 1);
        fields.put(name, value);
        if (name.startsWith("slave") && Character.isDigit(name.charAt(name.length() - 1))) {
          replica(value, replicas);
        } else if (name.startsWith("db")) {
          Matcher count = KEY_COUNT.matcher(value);
          keys += count.lookingAt() ? Long.parseLong(count.group(1)) : 0;
        }
      }
    }
    boolean isMaster = !fields.getOrDefault("role", "master").equals("slave");
    return new ReplicationStatus(
        fields.getOrDefault("run_id", ""),
        1000 * number(fields, "uptime_in_seconds", 0),
        isMaster,
        isMaster ? null : endpoint(fields.get("master_host"), fields.get("master_port")),
        fields.getOrDefault("master_link_status", "").equals("up"),
        1000 * Math.max(0, number(fields, "master_link_down_since_seconds", 0)),
        number(fields, "slave_repl_offset", 0),
        (int) number(fields, "slave_priority", 100),
        number(fields, "replica_announced", 1) != 0,
        replicas,
        number(fields, "master_link_down_since_seconds", 0) >= 0,
        number(fields, "master_sync_in_progress", 0) != 0,
        number(fields, "loading", 0) != 0,
        dataset(fields, keys));
  }

  private static DatasetStatus dataset(Map<String, String> fields, long keys) {
    long secondOffset = number(fields, "second_repl_offset", -1);
    return new DatasetStatus(
        fields.getOrDefault("master_replid", ""),
        secondOffset < 0 ? "" : fields.getOrDefault("master_replid2", ""),
        secondOffset - 1,
        number(fields, "master_repl_offset", 0),
        keys,
        number(fields, "aof_enabled", 0) != 0);
  }

  /** Parses a replica entry such as {@code ip=10.0.0.2,port=6379,state=online}. */
  private static void replica(String value, List<Endpoint> found) {
    Map<String, String> parts = new HashMap<>();
    for (String part : value.split(",")) {
      int equals = part.indexOf('=');
      if (equals > 0) {
        parts.put(part.substring(0, equals), part.substring(equals + 1));
      }
    }
    Endpoint endpoint = endpoint(parts.get("ip"), parts.get("port"));
    if (endpoint != null) {
      found.add(endpoint);
    }
  }

  private static long number(Map<String, String> fields, String name, long otherwise) {
    try {
      return Long.parseLong(fields.getOrDefault(name, ""));
    } catch (NumberFormatException e) {
      return otherwise;
    }
  }

  /** Returns null if the host or port is missing or invalid. */
  static Endpoint endpoint(String host, String port) {
    try {
      return host == null ? null : new Endpoint(host, Integer.parseInt(port));
    } catch (IllegalArgumentException e) {
      return null;
    }
  }
}
