package io.vedette.sentinel.history;

import io.vedette.control.message.Outage;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Turns the outages that proxies report into history entries, with the causes seen meanwhile. */
public final class OutageRecorder {
  private static final int MAX_REMEMBERED = 1_024;
  private static final int MAX_CAUSES = 3;

  private record Id(List<String> proxies, long startMs) {}

  private record Observation(Outage outage, List<String> causes) {}

  private final SequencedMap<Id, Observation> open = new LinkedHashMap<>();

  /** A proxy repeats its outages for as long as it runs. */
  private final SequencedSet<Id> recorded = new LinkedHashSet<>();

  /**
   * Returns the entries for the outages in a proxy's heartbeat that have ended.
   *
   * @param diagnosis supplies the cluster's problems, causes first
   */
  public List<HistoryEntry> onReport(List<Outage> outages, Supplier<List<Problem>> diagnosis) {
    List<HistoryEntry> entries = new ArrayList<>();
    for (Outage outage : outages) {
      Id id = new Id(outage.proxies(), outage.startMs());
      Observation seen = open.remove(id);
      if (outage.hasEnded()) {
        if (recorded.add(id)) {
          entries.add(seen == null ? unobserved(outage) : entry(outage, seen.causes));
        }
      } else if (!recorded.contains(id)) {
        // Failure detectors need time, so the longest list is the best informed one.
        List<String> causes = causes(outage, diagnosis.get());
        boolean isBetter = seen == null || causes.size() > seen.causes.size();
        open.put(id, new Observation(outage, isBetter ? causes : seen.causes));
      }
    }
    while (recorded.size() > MAX_REMEMBERED) {
      recorded.removeFirst();
    }
    return entries;
  }

  /**
   * Returns the entries for a proxy that has restarted or vanished before its outage ended.
   *
   * @param current the outages in the last heartbeats of the running proxies
   */
  public List<HistoryEntry> endAllBut(Supplier<Stream<Outage>> current) {
    if (open.isEmpty()) {
      return List.of();
    }
    List<Id> reported = current.get().map(it -> new Id(it.proxies(), it.startMs())).toList();
    List<Id> lost = open.keySet().stream().filter(id -> !reported.contains(id)).toList();
    return lost.stream().map(open::remove).map(it -> entry(it.outage, it.causes)).toList();
  }

  private static List<String> causes(Outage outage, List<Problem> problems) {
    Map<ProblemCode, String> byCode = new EnumMap<>(ProblemCode.class);
    problems.stream()
        .filter(it -> it.code().compareTo(ProblemCode.COMMANDS_FAILING) < 0)
        .filter(it -> it.code() != ProblemCode.NO_FAILOVER)
        .filter(it -> !isAboutOtherShard(it, outage))
        .forEach(it -> byCode.putIfAbsent(it.code(), it.cause()));
    return byCode.values().stream().limit(MAX_CAUSES).toList();
  }

  private static boolean isAboutOtherShard(Problem problem, Outage outage) {
    return problem.subject().startsWith("shard-")
        && !outage.shards().isEmpty()
        && !outage.shards().contains(problem.subject());
  }

  private static HistoryEntry entry(Outage outage, List<String> causes) {
    return HistoryEntry.ofOutage(outage, String.join("; ", causes), true);
  }

  private static HistoryEntry unobserved(Outage outage) {
    return HistoryEntry.ofOutage(outage, "the sentinels were stopped or unreachable", false);
  }
}
