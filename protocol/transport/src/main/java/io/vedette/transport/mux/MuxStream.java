package io.vedette.transport.mux;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import java.net.ProtocolException;
import java.net.SocketAddress;
import java.util.ArrayDeque;

/**
 * One logical connection within a {@link MuxConnection}, with credit-based flow control. It behaves
 * like a separate socket: a slow reader applies backpressure only to its own peer, and data sent
 * before a close is delivered before the close.
 */
final class MuxStream extends AbstractChannel {
  /** The flow control window: the limit on in-flight and unread bytes in each direction. */
  static final int WINDOW_BYTES = 1 << 20;

  /** Credit is returned to the peer after this many bytes have been read. */
  private static final int CREDIT_BYTES = WINDOW_BYTES / 8;

  private static final int HELD_PIECE_BYTES = 16 * 1024;
  private static final ChannelMetadata METADATA = new ChannelMetadata(false);

  private final ChannelConfig config = new DefaultChannelConfig(this);
  private final MuxConnection mux;
  private final int number;
  private final SocketAddress local;
  private final SocketAddress remote;

  /** Input that arrived while reading was paused. */
  private final ArrayDeque<ByteBuf> held = new ArrayDeque<>(0);

  private boolean readScheduled;
  private int maySendBytes = WINDOW_BYTES;
  private int receiveWindowBytes = WINDOW_BYTES;

  /** Bytes that were read but not yet credited to the peer. */
  private int readBytes;

  private boolean isEnded;
  private boolean isOpen = true;

  MuxStream(MuxConnection mux, int number, SocketAddress local, SocketAddress remote) {
    super(mux.socket);
    this.mux = mux;
    this.number = number;
    this.local = local;
    this.remote = remote;
  }

  int number() {
    return number;
  }

  // ---- input

  /** Charges an incoming DATA frame against the flow control window. */
  void expect(int bytes) throws ProtocolException {
    if (bytes > receiveWindowBytes || isEnded) {
      throw new ProtocolException(
          "the peer sent data beyond the flow control window or after the end of the stream");
    }
    receiveWindowBytes -= bytes;
  }

  /** Takes ownership of received bytes. */
  void receive(ByteBuf bytes) {
    if (isOpen && held.isEmpty() && config.isAutoRead()) {
      deliver(bytes);
      return;
    }
    // Copy the data, because the socket's few receive buffers are shared.
    while (isOpen && bytes.isReadable()) {
      if (held.isEmpty() || !held.peekLast().isWritable()) {
        held.add(Unpooled.wrappedBuffer(new byte[HELD_PIECE_BYTES]).clear());
      }
      ByteBuf last = held.peekLast();
      last.writeBytes(bytes, Math.min(last.writableBytes(), bytes.readableBytes()));
    }
    bytes.release();
  }

  private void deliver(ByteBuf bytes) {
    readBytes += bytes.readableBytes();
    if (readBytes >= CREDIT_BYTES) {
      mux.send(MuxFrame.CREDIT, number, readBytes);
      receiveWindowBytes += readBytes;
      readBytes = 0;
    }
    pipeline().fireChannelRead(bytes).fireChannelReadComplete();
  }

  /** Delivers held input in a later task, because handlers do not expect a reentrant read. */
  @Override
  protected void doBeginRead() {
    if (!held.isEmpty() && !readScheduled) {
      readScheduled = true;
      eventLoop().execute(this::deliverHeld);
    }
  }

  private void deliverHeld() {
    while (config.isAutoRead() && !held.isEmpty()) {
      deliver(held.poll());
    }
    readScheduled = false;
    closeIfOver();
  }

  /** Called when the peer has closed the stream or the multiplexed connection is lost. */
  void onEnd() {
    isEnded = true;
    resumeWrites();
    closeIfOver();
  }

  private void closeIfOver() {
    if (isEnded && held.isEmpty()) {
      unsafe().close(voidPromise());
    }
  }

  // ---- output

  void onCredit(int bytes) throws ProtocolException {
    if (bytes > WINDOW_BYTES - maySendBytes) {
      throw new ProtocolException("the peer acknowledged more bytes than were sent");
    }
    maySendBytes += bytes;
    resumeWrites();
  }

  /** Sends flushed data that backpressure has delayed. */
  void resumeWrites() {
    ((StreamUnsafe) unsafe()).resumeWrites();
  }

  @Override
  protected void doWrite(ChannelOutboundBuffer unsent) {
    while (unsent.current() instanceof ByteBuf bytes) {
      if (isEnded || !bytes.isReadable()) {
        unsent.remove();
      } else if (maySendBytes > 0 && mux.tryAcquireSendTurn(this)) {
        int n = mux.sendData(number, bytes, Math.min(maySendBytes, bytes.readableBytes()));
        maySendBytes -= n;
        unsent.removeBytes(n);
      } else {
        return;
      }
    }
  }

  @Override
  protected void doClose() {
    isOpen = false;
    held.clear();
    mux.remove(this);
  }

  // ---- other Channel methods

  @Override
  public ChannelConfig config() {
    return config;
  }

  @Override
  public boolean isOpen() {
    return isOpen;
  }

  @Override
  public boolean isActive() {
    return isOpen;
  }

  @Override
  public ChannelMetadata metadata() {
    return METADATA;
  }

  @Override
  protected boolean isCompatible(EventLoop loop) {
    return loop == parent().eventLoop();
  }

  @Override
  protected SocketAddress localAddress0() {
    return local;
  }

  @Override
  protected SocketAddress remoteAddress0() {
    return remote;
  }

  @Override
  protected void doBind(SocketAddress address) {
    throw new UnsupportedOperationException(
        "a multiplexed stream uses the address of its connection");
  }

  @Override
  protected void doDisconnect() {
    doClose();
  }

  @Override
  protected AbstractUnsafe newUnsafe() {
    return new StreamUnsafe();
  }

  private final class StreamUnsafe extends AbstractUnsafe {
    @Override
    public void connect(SocketAddress to, SocketAddress from, ChannelPromise promise) {
      promise.setFailure(
          new UnsupportedOperationException(
              "a multiplexed stream is already connected when it is created"));
    }

    void resumeWrites() {
      flush0();
    }
  }
}
