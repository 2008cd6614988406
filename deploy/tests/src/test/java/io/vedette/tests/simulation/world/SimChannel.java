package io.vedette.tests.simulation.world;

import io.netty.buffer.AbstractByteBufAllocator;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.UnpooledHeapByteBuf;
import io.netty.channel.AbstractChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandler;
import io.netty.channel.ChannelMetadata;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.transport.OutboundHandler;
import io.vedette.transport.PagesBuf;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;

/**
 * A Netty channel over a {@link SimSocket}. It sends only while the bytes that the peer has not
 * read fit into the socket's buffer.
 */
public final class SimChannel extends AbstractChannel implements SimSocket.Handler {
  private static final ChannelMetadata METADATA = new ChannelMetadata(false);
  private static final int MAX_READ_BYTES = 64 * 1024;

  /** Allocates on the heap, because a killed process does not release its buffers. */
  private static final ByteBufAllocator ALLOCATOR =
      new AbstractByteBufAllocator() {
        @Override
        protected ByteBuf newHeapBuffer(int capacity, int maxCapacity) {
          return new UnpooledHeapByteBuf(this, capacity, maxCapacity);
        }

        @Override
        protected ByteBuf newDirectBuffer(int capacity, int maxCapacity) {
          return newHeapBuffer(capacity, maxCapacity);
        }

        @Override
        public boolean isDirectBufferPooled() {
          return false;
        }
      };

  private final ChannelConfig config =
      new DefaultChannelConfig(this) {
        @Override
        protected void autoReadCleared() {
          isReadRequested = false;
        }
      };
  private final SimEventLoop loop;
  private final ChannelHandler handler;
  private final ByteBuf unread = ALLOCATOR.heapBuffer();
  private SimSocket socket;
  private boolean isOpen = true;
  private boolean isConnected;
  private boolean isReadRequested;
  private boolean hasPeerClosed;

  private SimChannel(SimEventLoop loop, ChannelHandler handler) {
    super(null);
    this.loop = loop;
    this.handler = handler;
    config.setAllocator(ALLOCATOR).setWriteBufferWaterMark(loop.waterMark());
    Object observed =
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {ChannelInboundHandler.class},
            (_, method, arguments) -> callHandler(method, arguments));
    pipeline().addLast(new PageSplitter(), (ChannelHandler) observed);
    loop.register(this);
  }

  /** Creates the server's end. As on the real ports, each direction closes separately. */
  public static SimChannel accept(SimEventLoop loop, SimSocket socket, ChannelHandler handler) {
    SimChannel channel = new SimChannel(loop, handler);
    channel.config.setAutoClose(false);
    channel.socket = socket;
    channel.onOpen();
    return channel;
  }

  public static SimChannel connect(SimEventLoop loop, Endpoint address, OutboundHandler handler) {
    SimChannel channel = new SimChannel(loop, handler);
    channel.socket = loop.process().network().connect(loop.process(), address, channel);
    channel
        .closeFuture()
        .addListener(_ -> {
          if (!channel.isConnected) {
            loop.execute(() -> handler.onConnectFailed("cannot connect to " + address));
          }
        });
    return channel;
  }

  /** Passes an event on. Netty reports a handler's exception only to that handler. */
  private Object callHandler(Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("exceptionCaught") && !(arguments[1] instanceof IOException)) {
      loop.fail((Throwable) arguments[1]);
    }
    try {
      return method.invoke(handler, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }

  // ---- input

  @Override
  public void onOpen() {
    isConnected = true;
    pipeline().fireChannelActive();
  }

  @Override
  public boolean buffersInput() {
    return true;
  }

  @Override
  public void onBytes(byte[] bytes) {
    unread.discardSomeReadBytes().writeBytes(bytes);
    readIfRequested();
  }

  @Override
  protected void doBeginRead() {
    if (!isReadRequested && unread.isReadable()) {
      loop.execute(this::readIfRequested);
    }
    isReadRequested = true;
  }

  private void readIfRequested() {
    if (isOpen && isReadRequested && unread.isReadable()) {
      readOnce();
    }
  }

  private void readOnce() {
    int length = Math.min(unread.readableBytes(), Math.min(loop.socketBytes(), MAX_READ_BYTES));
    isReadRequested = false;
    socket.markRead(length);
    pipeline().fireChannelRead(unread.readBytes(length)).fireChannelReadComplete();
  }

  /** As with epoll, the remaining input arrives even if reading is paused. */
  @Override
  public void onEnd(SimSocket.End end) {
    hasPeerClosed = true;
    while (isOpen && unread.isReadable()) {
      readOnce();
    }
    if (isOpen && end == SimSocket.End.CLOSED && !config.isAutoClose()) {
      pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
      resumeWrites();
    } else {
      close();
    }
  }

  // ---- output

  @Override
  protected void doWrite(ChannelOutboundBuffer unsent) throws IOException {
    if (hasPeerClosed) {
      throw new IOException("Broken pipe");
    }
    while (unsent.current() instanceof ByteBuf bytes) {
      int length = Math.min(bytes.readableBytes(), loop.socketBytes() - socket.unreadBytes());
      if (length == 0 && bytes.isReadable()) {
        socket.awaitRead(this::resumeWrites);
        return;
      }
      socket.send(ByteBufUtil.getBytes(bytes, bytes.readerIndex(), length));
      unsent.removeBytes(length);
    }
  }

  private void resumeWrites() {
    ((SocketUnsafe) unsafe()).resumeWrites();
  }

  @Override
  protected void doShutdownOutput() {
    // Only a failed write ends the output, so the peer has already closed.
  }

  @Override
  protected void doClose() {
    isOpen = false;
    socket.close();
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
    return isOpen && isConnected;
  }

  @Override
  public ChannelMetadata metadata() {
    return METADATA;
  }

  @Override
  protected boolean isCompatible(EventLoop other) {
    return other == loop;
  }

  @Override
  protected SocketAddress localAddress0() {
    return addressOf(socket.owner());
  }

  @Override
  protected SocketAddress remoteAddress0() {
    return addressOf(socket.remote());
  }

  /** Returns an address of the range for documentation, which serves only as a name. */
  private SocketAddress addressOf(SimProcess process) {
    return new InetSocketAddress(
        InetAddress.ofLiteral("192.0.2." + (process.host().hashCode() & 0xff)),
        socket.number() & 0xffff);
  }

  @Override
  protected void doBind(SocketAddress address) {
    throw new UnsupportedOperationException();
  }

  @Override
  protected void doDisconnect() {
    doClose();
  }

  @Override
  protected AbstractUnsafe newUnsafe() {
    return new SocketUnsafe();
  }

  private final class SocketUnsafe extends AbstractUnsafe {
    @Override
    public void connect(SocketAddress to, SocketAddress from, ChannelPromise promise) {
      throw new UnsupportedOperationException();
    }

    void resumeWrites() {
      flush0();
    }
  }

  /**
   * Writes a large value page by page. Its own division into buffers depends on what the JVM has
   * allocated before, so it would differ between two runs of a seed.
   */
  private static final class PageSplitter extends ChannelOutboundHandlerAdapter {
    private static final int PAGE_BYTES = 4096;

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      if (message instanceof PagesBuf pages) {
        while (pages.isReadable()) {
          int length = PAGE_BYTES - pages.nioBuffer().alignmentOffset(0, PAGE_BYTES);
          context.write(pages.readSlice(Math.min(length, pages.readableBytes())).retain(), promise);
        }
        pages.release();
      } else {
        context.write(message, promise);
      }
    }
  }
}
