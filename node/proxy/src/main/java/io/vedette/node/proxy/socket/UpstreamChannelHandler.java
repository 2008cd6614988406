package io.vedette.node.proxy.socket;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.link.ShardConnection;
import io.vedette.node.proxy.upstream.link.ShardTarget;
import io.vedette.node.proxy.upstream.link.SocketOwner;
import io.vedette.node.proxy.upstream.link.UpstreamSocket;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.ReplyScanner;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.transport.Dialer;
import io.vedette.transport.OutboundHandler;
import io.vedette.transport.PagesBuf;
import io.vedette.transport.ReceiveBuffers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Netty handler of a socket to a shard copy. It performs the handshake, then splits the input
 * into replies and passes them to its {@link SocketOwner}.
 */
final class UpstreamChannelHandler extends ChannelInboundHandlerAdapter
    implements UpstreamSocket, OutboundHandler {
  private static final Logger LOG = LoggerFactory.getLogger(UpstreamChannelHandler.class);
  private static final int INITIAL_BYTES = 16 * 1024;
  private static final int KEEP_BYTES = 1024 * 1024;
  private static final int INITIAL_OUT_BYTES = 4096;

  private static final byte[] TOO_LARGE =
      "-ERR the command was executed, but its reply exceeds the proxy's free memory\r\n"
          .getBytes(StandardCharsets.US_ASCII);

  private final ProxyLoop loop;
  private final SocketOwner upstream;
  private final boolean isRaw;
  private ShardTarget target;
  private final ReplyScanner scanner = new ReplyScanner();
  private Runnable closeConnection;
  private Channel channel;
  private ByteBuf out;
  private byte[] in = new byte[INITIAL_BYTES];

  /** A large reply that is still being received, or null. */
  private PagedBytes arriving;

  private int start;
  private int limit;
  private int handshakeReplies;

  /** How many of the last handshake replies belong to the owner's setup commands. */
  private int greetings;

  /** Whether the handshake is being repeated on an open socket. */
  private boolean isRepeatingHandshake;

  private boolean refused;
  private boolean ready;
  private boolean closed;

  /** Whether the current reply is dropped, because it does not fit into memory. */
  private boolean isSkipping;

  UpstreamChannelHandler(ProxyLoop loop, SocketOwner upstream) {
    this.loop = loop;
    this.upstream = upstream;
    this.isRaw = upstream.wantsRawInput();
    this.target = upstream.target();
  }

  void dial() {
    int timeoutMs = (int) ShardConnection.CONNECT_TIMEOUT_MS;
    closeConnection = loop.dial(new Dialer.Call(target.endpoint(), timeoutMs, ""), this);
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    channel = context.channel();
    if (closed) {
      channel.close();
      return;
    }
    ReplyBuffer lines = loop.core().request();
    handshakeReplies = loop.handshake().write(lines, target, upstream, loop.core().topology());
    greet(lines);
  }

  @Override
  public void repeatHandshake() {
    ready = false;
    isRepeatingHandshake = true;
    refused = false;
    target = upstream.target();
    ReplyBuffer lines = loop.core().request();
    handshakeReplies = loop.handshake().writeAgain(lines, target);
    greet(lines);
  }

  private void greet(ReplyBuffer lines) {
    greetings = upstream.writeSetup(lines);
    handshakeReplies += greetings;
    send(lines);
  }

  private void send(ReplyBuffer lines) {
    write(lines.bytes(), 0, lines.size());
    flush();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    loop.updateClock();
    try {
      if (closed) {
        return;
      }
      if (arriving != null) {
        receiveLong(bytes);
      }
      int n = bytes.readableBytes();
      ensureCapacity(n);
      bytes.readBytes(in, limit, n);
      limit += n;
      takeReplies();
    } catch (ProtocolException e) {
      LOG.warn(
          "Protocol error from {} at {}: {}", target.shard(), target.endpoint(), e.getMessage());
      closed = true;
      channel.close();
    } finally {
      bytes.release();
    }
  }

  /** Returns the large bulk reply that is still being received, or null. */
  @Override
  public PagedBytes incomplete() {
    return arriving;
  }

  private void receiveLong(ByteBuf bytes) throws ProtocolException {
    PagedBytes reply = arriving;
    ReceiveBuffers.fill(bytes, reply);
    upstream.onProgress();
    if (reply.isComplete()) {
      arriving = null;
      int more = reply.surplus();
      ensureCapacity(more);
      reply.copyTo(reply.length(), in, limit, more);
      limit += more;
      if (!upstream.onReply(reply)) {
        throw new ProtocolException("received a reply with no pending request");
      }
      reply.release();
    }
  }

  /** If the incomplete reply is a large bulk string, receives the rest directly into pages. */
  private void beginLargeBulk() {
    long length = ready ? ReplyScanner.bulkReplyBytes(in, start, limit) : 0;
    if (length >= PagedBytes.MIN_BYTES && length <= Integer.MAX_VALUE) {
      arriving = PagedBytes.expecting((int) length);
      arriving.fill(in, start, limit - start);
      scanner.reset();
      start = 0;
      limit = 0;
    }
  }

  private void takeReplies() throws ProtocolException {
    if (ready) {
      upstream.onProgress();
    }
    while (start < limit && !closed) {
      int end = ready && isRaw ? limit : scanner.scan(in, start, limit);
      if (end < 0) {
        onIncompleteReply();
        return;
      }
      int from = start;
      start = end;
      boolean wasSkipped = isSkipping;
      isSkipping = false;
      if (!ready && in[from] != '>') {
        onHandshakeReply(from, end);
      } else if (!(wasSkipped
          ? upstream.onReply(TOO_LARGE, 0, TOO_LARGE.length)
          : upstream.onReply(in, from, end))) {
        throw new ProtocolException("received a reply with no pending request");
      }
    }
    start = 0;
    limit = 0;
    if (in.length > KEEP_BYTES) {
      setInput(new byte[INITIAL_BYTES]);
    }
  }

  /** Counts a large array, because the replies of several shards can arrive at once. */
  private void setInput(byte[] array) {
    if (array != in) {
      loop.core().ledger().add(MemoryKind.INTERNAL, countedBytes(array) - countedBytes(in));
      in = array;
    }
  }

  private static int countedBytes(byte[] array) {
    return array.length > KEEP_BYTES ? array.length : 0;
  }

  private void onIncompleteReply() throws ProtocolException {
    if (!isSkipping) {
      beginLargeBulk();
    }
    // The next read may make the array double.
    if (!isSkipping
        && in.length - (limit - start) < KEEP_BYTES
        && !loop.core().ledger().hasHeapFor(2L * in.length)) {
      if (in[start] == '>') {
        throw new ProtocolException("a push message exceeds the proxy's free memory");
      }
      isSkipping = true;
    }
    if (isSkipping) {
      start += scanner.skip(limit - start);
    }
  }

  private void onHandshakeReply(int from, int end) {
    boolean isUsable =
        handshakeReplies > greetings ? in[from] != '-' : upstream.onSetupReply(in, from, end);
    if (!isUsable && isRepeatingHandshake && ShardError.of(in, from, end).isUnavailable()) {
      refused = true;
    } else if (!isUsable) {
      String error = new String(in, from + 1, end - from - 3, StandardCharsets.UTF_8);
      LOG.info(
          "{} at {} rejected this proxy's connection: {}",
          target.shard(),
          target.endpoint(),
          error);
      loop.handshake().onRejected(target.shard(), error);
      upstream.onRejected(in, from, end);
      channel.close();
      return;
    }
    if (--handshakeReplies > 0) {
      return;
    }
    ready = true;
    loop.handshake().onAccepted(target.shard());
    if (refused) {
      upstream.onStillRefused(this);
    } else {
      upstream.onReady(this);
    }
  }

  private void ensureCapacity(int more) {
    if (in.length - limit >= more) {
      return;
    }
    int held = limit - start;
    byte[] target = in;
    if (in.length - held < more) {
      long doubled = Math.min(Integer.MAX_VALUE - 8L, 2L * in.length);
      target = new byte[(int) Math.max(Math.addExact(held, more), doubled)];
    }
    System.arraycopy(in, start, target, 0, held);
    setInput(target);
    start = 0;
    limit = held;
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    closed = true;
    setInput(new byte[0]);
    loop.updateClock();
    if (ready) {
      upstream.onSocketLost(this);
    } else {
      upstream.onConnectFailed(this);
    }
  }

  @Override
  public void onConnectFailed(String reason) {
    loop.updateClock();
    upstream.onConnectFailed(this);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    channel = context.channel();
    fail(cause);
  }

  /**
   * The channel can still read and write while it closes. After a lost request or reply, that would
   * give a client another one's reply.
   */
  private void fail(Throwable cause) {
    closed = true;
    if (!(cause instanceof IOException)) {
      LOG.warn(
          "Closing the upstream connection to {} at {} after an error",
          target.shard(),
          target.endpoint(),
          cause);
    }
    channel.close();
  }

  @Override
  public void write(byte[] bytes, int from, int to) {
    if (closed) {
      return;
    }
    try {
      if (out == null) {
        out = channel.alloc().directBuffer(Math.max(INITIAL_OUT_BYTES, to - from));
      }
      out.writeBytes(bytes, from, to - from);
    } catch (RuntimeException | Error e) {
      // The caller must count the batch as sent, or it would write the first part again.
      fail(e);
    }
  }

  @Override
  public void write(PagedBytes pages) {
    writeOut();
    if (!closed) {
      PagesBuf.write(channel, pages, 0, pages.length());
    }
  }

  private void writeOut() {
    if (out != null) {
      channel.write(out, channel.voidPromise());
      out = null;
    }
  }

  @Override
  public void flush() {
    writeOut();
    channel.flush();
  }

  @Override
  public void close() {
    closed = true;
    closeConnection.run();
  }

  @Override
  public void setReading(boolean on) {
    channel.config().setAutoRead(on);
  }
}
