package io.vedette.sentinel.dashboard;

import io.vedette.control.message.ClusterChange;
import io.vedette.control.message.Outage;
import io.vedette.sentinel.history.ChangeHistory;
import io.vedette.sentinel.history.HistoryEntry;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Presents the {@link ChangeHistory} to the dashboard. Thread-safe. */
public record FailoverHistory(ChangeHistory history) {
  /** Each kind has its own limit, so that stalls or routine changes do not hide a failover. */
  static final int MAX_EVENTS_PER_KIND = 25;

  private static final int MAX_MARKS_PER_KIND = 100;

  /**
   * A part of the history.
   *
   * @param events JSON objects, newest first
   * @param olderMs the time of the newest entry that was left out, at which the next page starts
   */
  public record Page(List<Map<String, Object>> events, Optional<Long> olderMs) {}

  /** Returns the newest entries of each kind up to this Unix time. */
  public Page pageUntil(long unixMs) {
    Predicate<HistoryEntry> isWithinLimit = firstOfEachKind(MAX_EVENTS_PER_KIND);
    Map<Boolean, List<HistoryEntry>> byShown =
        history.entries().reversed().stream()
            .filter(entry -> entry.atMs() <= unixMs)
            // One commit can exceed the limit, and the next page must start at an earlier time.
            .collect(
                Collectors.partitioningBy(
                    entry -> isWithinLimit.test(entry) || entry.atMs() == unixMs));
    return new Page(
        byShown.get(true).stream().map(FailoverHistory::event).toList(),
        byShown.get(false).stream().findFirst().map(HistoryEntry::atMs));
  }

  /** Returns the events for the charts' time axis as JSON objects, newest first. */
  public List<Map<String, Object>> marksSince(long unixMs) {
    return history.entries().reversed().stream()
        .filter(entry -> entry.outage().map(Outage::endMs).orElse(entry.atMs()) >= unixMs)
        .filter(firstOfEachKind(MAX_MARKS_PER_KIND))
        .map(FailoverHistory::mark)
        .toList();
  }

  private static Predicate<HistoryEntry> firstOfEachKind(int limit) {
    Map<ClusterChange.Kind, Integer> counts = new EnumMap<>(ClusterChange.Kind.class);
    return entry -> counts.merge(entry.change().kind(), 1, Integer::sum) <= limit;
  }

  private static Map<String, Object> mark(HistoryEntry entry) {
    ClusterChange change = entry.change();
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("atMs", entry.atMs());
    json.put("text", change.subject() + " " + change.kind().label() + ": " + change.description());
    entry.outage().ifPresent(outage -> json.put("durationMs", outage.durationMs()));
    return json;
  }

  private static Map<String, Object> event(HistoryEntry entry) {
    List<ClusterChange.Step> steps = entry.change().explanation().steps();
    Map<String, Object> json = new LinkedHashMap<>(entry.fields());
    json.put(
        "steps",
        steps.stream()
            .map(it ->
                Map.of("afterMs", it.afterMs(), "text", it.text(), "turn", it == steps.getLast()))
            .toList());
    return json;
  }
}
