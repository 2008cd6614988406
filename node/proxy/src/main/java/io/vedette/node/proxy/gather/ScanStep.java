package io.vedette.node.proxy.gather;

import static io.vedette.node.proxy.upstream.codec.ReplyBytes.afterLine;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.keyspace.table.ClusterCursor;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Handles the reply to one SCAN call, and replaces the shard's cursor with the client's. */
final class ScanStep extends Gather {
  /** The result of {@link #parse} for an invalid cursor. */
  private static final long INVALID = -1;

  private static final byte[] NOTHING = "*0\r\n".getBytes(StandardCharsets.US_ASCII);

  private final int shard;
  private final int shards;
  private final int counter;
  private long next = INVALID;
  private byte[] elements;

  ScanStep(ProxyCore core, PendingCommand place, int shard, int shards, int counter) {
    super(core, place, 1);
    this.counter = counter;
    this.shard = shard;
    this.shards = shards;
  }

  /** Whether slots moved while the request was in flight. */
  private boolean isRoutingStale() {
    return ClusterCursor.migrationCounter(core().routing().topology()) != counter;
  }

  @Override
  boolean isMerged(byte[] bytes, int from) {
    // Ignore the error if slots have moved or the shard was removed. A removed shard had no slots
    // left to scan.
    return isRoutingStale() || shard >= core().routing().shards();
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
    if (nextInShard >= 0 && nextInShard <= ClusterCursor.MAX_IN_SHARD) {
      next = ClusterCursor.next(shard, nextInShard, shards, counter);
      elements = Arrays.copyOfRange(bytes, rest, to);
    }
  }

  @Override
  void finish(ReplyBuffer out) {
    if (next == INVALID) {
      out.error("ERR the shard's cursor is too large for the proxy");
      return;
    }
    if (next == 0 && isRoutingStale()) {
      next = ClusterCursor.of(0, 0, ClusterCursor.migrationCounter(core().routing().topology()));
    }
    out.array(2);
    out.bulkLong(next);
    out.raw(elements);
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
}
