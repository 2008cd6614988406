package io.vedette.node.proxy.replica;

import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.UpstreamContext;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.link.ReconnectBackoff;
import io.vedette.node.proxy.upstream.link.ShardConnection;
import io.vedette.node.proxy.upstream.link.ShardTarget;
import io.vedette.node.proxy.upstream.link.UpstreamState;
import io.vedette.node.proxy.upstream.queue.ReplyCollector;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * One socket to one replica in one epoch, shared by an event loop's clients. The replica's data
 * only moves forward while the socket is open, so reads on it are monotonic. After any failure the
 * connection closes for good, and its reads fall back to the master.
 */
final class ReplicaUpstream extends ShardConnection<UpstreamContext, ShardState> {
  /** After this much silence with reads in flight, the replica is not chosen until it replies. */
  private static final long STALL_MS = 200;

  /** After this much silence, the reads in flight are repeated on a responsive master. */
  private static final long REPLY_TIMEOUT_MS = 1_000;

  /** The reply timeout while the master is unresponsive and could not serve the reads either. */
  private static final long MAX_SILENCE_MS = 10_000;

  /** How long a replica that was too far behind gets only reads that it can serve at once. */
  static final long LAG_PENALTY_MS = 500;

  private static final long RETRY_DELAY_MS = 1;

  private final ReplicaPool pool;

  private final ShardTarget target;
  private final int protocol;

  /** The receiver of each outstanding reply, in order. */
  private final ArrayDeque<ReplyCollector> expected = new ArrayDeque<>();

  private final ReplyCollector offsetReply = (_, bytes, from, _) -> onOffset(bytes, from);
  private final ReplyCollector selectReply = (_, bytes, from, _) -> closeUnless(bytes[from] == '+');
  private final List<ShardReads> awaitingRetry = new ArrayList<>();

  /** Whether the replica has accepted this connection for reads. */
  private boolean isAccepted;

  private boolean hasUnflushed;
  private int db;

  /** The latest offset that the replica has reported. */
  private long reachedOffset;

  /** The offset of the last VEDETTE AFTER, which the replica applies to all later reads. */
  private long requiredOffset;

  private long lastProgressMs;
  private long laggingUntilMs = Long.MIN_VALUE;

  /** Starts connecting. The backoff delay must have passed. */
  ReplicaUpstream(
      ReplicaPool pool,
      ShardState shard,
      ShardTarget target,
      int protocol,
      ReconnectBackoff backoff) {
    super(pool.context(), shard, backoff);
    this.pool = pool;
    this.target = target;
    this.protocol = protocol;
    handshakeIfDue();
    pool.context().scheduleTick();
  }

  @Override
  public ShardTarget target() {
    return target;
  }

  @Override
  public boolean wantsMaster() {
    return false;
  }

  @Override
  public int protocol() {
    return protocol;
  }

  boolean isClosed() {
    return state() == UpstreamState.DISCONNECTED;
  }

  /** Whether a read that requires this offset is likely to be served. */
  boolean isSuitableFor(long offset) {
    return isAccepted
        && (expected.isEmpty() || silentMs() <= STALL_MS)
        && (offset <= reachedOffset || core.nowMs() >= laggingUntilMs);
  }

  private long silentMs() {
    return core.nowMs() - lastProgressMs;
  }

  /** Records that a read has given up waiting for this offset. */
  void onWaitExpired(long offset) {
    if (offset > reachedOffset) {
      laggingUntilMs = core.nowMs() + LAG_PENALTY_MS;
    }
  }

  /** Sends a read that the replica must refuse unless it has reached the offset. */
  void send(ShardReads reader, byte[] request, int inDb, long offset) {
    if (expected.isEmpty()) {
      lastProgressMs = core.nowMs();
    }
    if (inDb != db) {
      db = inDb;
      write(CommandText.of("SELECT", Integer.toString(inDb)), selectReply);
    }
    // Set this read's own required offset, so that it does not wait for another client's.
    if (offset > reachedOffset || requiredOffset > reachedOffset) {
      requiredOffset = offset;
      write(
          CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.AFTER, Long.toString(offset)),
          offsetReply);
    }
    write(request, reader);
  }

  private void write(byte[] request, ReplyCollector receiver) {
    socket().write(request, 0, request.length);
    expected.addLast(receiver);
    if (!hasUnflushed) {
      hasUnflushed = true;
      pool.flushLater(this);
    }
  }

  void flush() {
    hasUnflushed = false;
    if (!isClosed()) {
      socket().flush();
    }
  }

  /** Calls {@link ShardReads#retry} shortly. The proxy waits, so the replica never blocks. */
  void retryLater(ShardReads reader) {
    if (awaitingRetry.isEmpty()) {
      pool.after(RETRY_DELAY_MS, () -> takeAwaitingRetry().forEach(ShardReads::retry));
    }
    awaitingRetry.add(reader);
  }

  private List<ShardReads> takeAwaitingRetry() {
    List<ShardReads> readers = new ArrayList<>(awaitingRetry);
    awaitingRetry.clear();
    return readers;
  }

  @Override
  protected void onConnected(boolean isNewSocket) {
    onProgress();
    String epoch = Long.toString(target.epoch());
    write(
        CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.READER, target.shard(), epoch),
        offsetReply);
  }

  @Override
  protected void requestFlush() {
    // Nothing to do: each write schedules its own flush, and ReplicaSet reconnects.
  }

  private void onOffset(byte[] bytes, int from) {
    closeUnless(bytes[from] == ':');
    if (!isClosed()) {
      reachedOffset = ReplyBytes.numberOf(bytes, from);
      isAccepted = true;
      backoff.succeeded();
    }
  }

  @Override
  public void onProgress() {
    lastProgressMs = core.nowMs();
  }

  @Override
  public boolean onReply(byte[] bytes, int from, int to) {
    ReplyCollector receiver = expected.pollFirst();
    if (receiver != null) {
      receiver.onPart(0, bytes, from, to);
    }
    return receiver != null || isClosed();
  }

  @Override
  public boolean onReply(PagedBytes reply) {
    if (expected.peekFirst() instanceof ShardReads reader && reader.canForward()) {
      expected.removeFirst();
      reader.forward(reply);
      return true;
    }
    return super.onReply(reply);
  }

  /** Applies the timeouts; returns whether it needs another tick. */
  boolean tick(boolean isMasterResponsive) {
    checkHandshakeTimeout();
    if (!expected.isEmpty()) {
      closeUnless(
          silentMs() <= (isMasterResponsive || !isAccepted ? REPLY_TIMEOUT_MS : MAX_SILENCE_MS));
    }
    return state() == UpstreamState.CONNECTING || !expected.isEmpty();
  }

  private void closeUnless(boolean isHealthy) {
    if (!isHealthy) {
      close();
    }
  }

  /** Closes the socket and sends all unanswered reads to the master. */
  void close() {
    if (!isClosed()) {
      backoff.failed(core.nowMs());
      closeSocket();
    }
  }

  @Override
  protected void onDisconnected(Disconnect cause) {
    isAccepted = false;
    List<ShardReads> readers = takeAwaitingRetry();
    for (ReplyCollector receiver : expected) {
      if (receiver instanceof ShardReads reader) {
        readers.add(reader);
      }
    }
    expected.clear();
    readers.forEach(ShardReads::fallBack);
  }
}
