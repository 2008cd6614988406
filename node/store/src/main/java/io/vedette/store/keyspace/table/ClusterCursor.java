package io.vedette.store.keyspace.table;

import io.vedette.protocol.topology.Topology;

/**
 * Encodes the cursor of a SCAN over all shards. The low bits hold the shard's index. The higher
 * bits hold the shard's own cursor in compact form, which keeps the number small enough for any
 * client language. Any proxy or script can continue the scan. A shard's cursor is valid on every
 * copy with the same {@code HashSeed}.
 *
 * <p>Once slots have migrated, the cursor also records a migration counter. If the counter changes
 * during a scan, a key may have moved to a shard that was already scanned, so the scan restarts.
 */
public final class ClusterCursor {
  private static final int SHARD_BITS = Integer.numberOfTrailingZeros(Topology.MAX_SHARDS);

  /** The largest cursor of a shard that fits. */
  public static final long MAX_IN_SHARD = (1L << 63 - SHARD_BITS) - 1;

  private ClusterCursor() {}

  /**
   * Returns the migration counter stored in cursors; 0 if no slot has ever moved. Handovers tend to
   * come in batches of equal size, so the counter wraps at a prime to make a repeated value rare.
   */
  public static int migrationCounter(Topology topology) {
    int others = KeyCursor.COUNTER_LIMIT - 1;
    return topology.hasMoved() ? 1 + topology.handovers() % others : 0;
  }

  /** Whether slots have moved since the cursor was issued. */
  public static boolean isOutdated(long cursor, int counter) {
    return cursor != 0 && Math.max(0, KeyCursor.migrationCounter(cursor >>> SHARD_BITS)) != counter;
  }

  public static long of(int shard, long inShard, int counter) {
    long compact =
        counter == 0 ? KeyCursor.compact(inShard) : KeyCursor.withCounter(inShard, counter);
    return compact << SHARD_BITS | shard;
  }

  public static int shard(long cursor) {
    return (int) cursor & (1 << SHARD_BITS) - 1;
  }

  /** The shard's own cursor, in the form that shards of any version understand. */
  public static long inShard(long cursor) {
    return KeyCursor.wide(cursor >>> SHARD_BITS);
  }

  /** Returns the client's next cursor, given the shard's next one (0 when it is done). */
  public static long next(int shard, long nextInShard, int shards, int counter) {
    if (nextInShard == 0) {
      return shard + 1 < shards ? of(shard + 1, 0, counter) : 0;
    }
    return of(shard, nextInShard, counter);
  }
}
