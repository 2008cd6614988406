package io.vedette.store.keyspace;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Deletes expired keys and hash fields that no command accesses.
 *
 * <p>Each segment keeps a lower bound of its earliest expiry, so a pass visits only segments in
 * which something may have expired. A visit makes the bound exact again. A pass stops when its time
 * budget is used up, and the next one resumes at the same position.
 */
public final class ActiveExpiry {
  /** The maximum number of fields of one value that are deleted at a time. */
  private static final int PARTS_PER_CHECK = 1000;

  /** Segments between two looks at the clock. */
  private static final int SEGMENTS_PER_CHECK = 32;

  private final Keyspace keyspace;
  private int database;
  private long prefix;

  /** Keys with a time to live in the segments that this run has visited. */
  private long looked;

  public ActiveExpiry(Keyspace keyspace) {
    this.keyspace = keyspace;
  }

  /**
   * Visits databases until each was visited once or the time is used up. Does nothing unless the
   * policy is {@link ExpiryPolicy#DELETE}.
   *
   * @param nanoTime a monotonic clock
   * @return number of keys deleted
   */
  public long run(LongSupplier nanoTime, long budgetNs) {
    if (keyspace.expiryPolicy() != ExpiryPolicy.DELETE || !keyspace.activeExpiryEnabled()) {
      return 0;
    }
    long before = keyspace.stats().expiredKeys();
    long deadline = nanoTime.getAsLong() + budgetNs;
    looked = 0;
    boolean timedOut = false;
    for (int i = 0; i < keyspace.databases(); i++) {
      Database current = keyspace.existing(database);
      if (current != null && current.table().hasExpiring() && !visit(current, nanoTime, deadline)) {
        timedOut = true;
        break;
      }
      prefix = 0;
      database = (database + 1) % keyspace.databases();
    }
    long expired = keyspace.stats().expiredKeys() - before;
    keyspace.stats().recordExpiryCycle(looked, expired, timedOut);
    return expired;
  }

  /** Returns false when time ran out before the end of the table. */
  private boolean visit(Database current, LongSupplier nanoTime, long deadline) {
    EntryTable table = current.table();
    int untilCheck = SEGMENTS_PER_CHECK;
    for (; ; ) {
      Segment segment = table.segmentOf(prefix);
      looked += segment.expiring;
      boolean due = segment.earliestExpiryMs <= keyspace.nowMs();
      if (due) {
        while (expireDue(current, segment)) {
          if (nanoTime.getAsLong() - deadline >= 0) {
            return false;
          }
          segment = table.segmentOf(prefix);
        }
        // Deleting may have merged the segment with its buddy.
        segment = table.segmentOf(prefix);
      }
      Segment next = table.after(segment);
      if (next == null || !table.hasExpiring()) {
        return true;
      }
      prefix = next.prefix;
      untilCheck -= due ? 8 : 1;
      if (untilCheck <= 0) {
        untilCheck = SEGMENTS_PER_CHECK;
        if (nanoTime.getAsLong() - deadline >= 0) {
          return false;
        }
      }
    }
  }

  /** Deletes what has expired; returns whether any value still has expired fields. */
  private boolean expireDue(Database current, Segment segment) {
    Object[] due = new Object[segment.expiring];
    int dueCount = 0;
    List<Object> partlyDue = segment.partlyExpiring == 0 ? List.of() : new ArrayList<>();
    long earliest = Long.MAX_VALUE;
    for (Object entry : segment.slots) {
      if (entry != null) {
        long expiresAtMs = Entry.expiresAtMs(entry);
        if (expiresAtMs >= 0 && expiresAtMs <= keyspace.nowMs() && !keyspace.isPinned(entry)) {
          due[dueCount++] = entry;
          continue;
        }
        if (expiresAtMs >= 0) {
          earliest = Math.min(earliest, expiresAtMs);
        }
        PartlyExpiring value = segment.partlyExpiring == 0 ? null : FieldExpiryPolicy.of(entry);
        if (value != null
            && value.earliestExpiryMs() <= keyspace.nowMs()
            && !keyspace.isPinned(entry)) {
          partlyDue.add(entry);
        } else if (value != null) {
          earliest = Math.min(earliest, value.earliestExpiryMs());
        }
      }
    }
    segment.earliestExpiryMs = earliest;
    for (int i = 0; i < dueCount; i++) {
      long hash = Entry.hash(current.table().seed, due[i]);
      Segment home = current.table().segmentOf(hash);
      current.expire(home, home.indexOf(hash, due[i]));
    }
    boolean more = false;
    for (Object entry : partlyDue) {
      more |= expireParts(current, entry);
    }
    return more;
  }

  /** Deletes some of a value's expired fields; returns whether more remain. */
  private boolean expireParts(Database current, Object entry) {
    long hash = Entry.hash(current.table().seed, entry);
    Segment home = current.table().segmentOf(hash);
    FieldExpiryPolicy.remove(keyspace, current, home, home.indexOf(hash, entry), PARTS_PER_CHECK);
    long nextMs = FieldExpiryPolicy.of(entry).earliestExpiryMs();
    current.table().segmentOf(hash).noteExpiry(nextMs);
    return nextMs <= keyspace.nowMs();
  }
}
