package io.vedette.node.proxy.gather;

import static io.vedette.node.proxy.upstream.ReplyBytes.afterLine;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.upstream.PendingCommand;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.Topology;
import io.vedette.store.keyspace.KeyCursor;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Encodes the cursor of a SCAN over all shards. The low bits hold the shard's index. The higher
 * bits hold the shard's own cursor in compact form, which keeps the number small enough for any
 * client language. Any proxy of the database can continue the scan. As in Redis, a shard's cursor
 * depends on the hash seed of its process: after a failover, the scan still terminates but may miss
 * keys.
 *
 * <p>Once slots have migrated, the cursor also records a migration counter. If the counter changes
 * during a scan, a key may have moved to a shard that was already scanned, so the scan restarts.
 */
final class ScanCursor {
  /** The result of {@link #parse} for an invalid cursor. */
  private static final long INVALID = -1;

  private static final byte[] NOTHING = "*0\r\n".getBytes(StandardCharsets.US_ASCII);

  private static final int SHARD_BITS = Integer.numberOfTrailingZeros(Topology.MAX_SHARDS);
  private static final long MAX_IN_SHARD = (1L << 63 - SHARD_BITS) - 1;

  private ScanCursor() {}

  /**
   * Returns the migration counter stored in cursors; 0 if no slot has ever moved. The counter wraps
   * at a prime, so that the regular groups in which handovers happen rarely bring it back to the
   * same value.
   */
  static int migrationCounter(Topology topology) {
    int others = KeyCursor.COUNTER_LIMIT - 1;
    return topology.hasMoved() ? 1 + topology.handovers() % others : 0;
  }

  /** Whether slots have moved since the cursor was issued. */
  static boolean isOutdated(long cursor, int counter) {
    return cursor != 0 && Math.max(0, KeyCursor.migrationCounter(cursor >>> SHARD_BITS)) != counter;
  }

  private static long of(int shard, long inShard, int counter) {
    long compact =
        counter == 0 ? KeyCursor.compact(inShard) : KeyCursor.withCounter(inShard, counter);
    return compact << SHARD_BITS | shard;
  }

  /** Parses a shard's decimal cursor; returns {@link #INVALID} if it is malformed. */
  private static long parse(byte[] bytes, int offset, int length) {
    if (length == 0 || length > 19) {
      return INVALID;
    }
    long cursor = 0;
    for (int i = offset; i < offset + length; i++) {
      int digit = bytes[i] - '0';
      if (digit < 0 || digit > 9) {
        return INVALID;
      }
      cursor = cursor * 10 + digit;
    }
    return cursor < 0 ? INVALID : cursor;
  }

  static int shard(long cursor) {
    return (int) cursor & (1 << SHARD_BITS) - 1;
  }

  /** The shard's own cursor, in the form that shards of any version understand. */
  static long inShard(long cursor) {
    return KeyCursor.wide(cursor >>> SHARD_BITS);
  }

  /** Returns the client's next cursor, given the shard's next one (0 when it is done). */
  static long next(int shard, long nextInShard, int shards, int counter) {
    if (nextInShard == 0) {
      return shard + 1 < shards ? of(shard + 1, 0, counter) : 0;
    }
    return of(shard, nextInShard, counter);
  }

  /** Handles the reply to one SCAN call, and replaces the shard's cursor with the client's. */
  static final class Step extends Gather {
    private final int shard;
    private final int shards;
    private final int counter;
    private long next = INVALID;
    private byte[] elements;

    Step(ProxyCore core, PendingCommand place, int shard, int shards, int counter) {
      super(core, place, 1);
      this.counter = counter;
      this.shard = shard;
      this.shards = shards;
    }

    /** Whether slots moved while the request was in flight. */
    private boolean isOvertaken() {
      return migrationCounter(core().routing().topology()) != counter;
    }

    @Override
    boolean isMerged(byte[] bytes, int from) {
      // Ignore the error if slots have moved or the shard was removed. A removed shard had no slots
      // left to scan.
      return isOvertaken() || shard >= core().routing().shards();
    }

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      if (bytes[from] == '-') {
        next = 0;
        elements = NOTHING;
        return;
      }
      int lengthLine = afterLine(bytes, from);
      int number = afterLine(bytes, lengthLine);
      int rest = afterLine(bytes, number);
      long nextInShard = parse(bytes, number, rest - number - 2);
      if (nextInShard >= 0 && nextInShard <= MAX_IN_SHARD) {
        next = next(shard, nextInShard, shards, counter);
        elements = Arrays.copyOfRange(bytes, rest, to);
      }
    }

    @Override
    void finish(ReplyBuffer out) {
      if (next == INVALID) {
        out.error("ERR the shard's cursor is too large for the proxy");
        return;
      }
      if (next == 0 && isOvertaken()) {
        next = of(0, 0, migrationCounter(core().routing().topology()));
      }
      out.array(2);
      out.bulkLong(next);
      out.raw(elements);
    }
  }
}
