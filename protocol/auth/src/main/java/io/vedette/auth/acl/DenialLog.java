package io.vedette.auth.acl;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Stores recent ACL denials and failed logins for {@code ACL LOG}, newest first. An event that
 * repeats within a minute increments the count of its existing entry. Thread-safe: all event loops
 * of a port share one instance.
 */
public final class DenialLog {
  /** The reason for a client certificate that names no enabled user. */
  public static final String CERTIFICATE = "tls-cert";

  private static final int COMPARED = 10;
  private static final long SAME_MS = 60_000;

  /** The context in which a command was denied. */
  public enum Context {
    TOPLEVEL("toplevel"),
    MULTI("multi"),
    SCRIPT("lua");

    private final String text;

    Context(String text) {
      this.text = text;
    }

    /** Returns the name used in {@code ACL LOG}. */
    public String text() {
      return text;
    }
  }

  /**
   * A denial.
   *
   * @param reason database, command, key, channel, auth or tls-cert
   * @param object the denied command, key or channel
   */
  public record Event(String reason, Context context, String object, String user) {}

  /** A logged event with its repeat count. */
  public record Entry(
      long id, Event event, long count, String client, long createdAtMs, long updatedAtMs) {}

  private final ArrayDeque<Entry> latestFirst = new ArrayDeque<>();
  private final Map<String, Long> totals = new HashMap<>();
  private long maxEntries = Long.MAX_VALUE;
  private long nextId;

  /** Sets {@code acllog-max-len}. */
  public synchronized void maxEntries(long maxEntries) {
    this.maxEntries = maxEntries;
    shrink();
  }

  /**
   * Logs an event.
   *
   * @param client the client's line in CLIENT LIST
   */
  public synchronized void add(Event event, String client, long nowMs) {
    totals.merge(event.reason(), 1L, Long::sum);
    Entry before =
        latestFirst.stream()
            .limit(COMPARED)
            .filter(entry -> entry.event.equals(event) && nowMs - entry.updatedAtMs <= SAME_MS)
            .findFirst()
            .orElse(null);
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

  /** Returns the number of denials for a reason, including those no longer in the log. */
  public synchronized long total(String reason) {
    return totals.getOrDefault(reason, 0L);
  }

  /** Returns up to {@code maximum} entries, newest first. */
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
