package io.vedette.control;

import io.vedette.control.wire.PeerQueries;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.config.ConfigSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Reports the settings that affect safety or what clients see, so that a sentinel can compare those
 * of all nodes and proxies. Only the directives listed here leave the process, and none of them may
 * hold a secret. Thread-safe.
 */
public final class ComparedSettings {
  /** The control query, whose reply has a {@code name value} line for each directive. */
  public static final String SUBJECT = "compared-settings";

  /** A new value is left out for this long, because it may not have reached all members yet. */
  static final int SETTLE_MS = 3_000;

  public static final List<String> OF_NODE =
      List.of(
          "appendfsync",
          "appendonly",
          "cluster-clients",
          "confirm-fallback",
          "confirm-reads",
          "confirm-timeout-ms",
          "confirm-writes",
          "confirm-writes-users",
          "databases",
          "exactly-once",
          "max-archive-lag",
          "maxmemory-policy",
          "min-in-sync-copies",
          "min-replicas-max-lag",
          "min-replicas-to-write",
          "no-appendfsync-on-rewrite",
          "notify-keyspace-events",
          "proto-max-bulk-len",
          "read-from",
          "read-from-users",
          "read-max-staleness-ms",
          "stop-writes-on-bgsave-error");

  public static final List<String> OF_PROXY =
      List.of(
          "databases",
          "proxy-atomic-commands",
          "proxy-close-subscribers-on-loss",
          "proxy-park-timeout-ms");

  private final ConfigSet config;
  private final LongSupplier clockMs;
  private final Map<String, Long> changedAtMs = new ConcurrentHashMap<>();

  ComparedSettings(ConfigSet config, List<String> names, LongSupplier clockMs) {
    this.config = config;
    this.clockMs = clockMs;
    for (String name : names) {
      // A process that starts has yet to learn the database-wide changes that it missed.
      changedAtMs.put(name, clockMs.getAsLong());
      config.onChange(
          config.directives().find(name), _ -> changedAtMs.put(name, clockMs.getAsLong()));
    }
  }

  /** Makes this process report the named directives. */
  public static void registerQuery(PeerQueries queries, ConfigSet config, List<String> names) {
    ComparedSettings own = new ComparedSettings(config, names, MonotonicClock::nowMs);
    queries.answer(SUBJECT, _ -> CompletableFuture.completedFuture(own.encode()));
  }

  String encode() {
    Map<String, String> values = config.matching(List.copyOf(changedAtMs.keySet()));
    return changedAtMs.entrySet().stream()
        .filter(it -> clockMs.getAsLong() - it.getValue() >= SETTLE_MS)
        .map(it -> it.getKey() + " " + values.get(it.getKey()).replaceAll("\\p{Cc}", " "))
        .collect(Collectors.joining("\n"));
  }

  /**
   * Returns a problem for each directive that has more than one value.
   *
   * @param replies the replies to the query, by process name
   */
  public static List<Problem> compare(Map<String, String> replies) {
    return membersByValue(replies).entrySet().stream()
        .filter(it -> it.getValue().size() > 1)
        .map(it -> difference(it.getKey(), it.getValue()))
        .toList();
  }

  /**
   * Returns the values of {@link #OF_NODE}; empty while one differs between processes or is new.
   */
  public static Optional<Map<String, String>> agreed(Map<String, String> replies) {
    Map<String, String> values = new TreeMap<>();
    membersByValue(replies)
        .forEach((name, members) -> {
          if (members.size() == 1) {
            values.put(name, members.keySet().iterator().next());
          }
        });
    return Optional.of(values).filter(it -> it.keySet().containsAll(OF_NODE));
  }

  private static Map<String, Map<String, List<String>>> membersByValue(
      Map<String, String> replies) {
    Map<String, Map<String, List<String>>> members = new TreeMap<>();
    for (Map.Entry<String, String> reply : new TreeMap<>(replies).entrySet()) {
      for (String line : reply.getValue().lines().toList()) {
        String[] nameAndValue = line.split(" ", 2);
        members
            .computeIfAbsent(nameAndValue[0], _ -> new TreeMap<>())
            .computeIfAbsent(nameAndValue[1], _ -> new ArrayList<>())
            .add(reply.getKey());
      }
    }
    return members;
  }

  private static Problem difference(String directive, Map<String, List<String>> membersByValue) {
    return ProblemCode.SETTINGS_DIFFER.of(
        Problem.CLUSTER,
        membersByValue.entrySet().stream()
            .map(it -> "'" + it.getKey() + "' on " + String.join(", ", it.getValue()))
            .collect(Collectors.joining(", but ", directive + " is ", "")));
  }
}
