package io.vedette.transport;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ReflectiveChannelFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollChannelOption;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioChannelOption;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.channel.uring.IoUring;
import io.netty.channel.uring.IoUringChannelOption;
import io.netty.channel.uring.IoUringServerDomainSocketChannel;
import io.netty.channel.uring.IoUringServerSocketChannel;
import io.netty.channel.uring.IoUringSocketChannel;
import io.vedette.runtime.process.MemberContext;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import jdk.net.ExtendedSocketOptions;
import org.slf4j.LoggerFactory;

/**
 * The kernel interfaces for socket I/O (io_uring, epoll and NIO), in order of preference. A channel
 * works only on an event loop of the same transport, so its creator must use the transport that
 * {@link #startEventLoops} returns.
 */
public enum Transport {
  IO_URING(() ->
      new Channels(
          IoUringServerSocketChannel.class,
          IoUringServerDomainSocketChannel.class,
          IoUringSocketChannel.class)),
  EPOLL(() ->
      new Channels(
          EpollServerSocketChannel.class,
          EpollServerDomainSocketChannel.class,
          EpollSocketChannel.class)),
  NIO(() ->
      new Channels(
          NioServerSocketChannel.class,
          NioServerDomainSocketChannel.class,
          NioSocketChannel.class));

  private record Channels(
      Class<? extends ServerChannel> server,
      Class<? extends ServerChannel> unixServer,
      Class<? extends Channel> client) {}

  /** Event loops and the transport that their channels must use. */
  public record Loops(Transport transport, IoEventLoopGroup group) {}

  /**
   * System property that forces a transport by name: {@code io_uring}, {@code epoll}, {@code nio}.
   */
  public static final String PROPERTY = "vedette.transport";

  /** Linux rejects a longer time. */
  private static final int MAX_KEEP_ALIVE_SECONDS = 32_767;

  private static final int KEEP_ALIVE_PROBES = 3;

  /** Controls Netty's JFR events, whose initialization would delay the first buffer allocation. */
  private static final String RECORDED = "io.netty.jfr.enabled";

  /**
   * Controls multishot polling in io_uring. It is edge-triggered, so a reset during a read would go
   * unnoticed and the connection would stay open.
   */
  private static final String MULTISHOT_POLL_PROPERTY = "io.netty.iouring.pollAddMultishotEnabled";

  /**
   * Controls multishot accept in io_uring. It opens a descriptor for the whole backlog before any
   * connection can be rejected, and Netty resubmits it after a failure even if the listener is
   * paused.
   */
  private static final String MULTISHOT_ACCEPT_PROPERTY = "io.netty.iouring.acceptMultiShotEnabled";

  private static volatile boolean hasIoUringFailed;

  static {
    for (String choice : List.of(RECORDED, MULTISHOT_POLL_PROPERTY, MULTISHOT_ACCEPT_PROPERTY)) {
      if (System.getProperty(choice) == null) {
        System.setProperty(choice, "false");
      }
    }
  }

  /**
   * The channel types, resolved lazily because some transports may be missing from the class path.
   */
  private final Supplier<Channels> channels;

  Transport(Supplier<Channels> channels) {
    this.channels = channels;
  }

  /**
   * The first transport that this machine has, or the one that {@value #PROPERTY} names.
   *
   * @throws IllegalStateException when the named one is unknown or not available here
   */
  public static Transport best() {
    String forced = System.getProperty(PROPERTY);
    if (forced != null) {
      return named(forced);
    }
    if (MemberContext.current().isEmbedded()
        && !Transport.class.getModule().isNativeAccessEnabled()) {
      // The JVM would warn the application about Netty's native libraries.
      return NIO;
    }
    for (Transport transport : values()) {
      if (transport.isAvailable()) {
        return transport;
      }
    }
    throw new IllegalStateException("no transport is available");
  }

