package io.vedette.sentinel.socket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.ssl.SslCloseCompletionEvent;
import io.netty.util.NetUtil;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.transport.Transport;
import io.vedette.transport.tls.Tls;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A connection that reconnects automatically until it is closed, and reports when the peer refuses
 * connections. Thread-safe; listeners run on the event loop.
 */
public final class ReconnectingConnection {
  /** Receives the connection's state changes. */
  public interface Listener {
    /**
     * @param localHost the local address
     */
    void onConnected(String localHost);

    /** Precedes {@link #closed} after a reset, an error or a TLS {@code close_notify}. */
    default void onClosing() {}

    void closed();

    void refused();
  }

  /** Receives the input of one connection. The bytes are valid only during the call. */
  @FunctionalInterface
  public interface Reader {
    void read(ByteBuffer bytes) throws ProtocolException;
  }

  private static final int CONNECT_TIMEOUT_MS = 1_000;
  private static final int RETRY_MS = 100;
  private static final int MIN_RETRY_MS = 5;

  private static final int MAX_RETRY_MS = 1_000;

  /** An eager retry waits for this fraction of the time since the connection was lost. */
  private static final int EAGER_RETRY_DIVISOR = 16;

  /** How Netty's native transports, which run only on Linux, report {@code ECONNREFUSED}. */
  private static final String NATIVE_ECONNREFUSED = "error(-111)";

  private final EventLoop loop;
  private final Transport transport;
  private final Endpoint endpoint;
  private final byte[] greeting;
  private final Supplier<Reader> readers;
  private final Listener listener;
  private Channel channel;
  private long openedNanos;
  private long closedNanos;
  private int openings;
  private boolean isEager;
  private boolean backsOff;
  private boolean wasShortLived;
  private boolean isEnded;

  /**
   * @param greeting the handshake to send on each new connection
   * @param readers creates a reader per connection; if the reader throws, the connection is closed
   */
  public ReconnectingConnection(
      EventLoop loop,
      Transport transport,
      Endpoint endpoint,
      byte[] greeting,
      Supplier<Reader> readers,
      Listener listener) {
    this.loop = loop;
    this.transport = transport;
    this.endpoint = endpoint;
    this.greeting = greeting;
    this.readers = readers;
    this.listener = listener;
  }

  /** Like {@link #open}, but retries faster after a lost connection, to see a restart early. */
  public void openEagerly() {
    isEager = true;
    open();
  }

  /** Like {@link #open}, but retries less often the longer a lost connection stays down. */
  public void openWithBackoff() {
    backsOff = true;
    open();
  }

  public void open() {
    loop.execute(this::connect);
  }

  /**
   * Sends bytes, unless the intended connection has closed.
   *
   * @param opening the number of that connection, starting at 1
   */
  public void send(int opening, byte[] bytes) {
    loop.execute(() -> {
      if (channel != null && openings == opening) {
        channel.writeAndFlush(Unpooled.wrappedBuffer(bytes));
      }
    });
  }

  public void reconnect() {
    loop.execute(this::closeConnection);
  }

  /** Closes the connection permanently. The listener receives no further events. */
  public void close() {
    loop.execute(() -> {
      isEnded = true;
      closeConnection();
    });
  }

  private void closeConnection() {
    if (channel != null) {
      channel.close();
    }
  }

  private void connect() {
    if (isEnded) {
      return;
    }
    long startedNanos = System.nanoTime();
    transport
        .connector(loop)
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_TIMEOUT_MS)
        .handler(
            new ChannelInitializer<>() {
              @Override
              protected void initChannel(Channel connecting) {
                Tls.ofMember().dial(connecting, () -> {});
                connecting.pipeline().addLast(new Reading(readers.get()));
              }
            })
        .connect(endpoint.host(), endpoint.port())
        .addListener(attempt -> connected((ChannelFuture) attempt, startedNanos));
  }

  private void connected(ChannelFuture attempt, long startedNanos) {
    if (isEnded) {
      attempt.channel().close();
    } else if (!attempt.isSuccess()) {
      retryLater();
      if (isRefusal(transport, attempt.cause(), System.nanoTime() - startedNanos)) {
        listener.refused();
      }
    } else if (isConnectedToItself(attempt.channel())) {
      // TCP self-connect: the port has no listener, and the kernel chose it as the local port.
      attempt.channel().close();
      listener.refused();
      retryLater();
    } else {
      onConnected(attempt.channel());
    }
  }

  private void onConnected(Channel connected) {
    channel = connected;
    openings++;
    openedNanos = System.nanoTime();
    InetSocketAddress local = (InetSocketAddress) connected.localAddress();
    connected.writeAndFlush(Unpooled.wrappedBuffer(greeting));
    listener.onConnected(NetUtil.toAddressString(local.getAddress()));
    connected.closeFuture().addListener(closed -> closed());
  }

  private void closed() {
    channel = null;
    if (isEnded) {
      return;
    }
    closedNanos = System.nanoTime();
    listener.closed();
    // Back off if connections keep closing at once, as at a client limit. The first time, retry
    // immediately: a dying process may close its listener just after its connections.
    boolean isShortLived =
        System.nanoTime() - openedNanos < TimeUnit.MILLISECONDS.toNanos(RETRY_MS);
    boolean isFlapping = isShortLived && wasShortLived;
    wasShortLived = isShortLived;
    if (isFlapping) {
      loop.schedule(this::connect, RETRY_MS, TimeUnit.MILLISECONDS);
    } else {
      connect();
    }
  }

  private void retryLater() {
    long delayMs = RETRY_MS;
    long lostMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - closedNanos);
    if (isEager && openings > 0) {
      delayMs = Math.clamp(lostMs / EAGER_RETRY_DIVISOR, MIN_RETRY_MS, RETRY_MS);
    } else if (backsOff && openings > 0) {
      delayMs = Math.clamp(2 * lostMs, RETRY_MS, MAX_RETRY_MS);
    }
    loop.schedule(this::connect, delayMs, TimeUnit.MILLISECONDS);
  }

  private static boolean isConnectedToItself(Channel connected) {
    return connected.localAddress() != null
        && connected.localAddress().equals(connected.remoteAddress());
  }

  /**
   * Returns whether a connection attempt failed with {@code ECONNREFUSED}. Error texts are
   * localized, so they are not compared.
   *
   * <p>The native transports throw a {@link ConnectException} for almost every error, and put its
   * number in the message. NIO throws one for a refusal and for the kernel's timeout, which takes
   * at least a second.
   */
  public static boolean isRefusal(Transport transport, Throwable cause, long tookNanos) {
    if (transport != Transport.NIO) {
      return cause instanceof ConnectException
          && String.valueOf(cause.getMessage()).contains(NATIVE_ECONNREFUSED);
    }
    return cause instanceof ConnectException
        && !(cause instanceof ConnectTimeoutException)
        && tookNanos < TimeUnit.MILLISECONDS.toNanos(CONNECT_TIMEOUT_MS);
  }

  private final class Reading extends SimpleChannelInboundHandler<ByteBuf> {
    private final Reader reader;

    Reading(Reader reader) {
      super(ByteBuf.class);
      this.reader = reader;
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, ByteBuf in)
        throws ProtocolException {
      reader.read(in.nioBuffer());
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
      // After this event, the TLS handler does not report a reset.
      if (event == SslCloseCompletionEvent.SUCCESS) {
        listener.onClosing();
      }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      listener.onClosing();
      context.close();
    }
  }
}
