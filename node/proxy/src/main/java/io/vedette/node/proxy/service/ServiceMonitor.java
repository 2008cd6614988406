package io.vedette.node.proxy.service;

import io.vedette.control.message.Outage;
import io.vedette.control.message.ServiceReport;
import io.vedette.control.message.ServiceReport.Traffic;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Adds up the event loops' counters, and finds the outages in them. Times are on the process's
 * monotonic clock. Thread-safe.
 */
public final class ServiceMonitor {
  /** Stands for the commands that have no single shard. */
  public static final String NO_SHARD = "";

  /** Longer than a failover of a paused master, whose commands wait and then succeed. */
  static final int MAX_WAIT_MS = 2_000;

  /** A client's next command continues an outage after a shorter wait. */
  static final int MAX_WAIT_IN_OUTAGE_MS = 500;

  /** An outage ends after this time without a symptom, if commands succeed. */
  static final int RECOVERY_MS = 1_500;

  /** Applies without any command, and to a recurring outage. It spans a client's retry delay. */
  static final int IDLE_RECOVERY_MS = 10_000;

  /** A shorter outage becomes an event, but is a problem only if it recurs. */
  private static final int MIN_PROBLEM_MS = 1_000;

  /** Almost a second, so that each periodic heartbeat starts a new interval. */
  private static final int MIN_INTERVAL_MS = 900;

  private static final int MAX_ENDED_OUTAGES = 16;

  private final Map<String, TrafficCounter> shards = new TreeMap<>();
  private final Set<String> activeShards = new TreeSet<>();
  private final TrafficCounter total = new TrafficCounter();
  private final List<Outage> ended = new ArrayList<>();
  private ServiceReport last = ServiceReport.NONE;
  private long intervalEndMs = Long.MIN_VALUE;
  private int reports;

  /** The outage that has not ended yet, without a proxy's name; otherwise null. */
  private Outage open;

  /** Converts the open outage's times to Unix time. It is fixed, because the start is its ID. */
  private long wallOffsetMs;

  private boolean isPublished;
  private boolean hasServedSinceSymptom;

  /** Takes over and clears an event loop's counts for a shard. */
  public void drain(String shard, TrafficCounter counter, long nowMs, long wallMs) {
    if (!counter.isEmpty()) {
      add(shard, counter, nowMs, wallMs);
      counter.clear();
    }
  }

  private synchronized void add(String shard, TrafficCounter counter, long nowMs, long wallMs) {
    total.add(counter);
    if (!shard.equals(NO_SHARD)) {
      shards.computeIfAbsent(shard, _ -> new TrafficCounter()).add(counter);
      activeShards.add(shard);
    }
    boolean isWaiting =
        counter.oldestWaitMs >= (open == null ? MAX_WAIT_MS : MAX_WAIT_IN_OUTAGE_MS);
    if (!isWaiting && counter.failedCommands == 0) {
      hasServedSinceSymptom |= counter.commands > 0;
      return;
    }
    Outage symptom =
        new Outage(
            List.of(),
            counter.symptomsSinceMs,
            counter.symptomsUntilMs - counter.symptomsSinceMs,
            shard.equals(NO_SHARD) ? List.of() : List.of(shard),
            counter.failedCommands,
            counter.oldestWaitMs,
            counter.error,
            false);
    wallOffsetMs = open == null ? wallMs - nowMs : wallOffsetMs;
    if (open == null) {
      open = symptom;
      isPublished = false;
    } else {
      open =
          isPublished || open.startMs() <= symptom.startMs()
              ? open.plus(symptom)
              : symptom.plus(open);
    }
    hasServedSinceSymptom = counter.commands > counter.failedCommands && !isWaiting;
  }

  /** Returns the next heartbeat's report. */
  public synchronized ServiceReport report(
      String proxy, int clients, boolean isPaused, long nowMs) {
    if (open != null
        && nowMs - open.endMs()
            >= (hasServedSinceSymptom && !isRecurring() ? RECOVERY_MS : IDLE_RECOVERY_MS)) {
      ended.addFirst(publish(proxy).ended());
      ended.subList(Math.min(ended.size(), MAX_ENDED_OUTAGES), ended.size()).clear();
      open = null;
    }
    Traffic all = last.total();
    List<Traffic> byShard = last.shards();
    if (nowMs >= intervalEndMs) {
      intervalEndMs = nowMs + MIN_INTERVAL_MS;
      all = total.summarize(NO_SHARD);
      byShard = activeShards.stream().map(name -> shards.get(name).summarize(name)).toList();
      total.startInterval();
      activeShards.forEach(name -> shards.get(name).startInterval());
      activeShards.clear();
    }
    Optional<Outage> current = Optional.ofNullable(open).map(_ -> publish(proxy));
    List<Outage> outages = new ArrayList<>(current.stream().toList());
    if (!ended.isEmpty()) {
      // The older ones take turns, for the sentinels that were away.
      outages.add(ended.getFirst());
      outages.add(ended.get(Math.floorMod(reports++, ended.size())));
    }
    last =
        new ServiceReport(
            clients,
            isPaused,
            all,
            byShard,
            current.filter(it -> it.durationMs() >= MIN_PROBLEM_MS || isRecurring()),
            outages.stream().distinct().toList());
    return last;
  }

  private boolean isRecurring() {
    return !ended.isEmpty()
        && open.startMs() + wallOffsetMs - ended.getFirst().endMs() < IDLE_RECOVERY_MS;
  }

  private Outage publish(String proxy) {
    isPublished = true;
    return new Outage(
        List.of(proxy),
        open.startMs() + wallOffsetMs,
        open.durationMs(),
        open.shards(),
        open.failedCommands(),
        open.longestWaitMs(),
        open.error(),
        false);
  }

  /** Returns the latest report. */
  public synchronized ServiceReport last() {
    return last;
  }
}