  /**
   * The transport of that name.
   *
   * @throws IllegalStateException when it is unknown or not available on this machine
   */
  public static Transport named(String name) {
    for (Transport transport : values()) {
      if (transport.label().equals(name.toLowerCase(Locale.ROOT))) {
        if (!transport.isAvailable()) {
          throw new IllegalStateException("transport " + name + " is not available on this system");
        }
        return transport;
      }
    }
    throw new IllegalStateException("unknown transport: " + name);
  }

  /** Returns the transport's name in INFO and in the configuration. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  public boolean isAvailable() {
    try {
      return switch (this) {
        case IO_URING -> !hasIoUringFailed && IoUring.isAvailable();
        case EPOLL -> Epoll.isAvailable();
        case NIO -> true;
      };
    } catch (NoClassDefFoundError _) {
      // An embedding application need not have Netty's native transports.
      return false;
    }
  }

  /**
   * Starts event loops on this transport, or on the next best if the kernel refuses their io_uring
   * rings. No probe can predict that, because the rings of all processes of a user count against
   * {@code RLIMIT_MEMLOCK}. A transport that {@value #PROPERTY} names is not replaced.
   */
  public Loops startEventLoops(int count, String name, CpuList processors) {
    try {
      return new Loops(this, newEventLoops(count, name, processors));
    } catch (IllegalStateException e) {
      if (this != IO_URING || System.getProperty(PROPERTY) != null) {
        throw e;
      }
      hasIoUringFailed = true;
      Transport next = best();
      LoggerFactory.getLogger("Server")
          .warn(
              "Using {} because io_uring cannot be set up: {}",
              next.label(),
              Objects.requireNonNullElse(e.getCause(), e).getMessage());
      return next.startEventLoops(count, name, processors);
    }
  }

  /** Event loops, one thread each, named {@code <name>-1} and up. */
  public IoEventLoopGroup newEventLoops(int count, String name) {
    return newEventLoops(count, name, CpuList.ANY);
  }

  /** Creates event loops that are pinned to these CPUs. */
  public IoEventLoopGroup newEventLoops(int count, String name, CpuList processors) {
    IoHandlerFactory handlers =
        switch (this) {
          case IO_URING -> ReceiveRing.handlers();
          case EPOLL -> EpollIoHandler.newFactory();
          case NIO -> NioIoHandler.newFactory();
        };
    return new EventLoopThreads(count, name, processors, handlers);
  }

