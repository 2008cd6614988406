package io.vedette.node.proxy.gather;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.ReplyCollector;
import io.vedette.node.proxy.upstream.queue.Requester;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespArrayBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Merges the replies of several shards into one reply. If any shard returns an error, the client
 * gets the first error. All replies are awaited even then, so that no request of the command
 * remains in flight.
 */
abstract class Gather implements ReplyCollector {
  private static final Logger LOG = LoggerFactory.getLogger("Proxy");

  private static final byte[] FAILED =
      "-ERR the command was executed, but the proxy could not merge its replies; see its log\r\n"
          .getBytes(StandardCharsets.US_ASCII);

  private static final byte[] TOO_LARGE =
      "-ERR the command was executed, but its merged reply exceeds the proxy's free memory\r\n"
          .getBytes(StandardCharsets.US_ASCII);

  private final ProxyCore core;
  private final PendingCommand place;
  private int missing;
  private long partBytes;
  private byte[] error;

  /** Restarts the command if slots move while it runs; null if that is not needed. */
  private Runnable again;

  private int handovers;

  /** The number of parts of a write that its client expects to be atomic; otherwise 0. */
  private int atomicParts;

  private int executedParts;

  /**
   * @param place the command's position in its client's reply order
   * @param parts the number of replies to expect
   */
  Gather(ProxyCore core, PendingCommand place, int parts) {
    this.core = core;
    this.place = place;
    this.missing = parts;
  }

  /**
   * Sets the action that runs instead of replying if slots have moved, or if a shard is still
   * counting the keys of migrating slots. A command on the whole keyspace could otherwise miss a
   * key or see it twice.
   */
  final void setRestartAction(Runnable task) {
    again = task;
    handovers = core.shards().handovers();
  }

  /** Makes an error state that other shards have executed their parts. */
  final void reportPartialWrite() {
    atomicParts = missing;
  }

  final Requester client() {
    return place.client();
  }

  final ProxyCore core() {
    return core;
  }

  /** Creates a subrequest of the command, to be added to an upstream connection. */
  final PendingCommand part(int index, PendingCommand.Kind kind, int db) {
    PendingCommand part = core.pool().take(place.client(), kind);
    part.replyTo(this, index);
    part.timing().start(core.nowNs());
    part.request().setDb(db);
    return part;
  }

  @Override
  public final void onPart(int index, byte[] bytes, int from, int to) {
    partBytes += to - from;
    executedParts += bytes[from] == '-' ? 0 : 1;
    try {
      if (bytes[from] == '-' && !isMerged(bytes, from)) {
        if (error == null) {
          error = Arrays.copyOfRange(bytes, from, to);
        }
      } else if (hasHeapToMerge()) {
        merge(index, bytes, from, to);
      } else if (error == null) {
        error = TOO_LARGE;
      }
    } catch (RuntimeException | OutOfMemoryError e) {
      error = logFailure(e);
    }
    if (--missing > 0) {
      return;
    }
    boolean isCounting =
        error != null && ShardError.of(error, 0, error.length) == ShardError.COUNTING;
    if (again != null && (isCounting || handovers != core.shards().handovers())) {
      again.run();
      return;
    }
    if (error != null) {
      place.answer(atomicParts > 0 && executedParts > 0 ? describePartialWrite() : error);
      return;
    }
    if (tryRequestMore()) {
      return;
    }
    ReplyBuffer out = core.scratch();
    out.protocol(place.client().protocol());
    try {
      out.reserve((int) partBytes);
      finish(out);
    } catch (RuntimeException | OutOfMemoryError e) {
      out.clear();
      out.raw(logFailure(e));
    }
    place.answer(out.bytes(), 0, out.size());
    out.clear();
  }

  /** Returns the error for the client. */
  private static byte[] logFailure(Throwable cause) {
    LOG.warn("Cannot merge the replies of the shards", cause);
    return cause instanceof OutOfMemoryError ? TOO_LARGE : FAILED;
  }

  private byte[] describePartialWrite() {
    return RespArrayBuilder.bytes(
        RespArrayBuilder.text(error).stripTrailing()
            + " The command was too large for a transaction, and was executed on "
            + (executedParts + " of its " + atomicParts + " shards.\r\n"));
  }

  /** The merged reply is a second copy. Half of it fits into the heap that is kept for input. */
  private boolean hasHeapToMerge() {
    return partBytes <= ReplyBuffer.MAX_ARRAY_BYTES && core.ledger().hasHeapFor(partBytes * 3 / 2);
  }

  /** Called when all replies have arrived. Returns whether it has sent a {@link #furtherPart}. */
  boolean tryRequestMore() {
    return false;
  }

  final PendingCommand furtherPart(PendingCommand.Kind kind, int db) {
    missing++;
    return part(0, kind, db);
  }

  /** Whether this error is merged like a normal reply instead of failing the command. */
  boolean isMerged(byte[] bytes, int from) {
    return false;
  }

  /** Merges one shard's successful reply. */
  abstract void merge(int index, byte[] bytes, int from, int to);

  /** Writes the merged reply. */
  abstract void finish(ReplyBuffer out);
}
