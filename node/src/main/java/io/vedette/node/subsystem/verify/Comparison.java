package io.vedette.node.subsystem.verify;

import io.vedette.control.message.VerifyReport;
import io.vedette.control.message.VerifyReport.Sample;
import io.vedette.control.message.VerifyReport.State;
import io.vedette.protocol.health.Verification;
import io.vedette.protocol.health.Verification.Outcome;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Collects the copies' reports for one mark on their master, and compares them. Does no I/O. */
final class Comparison {
  /** A copy that makes no progress for this long is not compared. */
  static final long TIMEOUT_MS = 30_000;

  private static final int MAX_NAMED_KEYS = 20;

  private record Pending(long progress, long sinceMs) {}

  private final long mark;
  private final long offset;

  /** The nodes of all copies, the master first. */
  private final List<String> nodes;

  private final Map<String, Pending> pending = new LinkedHashMap<>();
  private final Map<String, VerifyReport> finished = new LinkedHashMap<>();
  private final Map<String, String> failures = new LinkedHashMap<>();

  Comparison(long mark, long offset, List<String> nodes, long nowMs) {
    this.mark = mark;
    this.offset = offset;
    this.nodes = nodes;
    nodes.forEach(node -> pending.put(node, new Pending(-1, nowMs)));
  }

  void onReport(VerifyReport report, long nowMs) {
    String node = report.node();
    if (report.mark() != mark || !pending.containsKey(node)) {
      return;
    }
    if (report.state() == State.FAILED) {
      fail(node, report.detail());
    } else if (report.state() != State.RUNNING && report.buckets().size() != KeyDigests.BUCKETS) {
      fail(node, "its report is malformed");
    } else if (report.state() != State.RUNNING) {
      pending.remove(node);
      finished.put(node, report);
    } else if (report.progress() > pending.get(node).progress) {
      pending.put(node, new Pending(report.progress(), nowMs));
    }
  }

  /** Gives up on a copy, unless it has finished. */
  void fail(String node, String reason) {
    if (pending.remove(node) != null) {
      failures.put(node, reason);
    }
  }

  void expire(long nowMs) {
    for (String node : nodes) {
      if (pending.get(node) instanceof Pending it && nowMs - it.sinceMs >= TIMEOUT_MS) {
        fail(node, it.progress < 0 ? "no report; check its control port" : "it makes no progress");
      }
    }
  }

  List<String> pendingNodes() {
    return List.copyOf(pending.keySet());
  }

  /** Returns the buckets in which any two copies differ. */
  BitSet suspects() {
    BitSet suspects = new BitSet();
    IntStream.range(0, finished.isEmpty() ? 0 : KeyDigests.BUCKETS)
        .filter(
            i -> finished.values().stream().map(it -> it.buckets().get(i)).distinct().count() > 1)
        .forEach(suspects::set);
    return suspects;
  }

  /** Returns the names of the listed keys that differ, in the range that all copies have listed. */
  List<String> differingKeys() {
    long lastHash =
        finished.values().stream()
            .filter(it -> it.samples().size() == KeyDigests.MAX_SAMPLES)
            .mapToLong(it -> it.samples().getLast().keyHash())
            .min()
            .orElse(Long.MAX_VALUE);
    Map<Sample, Long> holders =
        finished.values().stream()
            .flatMap(it -> it.samples().stream())
            .filter(it -> it.keyHash() <= lastHash)
            .collect(Collectors.groupingBy(it -> it, Collectors.counting()));
    return holders.keySet().stream()
        .filter(it -> holders.get(it) < finished.size())
        .map(Sample::name)
        .distinct()
        .sorted()
        .toList();
  }

  /**
   * Returns the result.
   *
   * @param keys the differing keys that a second mark has found
   */
  Verification result(String shard, List<String> keys) {
    List<String> compared = nodes.stream().filter(finished::containsKey).toList();
    // Of equally large groups, max returns the first.
    List<String> agreeing =
        compared.stream()
            .map(node -> compared.stream().filter(it -> areEqual(it, node)).toList())
            .max(Comparator.comparingInt(List::size))
            .orElse(List.of());
    List<String> differing = compared.stream().filter(it -> !agreeing.contains(it)).toList();
    List<String> damaged = compared.stream().filter(it -> is(it, State.AOF_DAMAGED)).toList();
    List<String> parts = new ArrayList<>();
    long keyCount = compared.isEmpty() ? 0 : finished.get(compared.getFirst()).keys();
    if (!differing.isEmpty()) {
      parts.add(describeDifference(agreeing, differing, keys.size()));
    } else if (compared.size() > 1 || failures.isEmpty()) {
      parts.add(
          String.format(
                  Locale.ROOT,
                  "%,d key%s at offset %d  ",
                  keyCount,
                  keyCount == 1 ? "" : "s",
                  offset)
              + (compared.size() == 1 ? "only one copy" : compared.size() + " copies agree"));
    }
    long loading = compared.stream().filter(it -> is(it, State.AOF_LOADS)).count();
    if (loading > 0) {
      parts.add(loading + (loading == 1 ? " AOF loads" : " AOFs load"));
    }
    damaged.forEach(
        it -> parts.add("the AOF of " + it + " is damaged (" + finished.get(it).detail() + ")"));
    failures.forEach((node, reason) -> parts.add("could not compare " + node + ": " + reason));
    Outcome withoutFault = failures.isEmpty() ? Outcome.OK : Outcome.INCOMPLETE;
    Outcome ofFiles = damaged.isEmpty() ? withoutFault : Outcome.DAMAGED_AOF;
    if (!rewritable().isEmpty()) {
      parts.add("a rewrite replaces the damaged files");
    }
    return new Verification(
        shard,
        differing.isEmpty() ? ofFiles : Outcome.DIFFERENT,
        nodes.getFirst(),
        offset,
        keyCount,
        agreeing,
        differing,
        List.copyOf(failures.keySet()),
        damaged,
        keys.stream().limit(MAX_NAMED_KEYS).toList(),
        String.join("; ", parts));
  }

  /** Returns the nodes whose AOF is damaged, if the other copies confirm their data. */
  List<String> rewritable() {
    boolean isConfirmed = suspects().isEmpty() && (finished.size() > 1 || nodes.size() == 1);
    return finished.keySet().stream()
        .filter(it -> isConfirmed && is(it, State.AOF_DAMAGED))
        .toList();
  }

  private String describeDifference(List<String> agreeing, List<String> differing, int keys) {
    boolean isMasterAlone = differing.equals(nodes.subList(0, 1));
    // The keys may have changed before the second mark, or exceed its samples.
    String extent = keys == 0 ? "" : " in at least " + keys + (keys == 1 ? " key" : " keys");
    return describe(differing)
        + (differing.size() == 1 ? " differs from " : " differ from ")
        + describe(agreeing)
        + extent
        + (isMasterAlone
            ? "; the replicas may be the wrong ones, because a fault in replication affects them all"
            : "");
  }

  private String describe(List<String> group) {
    return group.stream()
        .map(node -> node.equals(nodes.getFirst()) ? node + " (master)" : node)
        .collect(Collectors.joining(" and "));
  }

  private boolean areEqual(String one, String other) {
    return finished.get(one).buckets().equals(finished.get(other).buckets());
  }

  private boolean is(String node, State state) {
    return finished.get(node).state() == state;
  }
}