  /**
   * Enables TCP keepalive. Probes start after this idle time, and the connection closes if they go
   * unanswered for the same time again. 0 disables keepalive.
   */
  public void keepAlive(Channel channel, int wantedSeconds) {
    int seconds = Math.min(wantedSeconds, MAX_KEEP_ALIVE_SECONDS);
    ChannelConfig config = channel.config();
    config.setOption(ChannelOption.SO_KEEPALIVE, seconds > 0);
    if (seconds <= 0) {
      return;
    }
    int interval = Math.max(1, seconds / KEEP_ALIVE_PROBES);
    switch (this) {
      case IO_URING -> {
        config.setOption(IoUringChannelOption.TCP_KEEPIDLE, seconds);
        config.setOption(IoUringChannelOption.TCP_KEEPINTVL, interval);
        config.setOption(IoUringChannelOption.TCP_KEEPCNT, KEEP_ALIVE_PROBES);
      }
      case EPOLL -> {
        config.setOption(EpollChannelOption.TCP_KEEPIDLE, seconds);
        config.setOption(EpollChannelOption.TCP_KEEPINTVL, interval);
        config.setOption(EpollChannelOption.TCP_KEEPCNT, KEEP_ALIVE_PROBES);
      }
      case NIO -> {
        config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPIDLE), seconds);
        config.setOption(NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPINTERVAL), interval);
        config.setOption(
            NioChannelOption.of(ExtendedSocketOptions.TCP_KEEPCOUNT), KEEP_ALIVE_PROBES);
      }
    }
  }

  /**
   * Closes an outgoing connection when its network path fails, because reconnecting is faster than
   * TCP's retransmission backoff. A peer that is only busy keeps its connection.
   */
  public void detectDeadPeer(Channel connected) {
    if (this != NIO) {
      DeadPeerDetector.monitor(connected);
    }
  }

  /** Returns a bootstrap for a TCP listener. Netty sets {@code TCP_NODELAY} on its connections. */
  public ServerBootstrap listener(EventLoopGroup loops) {
    ServerBootstrap listener =
        new ServerBootstrap()
            .group(loops)
            .channelFactory(FaultPoints.network().accepting(withBackoff(channels.get().server())))
            .option(ChannelOption.SO_REUSEADDR, true);
    if (this == IO_URING) {
      ReceiveRing.options().forEach(listener::childOption);
    }
    return listener;
  }

  /** Returns a bootstrap for a Unix domain socket listener. */
  public ServerBootstrap unixListener(EventLoopGroup loops) {
    return new ServerBootstrap()
        .group(loops)
        .channelFactory(withBackoff(channels.get().unixServer()));
  }

  private static ChannelFactory<ServerChannel> withBackoff(Class<? extends ServerChannel> type) {
    ChannelFactory<ServerChannel> factory = new ReflectiveChannelFactory<>(type);
    return () -> {
      ServerChannel listener = factory.newChannel();
      listener.pipeline().addLast(new AcceptBackoff());
      return listener;
    };
  }

  /** Returns a Unix domain socket address of the type that this transport needs. */
  public SocketAddress unixAddress(Path path) {
    return this == NIO
        ? UnixDomainSocketAddress.of(path)
        : new DomainSocketAddress(path.toString());
  }

  /**
   * Wraps a socket that another process has {@linkplain SocketHandoffChannel handed off}.
   *
   * @throws IOException if this transport cannot adopt it
   */
  public Channel adopt(int descriptor) throws IOException {
    return switch (this) {
      case IO_URING -> adoptByIoUring(descriptor);
      case EPOLL -> new EpollSocketChannel(descriptor);
      case NIO ->
          throw new IOException("the NIO transport cannot adopt sockets from another process");
    };
  }

  /**
   * Wraps a socket for io_uring by reflection, because Netty's constructor for accepted sockets is
   * not public.
   */
  private static Channel adoptByIoUring(int descriptor) throws IOException {
    try {
      Constructor<?>[] constructors = findIoUringConstructors();
      Object socket = constructors[0].newInstance(descriptor);
      Channel adopted = (Channel) constructors[1].newInstance(null, socket);
      ReceiveRing.use(adopted.config());
      return adopted;
    } catch (ReflectiveOperationException | RuntimeException e) {
      throw new IOException(
          "the io_uring transport cannot adopt a socket from another process: " + e, e);
    }
  }

  /** Returns the constructors of an io_uring socket and of its channel. Needs no io_uring. */
  static Constructor<?>[] findIoUringConstructors() throws ReflectiveOperationException {
    ClassLoader loader = IoUringSocketChannel.class.getClassLoader();
    Class<?> socket = Class.forName("io.netty.channel.uring.LinuxSocket", false, loader);
    Constructor<?>[] constructors = {
      socket.getDeclaredConstructor(int.class),
      IoUringSocketChannel.class.getDeclaredConstructor(Channel.class, socket)
    };
    Constructor.setAccessible(constructors, true);
    return constructors;
  }

  /** Returns a bootstrap for outgoing connections with {@code TCP_NODELAY}. */
  public Bootstrap connector(EventLoopGroup loops) {
    Bootstrap connector =
        new Bootstrap()
            .group(loops)
            .channelFactory(
                FaultPoints.network()
                    .connecting(new ReflectiveChannelFactory<>(channels.get().client())))
            .resolver(HostResolver.ofProcess())
            .option(ChannelOption.TCP_NODELAY, true)
            .option(ChannelOption.SO_KEEPALIVE, true);
    if (this == IO_URING) {
      ReceiveRing.options().forEach(connector::option);
    }
    return connector;
  }
}
