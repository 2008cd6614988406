package io.vedette.sentinel.dashboard;

import io.vedette.control.message.ClusterChange;
import io.vedette.control.message.Outage;
import io.vedette.sentinel.history.ChangeHistory;
import io.vedette.sentinel.history.HistoryEntry;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Presents the newest part of the {@link ChangeHistory} to the dashboard. Thread-safe. */
public record FailoverHistory(ChangeHistory history) {
  static final int MAX_ENTRIES = 20;
  private static final int MAX_MARKS = 200;

  /**
   * One step of a failover.
   *
   * @param turn whether this step switches clients to the new master
   */
  public record Step(long afterMs, String text, boolean turn) {}

  /** A change of master, with the time of its first step. */
  public record Failover(String title, long atMs, List<Step> steps) {}

  /** Returns the changes of master, newest first. */
  public List<Failover> latest() {
    return history.entries().reversed().stream()
        .filter(entry -> entry.change().kind().changesMaster())
        .limit(MAX_ENTRIES)
        .map(FailoverHistory::failover)
        .toList();
  }

  /** Returns the changes of all kinds as JSON objects, newest first. */
  public List<Map<String, Object>> events() {
    return newest(MAX_ENTRIES).stream().map(FailoverHistory::event).toList();
  }

  /** Returns the events for the charts' time axis as JSON objects, newest first. */
  public List<Map<String, Object>> marksSince(long unixMs) {
    return newest(MAX_MARKS).stream()
        .filter(entry -> entry.outage().map(Outage::endMs).orElse(entry.atMs()) >= unixMs)
        .map(FailoverHistory::mark)
        .toList();
  }

  /** Stalls and flushes get at most a quarter each, so that they do not hide a failover. */
  private List<HistoryEntry> newest(int maxEntries) {
    Map<ClusterChange.Kind, Integer> counts = new EnumMap<>(ClusterChange.Kind.class);
    List<HistoryEntry> shown = new ArrayList<>();
    for (HistoryEntry entry : history.entries().reversed()) {
      ClusterChange.Kind kind = entry.change().kind();
      if (shown.size() < maxEntries
          && (!kind.isIncident() || counts.merge(kind, 1, Integer::sum) <= maxEntries / 4)) {
        shown.add(entry);
      }
    }
    return shown;
  }

  private static Map<String, Object> mark(HistoryEntry entry) {
    ClusterChange change = entry.change();
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("atMs", entry.atMs());
    json.put("text", change.subject() + " " + change.kind().label() + ": " + change.description());
    entry.outage().ifPresent(outage -> json.put("durationMs", outage.durationMs()));
    return json;
  }

  private static Failover failover(HistoryEntry entry) {
    return new Failover(
        entry.change().subject() + ": " + entry.change().description(),
        entry.atMs() - entry.noMasterMs().orElse(0),
        steps(entry));
  }

  private static Map<String, Object> event(HistoryEntry entry) {
    Map<String, Object> json = new LinkedHashMap<>(entry.fields());
    json.put(
        "steps",
        steps(entry).stream()
            .map(it -> Map.of("afterMs", it.afterMs, "text", it.text, "turn", it.turn))
            .toList());
    return json;
  }

  private static List<Step> steps(HistoryEntry entry) {
    List<ClusterChange.Step> steps = entry.change().explanation().steps();
    return steps.stream()
        .map(it -> new Step(it.afterMs(), it.text(), it.equals(steps.getLast())))
        .toList();
  }
}
