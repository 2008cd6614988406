package io.vedette.auth.acl;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Stores recent ACL denials and failed logins for {@code ACL LOG}, newest first. An event that
 * repeats within a minute increments the count of its existing entry. Thread-safe: all event loops
 * of a port share one instance.
 */
public final class DenialLog {
  private static final int COMPARED = 10;
  private static final long SAME_MS = 60_000;

  /** Where a command stood that was refused. */
  public enum Context {
    TOPLEVEL("toplevel"),
    MULTI("multi"),
    SCRIPT("lua");

    private final String text;

    Context(String text) {
      this.text = text;
    }

    /** As {@code ACL LOG} writes it. */
    public String text() {
      return text;
    }
  }

  /**
   * What was refused.
   *
   * @param reason command, key, channel or auth
   * @param object what was asked for
   */
  public record Event(String reason, Context context, String object, String user) {}

  /** An event as it is kept. */
  public record Entry(
      long id, Event event, long count, String client, long createdAtMs, long updatedAtMs) {}

  private final ArrayDeque<Entry> latestFirst = new ArrayDeque<>();
  private final Map<String, Long> totals = new HashMap<>();
  private long maxEntries = Long.MAX_VALUE;
  private long nextId;

  /** Keeps no more than so many entries: {@code acllog-max-len}. */
  public synchronized void maxEntries(long now) {
    maxEntries = now;
    shrink();
  }

  /**
   * Keeps an event.
   *
   * @param client the line that CLIENT LIST has for who asked
   */
  public synchronized void add(Event event, String client, long nowMs) {
    totals.merge(event.reason(), 1L, Long::sum);
    Entry before = null;
    List<Entry> compared = new ArrayList<>(latestFirst).subList(0, Math.min(COMPARED, size()));
    for (Entry entry : compared) {
      if (before == null && entry.event.equals(event) && nowMs - entry.updatedAtMs <= SAME_MS) {
        before = entry;
      }
    }
    if (before == null) {
      latestFirst.addFirst(new Entry(nextId++, event, 1, client, nowMs, nowMs));
      shrink();
    } else {
      latestFirst.remove(before);
      latestFirst.addFirst(
          new Entry(before.id, event, before.count + 1, client, before.createdAtMs, nowMs));
    }
  }

  private void shrink() {
    while (latestFirst.size() > maxEntries) {
      latestFirst.removeLast();
    }
  }

  /** How many there were for a reason, forgotten ones included. */
  public synchronized long total(String reason) {
    return totals.getOrDefault(reason, 0L);
  }

  /** The latest ones, no more than so many. */
  public synchronized List<Entry> latest(long maximum) {
    return latestFirst.stream().limit(maximum).toList();
  }

  public synchronized int size() {
    return latestFirst.size();
  }

  public synchronized void clear() {
    latestFirst.clear();
  }
}
