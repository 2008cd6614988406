package io.vedette.sentinel.dashboard;

import io.vedette.sentinel.effect.SentinelEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * Records the steps of recent failovers and handovers, as far as this sentinel saw them.
 * Thread-safe.
 */
public final class FailoverHistory {
  static final int MAX_ENTRIES = 20;
  static final int MAX_STEPS = 40;

  /** Events of a shard that are further apart belong to different failovers. */
  private static final long MAX_EVENT_GAP_MS = 20_000;

  private static final String TURN = "+switch-master";

  /** The description of each event, by event name. */
  private static final Map<String, String> TEXTS =
      Map.ofEntries(
          Map.entry("+sdown", "this sentinel considers the master down"),
          Map.entry("+odown", "a quorum of sentinels agrees that the master is down"),
          Map.entry("+spread", "handover requested to spread masters across hosts"),
          Map.entry("+try-failover", "this sentinel starts an election"),
          Map.entry("+elected-leader", "this sentinel is elected leader"),
          Map.entry(
              "+failover-state-select-slave", "shard copies report their replication offsets"),
          Map.entry("+selected-slave", "the most up-to-date copy is selected"),
          Map.entry("+promoted-slave", "the replica is promoted"),
          Map.entry(TURN, "clients are directed to the new master"),
          Map.entry("+convert-to-slave", "the old master rejoins as a replica"),
          Map.entry("+slave-reconf-done", "a replica is connected to the new master"),
          Map.entry("+failover-end", "failover complete: all replicas are reconfigured"),
          Map.entry(
              "+failover-end-for-timeout",
              "failover ended: timed out waiting for replicas to reconfigure"),
          Map.entry("-failover-abort-not-elected", "aborted: this sentinel was not elected"),
          Map.entry("-failover-abort-no-good-slave", "aborted: no suitable replica to promote"),
          Map.entry("-failover-abort-slave-timeout", "aborted: timed out promoting the replica"));

  /**
   * One step of a failover.
   *
   * @param turn whether this step switches clients to the new master
   */
  public record Step(long afterMs, String text, boolean turn) {}

  /** A completed or attempted failover. */
  public record Failover(String title, long atMs, List<Step> steps) {}

  private static final class Course {
    private final String shard;
    private final long atMs;
    private final List<Step> steps = new ArrayList<>();
    private String title;
    private long lastMs;

    Course(String shard, long atMs) {
      this.shard = shard;
      this.atMs = atMs;
      this.lastMs = atMs;
    }
  }

  private final String database;
  private final Deque<Course> failoverRecords = new ArrayDeque<>();

  /**
   * @param database the database name, which in events refers to the proxy and not to a shard
   */
  public FailoverHistory(String database) {
    this.database = database;
  }

  public synchronized void add(SentinelEvent event, long nowMs) {
    String text = TEXTS.get(event.name());
    String[] words = event.payload().split(" ");
    if (text == null || event.name().equals("+sdown") && !words[0].equals("master")) {
      return;
    }
    String shard = shard(event.name(), words);
    if (shard.equals(database)) {
      return;
    }
    Course failoverRecord = failoverRecord(shard, nowMs);
    failoverRecord.lastMs = nowMs;
    if (failoverRecord.steps.size() < MAX_STEPS) {
      failoverRecord.steps.add(
          new Step(nowMs - failoverRecord.atMs, text, event.name().equals(TURN)));
    }
    if (event.name().equals(TURN)) {
      failoverRecord.title =
          shard + ": from " + words[1] + ":" + words[2] + " to " + words[3] + ":" + words[4];
    } else if (event.name().startsWith("-failover") && failoverRecord.title == null) {
      failoverRecord.title = shard + ": failover attempt";
    }
  }

  private Course failoverRecord(String shard, long nowMs) {
    for (Course failoverRecord : failoverRecords) {
      if (failoverRecord.shard.equals(shard)) {
        if (nowMs - failoverRecord.lastMs < MAX_EVENT_GAP_MS) {
          return failoverRecord;
        }
        break;
      }
    }
    Course failoverRecord = new Course(shard, nowMs);
    failoverRecords.addFirst(failoverRecord);
    if (failoverRecords.size() > 2 * MAX_ENTRIES) {
      failoverRecords.removeLast();
    }
    return failoverRecord;
  }

  private static String shard(String event, String[] words) {
    if (event.equals(TURN)) {
      return words[0];
    }
    for (int i = 0; i < words.length - 1; i++) {
      if (words[i].equals("@")) {
        return words[i + 1];
      }
    }
    return words.length > 1 ? words[1] : words[0];
  }

  /** Returns the completed and attempted failovers, newest first. */
  public synchronized List<Failover> latest() {
    return failoverRecords.stream()
        .filter(failoverRecord -> failoverRecord.title != null)
        .limit(MAX_ENTRIES)
        .map(
            failoverRecord ->
                new Failover(
                    failoverRecord.title, failoverRecord.atMs, List.copyOf(failoverRecord.steps)))
        .toList();
  }
}
