package io.vedette.sentinel.history;

import io.vedette.control.message.Outage;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Turns the outages that proxies report into history entries, with the causes seen meanwhile. */
public final class OutageRecorder {
  private static final int MAX_REMEMBERED = 1_024;
  private static final int MAX_CAUSES = 5;
  private static final int DIAGNOSIS_INTERVAL_MS = 500;

  private record Id(List<String> proxies, long startMs) {}

  /**
   * @param isReported false once the proxy has restarted or fallen silent
   */
  private record Observation(Outage outage, List<String> causes, boolean isReported) {}

  private final SequencedMap<Id, Observation> open = new LinkedHashMap<>();

  /** A proxy repeats its outages for as long as it runs. */
  private final SequencedSet<Id> recorded = new LinkedHashSet<>();

  private List<Problem> problems = List.of();
  private long diagnosisDueMs = Long.MIN_VALUE;

  /**
   * Returns the entries for the outages in a proxy's heartbeat that have ended.
   *
   * @param diagnosis supplies the cluster's problems, causes first
   */
  public List<HistoryEntry> onReport(
      List<Outage> outages, Topology topology, Supplier<List<Problem>> diagnosis, long nowMs) {
    List<HistoryEntry> entries = new ArrayList<>();
    for (Outage outage : outages) {
      Id id = new Id(outage.proxies(), outage.startMs());
      Observation seen = open.remove(id);
      if (outage.hasEnded()) {
        if (recorded.add(id)) {
          entries.add(seen == null ? unobserved(outage) : entry(outage, seen.causes));
        }
      } else if (!recorded.contains(id)) {
        List<String> causes = seen == null ? List.of() : seen.causes;
        if (seen == null || outage.durationMs() > seen.outage.durationMs()) {
          // Failure detectors need time, so the longest list is the best informed one.
          List<String> current = causes(outage, topology, problems(diagnosis, nowMs));
          causes = current.size() >= causes.size() ? current : causes;
        }
        open.put(id, new Observation(outage, causes, true));
      }
    }
    while (recorded.size() > MAX_REMEMBERED) {
      recorded.removeFirst();
    }
    while (open.size() > MAX_REMEMBERED) {
      open.pollFirstEntry();
    }
    return entries;
  }

  /** Limits the cost, because all proxies report an outage while the sentinel has an election. */
  private List<Problem> problems(Supplier<List<Problem>> diagnosis, long nowMs) {
    if (nowMs >= diagnosisDueMs) {
      diagnosisDueMs = nowMs + DIAGNOSIS_INTERVAL_MS;
      problems = diagnosis.get();
    }
    return problems;
  }

  /**
   * Returns the entries for a proxy that has restarted or fallen silent before its outage ended. If
   * it returns, its final report replaces the entry.
   *
   * @param current the outages in the last heartbeats of the running proxies
   */
  public List<HistoryEntry> endAllBut(Supplier<Stream<Outage>> current) {
    List<HistoryEntry> entries = new ArrayList<>(0);
    open.replaceAll((id, seen) -> {
      if (!seen.isReported || current.get().anyMatch(seen.outage::equals)) {
        return seen;
      }
      entries.add(entry(seen.outage, seen.causes));
      return new Observation(seen.outage, seen.causes, false);
    });
    return entries;
  }

  private static List<String> causes(Outage outage, Topology topology, List<Problem> problems) {
    Set<String> subjects = new HashSet<>(Set.of(Problem.CLUSTER));
    for (Shard shard : topology.shards()) {
      if (outage.shards().isEmpty() || outage.shards().contains(shard.name())) {
        subjects.add(shard.name());
        shard.copies().forEach(copy -> subjects.add(copy.node()));
      }
    }
    Map<ProblemCode, List<String>> byCode = new EnumMap<>(ProblemCode.class);
    problems.stream()
        .filter(it -> it.code().compareTo(ProblemCode.COMMANDS_FAILING) < 0)
        .filter(it -> it.code() != ProblemCode.NO_FAILOVER && subjects.contains(it.subject()))
        .forEach(it -> byCode.computeIfAbsent(it.code(), _ -> new ArrayList<>()).add(it.cause()));
    return byCode.values().stream()
        .flatMap(it -> it.stream().limit(MAX_CAUSES - 2))
        .limit(MAX_CAUSES)
        .toList();
  }

  private static HistoryEntry entry(Outage outage, List<String> causes) {
    return HistoryEntry.ofOutage(outage, String.join("; ", causes), true);
  }

  private static HistoryEntry unobserved(Outage outage) {
    return HistoryEntry.ofOutage(outage, "no sentinel heard the proxy at the time", false);
  }
}
