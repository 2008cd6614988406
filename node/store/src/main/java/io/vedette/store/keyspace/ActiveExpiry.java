package io.vedette.store.keyspace;

import io.vedette.store.keyspace.table.EntryTable;
import io.vedette.store.keyspace.table.Segment;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Deletes expired keys and hash fields that no command accesses.
 *
 * <p>Each segment keeps a lower bound of its earliest expiry, so a pass visits only segments in
 * which something may have expired. A visit makes the bound exact again. A pass stops when its time
 * budget is used up. The next one starts with the next database, so that a large database cannot
 * starve the others, and resumes each database where it stopped.
 */
public final class ActiveExpiry {
  /** The number of segments between two checks of the time budget. */
  private static final int SEGMENTS_PER_CHECK = 32;

  /**
   * Active expiry is behind if more than one in this many of the visited keys with a TTL had
   * expired.
   */
  private static final int KEYS_PER_STALE_KEY = 32;

  private final Keyspace keyspace;
  private final long[] cursors;
  private final BitSet behind = new BitSet();
  private int database;

  /** The number of keys with a TTL in the segments that this run has visited. */
  private long visitedKeys;

  /** The keys and fields that this run has deleted. */
  private long deleted;

  public ActiveExpiry(Keyspace keyspace) {
    this.keyspace = keyspace;
    this.cursors = new long[keyspace.databases()];
  }

  /** Whether so much has expired that another run should follow without waiting for a tick. */
  public boolean isBehind() {
    return !behind.isEmpty();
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
      behind.clear();
      return 0;
    }
    long before = keyspace.stats().expiredKeys();
    long deadline = nanoTime.getAsLong() + budgetNs;
    visitedKeys = 0;
    boolean timedOut = false;
    for (int i = 0; i < keyspace.databases() && !timedOut; i++) {
      Database current = keyspace.existing(database);
      long visitedKeysBefore = visitedKeys;
      deleted = 0;
      if (current != null && current.table().hasExpiring()) {
        boolean startedMidway = cursors[database] != 0;
        timedOut = !visit(current, nanoTime, deadline);
        if (!timedOut && startedMidway) {
          timedOut = !visit(current, nanoTime, deadline);
        }
      }
      behind.set(
          database, timedOut && deleted * KEYS_PER_STALE_KEY > visitedKeys - visitedKeysBefore);
      database = (database + 1) % keyspace.databases();
    }
    long expired = keyspace.stats().expiredKeys() - before;
    keyspace.stats().recordExpiryCycle(visitedKeys, expired, timedOut);
    return expired;
  }

  /** Returns false when time ran out before the end of the table. */
  private boolean visit(Database current, LongSupplier nanoTime, long deadline) {
    EntryTable table = current.table();
    int untilCheck = SEGMENTS_PER_CHECK;
    long prefix = cursors[database];
    for (; ; ) {
      Segment segment = table.segmentOf(prefix);
      visitedKeys += segment.expiring;
      boolean due = segment.earliestExpiryMs <= keyspace.nowMs();
      if (due) {
        while (expireDue(current, segment)) {
          if (nanoTime.getAsLong() - deadline >= 0) {
            return false;
          }
          segment = table.segmentOf(prefix);
        }
        // Look the segment up again, because deletions may have merged it with its sibling.
        segment = table.segmentOf(prefix);
      }
      Segment next = table.after(segment);
      if (next == null || !table.hasExpiring()) {
        cursors[database] = 0;
        return true;
      }
      prefix = next.prefix;
      cursors[database] = prefix;
      untilCheck -= due ? SEGMENTS_PER_CHECK : 1;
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
    byte[][] due = new byte[segment.expiring][];
    int dueCount = 0;
    List<byte[]> partlyDue = segment.partlyExpiring == 0 ? List.of() : new ArrayList<>();
    long earliest = Long.MAX_VALUE;
    for (int slot = 0; slot < Segment.SLOTS; slot++) {
      if (segment.isUsed(slot)) {
        long expiresAtMs = segment.expiresAtMs(slot);
        if (expiresAtMs >= 0
            && expiresAtMs <= keyspace.nowMs()
            && !keyspace.isPinned(segment.headInBuffer(slot))) {
          due[dueCount++] = segment.copyKey(slot);
          continue;
        }
        if (expiresAtMs >= 0) {
          earliest = Math.min(earliest, expiresAtMs);
        }
        long fieldMs =
            segment.partlyExpiring == 0 ? Database.NO_EXPIRY : segment.earliestFieldExpiryMs(slot);
        if (FieldExpiryPolicy.isDue(fieldMs, keyspace.nowMs())
            && !keyspace.isPinned(segment.headInBuffer(slot))) {
          partlyDue.add(segment.copyKey(slot));
        } else if (fieldMs >= 0) {
          earliest = Math.min(earliest, fieldMs);
        }
      }
    }
    segment.earliestExpiryMs = earliest;
    deleted += dueCount;
    for (int i = 0; i < dueCount; i++) {
      long hash = current.hash(due[i], 0, due[i].length);
      Segment home = current.table().segmentOf(hash);
      current.expiration.expire(home, home.find(hash, due[i], 0, due[i].length));
    }
    boolean more = false;
    for (byte[] key : partlyDue) {
      more |= expireFields(current, key);
    }
    return more;
  }

  /** Deletes some of a value's expired fields; returns whether more remain. */
  private boolean expireFields(Database current, byte[] key) {
    long hash = current.hash(key, 0, key.length);
    Segment home = current.table().segmentOf(hash);
    int slot = home.find(hash, key, 0, key.length);
    deleted += FieldExpiryPolicy.removeSome(keyspace, current, home, slot);
    // Look the key up again, because its deletion may have merged the segment with its sibling.
    home = current.table().segmentOf(hash);
    slot = home.find(hash, key, 0, key.length);
    if (slot < 0 || !home.hasExpiringFields(slot)) {
      return false;
    }
    long nextMs = home.earliestFieldExpiryMs(slot);
    home.noteExpiry(nextMs);
    return nextMs <= keyspace.nowMs();
  }
}
