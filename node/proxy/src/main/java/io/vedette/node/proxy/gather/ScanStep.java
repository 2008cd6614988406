package io.vedette.node.proxy.gather;

import static io.vedette.node.proxy.upstream.codec.ReplyBytes.afterLine;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.ScanOptions;
import io.vedette.store.keyspace.table.ClusterCursor;
import java.io.ByteArrayOutputStream;
import java.util.List;

/**
 * Runs one SCAN call, and replaces the shard's cursor with the client's. It continues on the next
 * shard until {@code COUNT} is used up, so that a small database needs one call, as on one server.
 * The client's later commands must wait meanwhile.
 */
final class ScanStep extends Gather {
  /** The result of {@link #parse} for an invalid cursor. */
  private static final long INVALID = -1;

  /** Each shard takes a round trip, and can visit {@code COUNT} keys that do not match. */
  private static final int MAX_SHARDS = 16;

  /** A reply of this size takes no keys of further shards, whatever its {@code COUNT}. */
  private static final int MAX_CONTINUED_BYTES = 1 << 20;

  private final ProxySession session;
  private final int db;
  private final List<byte[]> arguments;
  private final int firstShard;
  private final int shards;
  private final int counter;
  private final ByteArrayOutputStream elements = new ByteArrayOutputStream();
  private int shard;
  private int keys;
  private long next = INVALID;
  private boolean isShardComplete;

  /**
   * @param arguments the client's command
   */
  ScanStep(
      ProxyCore core,
      ProxySession session,
      PendingCommand place,
      List<byte[]> arguments,
      int shard,
      int counter) {
    super(core, place, 0);
    this.session = session;
    this.db = session.db();
    this.arguments = arguments;
    this.counter = counter;
    this.firstShard = shard;
    this.shard = shard;
    this.shards = core.routing().shards();
  }

  void request(long cursorInShard) {
    RespArrayBuilder command =
        new RespArrayBuilder().add(arguments.getFirst()).add(Long.toUnsignedString(cursorInShard));
    arguments.stream().skip(2).forEach(command::add);
    if (keys > 0) {
      command.add("COUNT").add(count() - keys);
    }
    byte[] request = command.toBytes();
    furtherPart(PendingCommand.Kind.READ, db)
        .submit(session.transaction.upstreamFor(core().shard(shard)), request, 0, request.length);
  }

  /** The first shard has accepted the options, so they are pairs. */
  private long count() {
    long count = ScanOptions.DEFAULT_COUNT;
    for (int i = 2; i + 1 < arguments.size(); i += 2) {
      if (RespArrayBuilder.text(arguments.get(i)).equalsIgnoreCase("COUNT")) {
        count = Long.parseLong(RespArrayBuilder.text(arguments.get(i + 1)));
      }
    }
    return count;
  }

  @Override
  boolean tryRequestMore() {
    int following = shard + 1;
    if (!isShardComplete
        || isRoutingStale()
        || following
            >= Math.min(Math.min(shards, core().routing().shards()), firstShard + MAX_SHARDS)
        || keys >= count()
        || elements.size() >= MAX_CONTINUED_BYTES
        || core().shard(following).isSharedWaitingForMaster()) {
      return false;
    }
    shard = following;
    request(0);
    return true;
  }

  /** Whether slots moved while the request was in flight. */
  private boolean isRoutingStale() {
    return ClusterCursor.migrationCounter(core().routing().topology()) != counter;
  }

  @Override
  boolean isMerged(byte[] bytes, int from) {
    return shard > firstShard || isShardGone();
  }

  /** Its error is ignored, because a removed shard had no slots left to scan. */
  private boolean isShardGone() {
    return isRoutingStale() || shard >= core().routing().shards();
  }

  @Override
  void merge(int index, byte[] bytes, int from, int to) {
    isShardComplete = false;
    if (bytes[from] == '-') {
      // After an earlier shard's keys, the cursor names this shard, so the next call gets the
      // error.
      next = isShardGone() ? 0 : next;
      return;
    }
    int lengthLine = afterLine(bytes, from);
    int number = afterLine(bytes, lengthLine);
    int rest = afterLine(bytes, number);
    long nextInShard = parse(bytes, number, rest - number - 2);
    next = INVALID;
    if (nextInShard >= 0 && nextInShard <= ClusterCursor.MAX_IN_SHARD) {
      next = ClusterCursor.next(shard, nextInShard, shards, counter);
      isShardComplete = nextInShard == 0;
      keys += (int) ReplyBytes.numberOf(bytes, rest);
      int first = afterLine(bytes, rest);
      elements.write(bytes, first, to - first);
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
    out.array(keys);
    out.raw(elements.toByteArray());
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
