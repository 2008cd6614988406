package io.vedette.sentinel.history;

import io.vedette.control.message.ClusterChange.Explanation;
import io.vedette.control.message.ClusterChange.Kind;
import io.vedette.control.message.Outage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The newest changes, with one entry for each. Histories that exchange their entries become equal.
 * Thread-safe.
 */
public final class ChangeHistory {
  static final int MAX_ENTRIES = 2_000;

  /** An application that keeps hitting a limit must not displace the failovers. */
  static final int MAX_OUTAGES = 500;

  /** The same for stalls, and separately for flushes. */
  static final int MAX_INCIDENTS = 200;

  /** The shards' reports of one flush are at most this far apart. */
  private static final int MAX_FLUSH_GAP_MS = 5_000;

  /** Allows for the proxies' clocks, and for a client's retry delay. */
  private static final int MAX_OUTAGE_GAP_MS = 10_000;

  /** Keeps a reply small, because it shares a connection with the votes. */
  private static final int MAX_BATCH_ENTRIES = 100;

  private record Stored(HistoryEntry entry, String line) {
    String checksum() {
      return HistoryEntry.checksumOf(line);
    }
  }

  private static final Comparator<Stored> OLDEST_FIRST =
      Comparator.comparingLong((Stored it) -> it.entry.atMs())
          .thenComparing(it -> it.entry.change().version())
          .thenComparing(it -> it.entry.id());

  /** Ranks the entries that several sentinels have recorded for one change. */
  private static final Comparator<Stored> BEST_FIRST =
      Comparator.comparing(
              (Stored it) -> it.entry.change().explanation().equals(Explanation.UNKNOWN))
          // The report of a proxy that was cut off from a sentinel is incomplete there.
          .thenComparing(it -> !it.entry.outage().map(Outage::hasEnded).orElse(true))
          .thenComparing(it -> !it.entry.isFromLeader())
          .thenComparing(it -> -it.entry.rank())
          .thenComparing(OLDEST_FIRST)
          .thenComparing(Stored::line);

  private final Map<String, Stored> byId = new HashMap<>();
  private final TreeSet<Stored> entries = new TreeSet<>(OLDEST_FIRST);

  /** Adds an entry, and returns whether the history has changed. */
  public synchronized boolean add(HistoryEntry entry) {
    Stored added = new Stored(entry, entry.encode());
    Stored known = byId.get(entry.id());
    if (known != null) {
      if (BEST_FIRST.compare(known, added) <= 0) {
        return false;
      }
      entries.remove(known);
    }
    byId.put(entry.id(), added);
    entries.add(added);
    Kind kind = entry.change().kind();
    if (kind == Kind.OUTAGE || kind.isIncident()) {
      List<Stored> alike = entries.stream().filter(it -> it.entry.change().kind() == kind).toList();
      if (alike.size() > (kind.isIncident() ? MAX_INCIDENTS : MAX_OUTAGES)) {
        entries.remove(byId.remove(alike.getFirst().entry.id()));
      }
    }
    if (entries.size() > MAX_ENTRIES) {
      byId.remove(entries.removeFirst().entry.id());
    }
    return byId.containsKey(entry.id());
  }

  /** Returns the entries, oldest first. The reports of one outage or flush become one entry. */
  public synchronized List<HistoryEntry> entries() {
    List<HistoryEntry> merged = new ArrayList<>();
    int lastOutage = -1;
    Map<String, Integer> lastFlushes = new HashMap<>();
    for (Stored stored : entries) {
      HistoryEntry entry = stored.entry;
      if (entry.change().kind() == Kind.FLUSH) {
        Integer first = lastFlushes.get(entry.change().description());
        if (first != null && entry.atMs() - merged.get(first).atMs() <= MAX_FLUSH_GAP_MS) {
          merged.set(first, merged.get(first).plusFlush(entry));
        } else {
          lastFlushes.put(entry.change().description(), merged.size());
          merged.add(entry);
        }
      } else if (entry.outage().isPresent()
          && lastOutage >= 0
          && entry.atMs() - merged.get(lastOutage).outage().orElseThrow().endMs()
              <= MAX_OUTAGE_GAP_MS) {
        merged.set(lastOutage, merged.get(lastOutage).plus(entry));
      } else {
        lastOutage = entry.outage().isPresent() ? merged.size() : lastOutage;
        merged.add(entry);
      }
    }
    List<HistoryEntry> stalls =
        merged.stream().filter(it -> it.change().kind() == Kind.STALL).toList();
    merged.replaceAll(entry -> entry.explainedBy(stalls));
    return merged;
  }

  synchronized List<String> lines() {
    return entries.stream().map(Stored::line).toList();
  }

  /** Returns a short text that is equal for equal histories. */
  synchronized String digest() {
    return Long.toHexString(
        entries.stream().mapToLong(it -> HexFormat.fromHexDigitsToLong(it.checksum())).sum());
  }

  /** Returns the request that another history answers with {@link #missingFrom}. */
  synchronized String checksums() {
    return entries.stream().map(Stored::checksum).collect(Collectors.joining("\n"));
  }

  /** Returns a batch of the entries that another history lacks, for its {@link #merge}. */
  synchronized String missingFrom(String checksums) {
    Set<String> known = checksums.lines().collect(Collectors.toSet());
    // A follower's entries come last, because the other history may have better ones. So do
    // outages, which release 0.8 drops and asks for again.
    return entries.reversed().stream()
        .filter(it -> !known.contains(it.checksum()))
        .sorted(
            Comparator.comparing((Stored it) -> it.entry.outage().isPresent())
                .thenComparing(it -> !it.entry.isFromLeader()))
        .limit(MAX_BATCH_ENTRIES)
        .map(Stored::line)
        .collect(Collectors.joining("\n"));
  }

  /** Adds the entries in the intact lines, and returns whether the history has changed. */
  boolean merge(String lines) {
    boolean hasChanged = false;
    for (String line : lines.split("\n")) {
      hasChanged |= HistoryEntry.decode(line).map(this::add).orElse(false);
    }
    return hasChanged;
  }
}
