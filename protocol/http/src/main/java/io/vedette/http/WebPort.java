package io.vedette.http;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.transport.BindAddress;
import io.vedette.transport.SharedPort;
import io.vedette.transport.Transport;
import io.vedette.transport.tls.Tls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The HTTP server of a process. It listens and serves its clients on a dedicated thread. */
public final class WebPort implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger("Http");

  private final EventLoopGroup thread = Transport.NIO.newEventLoops(1, "http");
  private final List<Channel> listening = new ArrayList<>();

  private WebPort() {}

  /**
   * Opens the port if {@code http-port} is set.
   *
   * @param bind the local addresses to listen on
   * @param entry the TLS setup for connections, if the process has a certificate
   * @throws IOException if the port cannot be bound; the message is for the operator
   */
  public static Optional<WebPort> open(
      ConfigSet config, List<String> bind, Tls.Entry entry, WebUsers users, WebRoutes routes)
      throws IOException {
    return open(config, bind, entry, users, routes, false);
  }

  /**
   * Opens the port if {@code http-port} is set.
   *
   * @param reusePort whether to bind alongside another process that {@linkplain #share shares} the
   *     port
   */
  public static Optional<WebPort> open(
      ConfigSet config,
      List<String> bind,
      Tls.Entry entry,
      WebUsers users,
      WebRoutes routes,
      boolean reusePort)
      throws IOException {
    int number = config.get(WebDirectives.PORT);
    if (number == 0) {
      return Optional.empty();
    }
    WebAuthenticator guard = new WebAuthenticator(config.get(WebDirectives.OPEN), users);
    WebPort port = open(bind, number, entry, guard, routes, reusePort);
    LOG.info("Listening for HTTP on port {}", number);
    return Optional.of(port);
  }

  /**
   * Opens a port without TLS, for a tool that has no configuration file.
   *
   * @param isOpen whether other machines need no login, as with {@code http-open yes}
   */
  public static WebPort openPlain(
      List<String> bind, int number, boolean isOpen, WebUsers users, WebRoutes routes)
      throws IOException {
    return open(bind, number, Tls.Entry.PLAIN, new WebAuthenticator(isOpen, users), routes, false);
  }

  static WebPort open(
      List<String> bind,
      int number,
      Tls.Entry entry,
      WebAuthenticator guard,
      WebRoutes routes,
      boolean reusePort)
      throws IOException {
    WebPort port = new WebPort();
    WebClients clients = new WebClients(routes, guard);
    ServerBootstrap listener =
        Transport.NIO
            .listener(port.thread)
            .childHandler(
                new ChannelInitializer<>() {
                  @Override
                  protected void initChannel(Channel client) {
                    Tls.ofMember().accept(client, entry, () -> {});
                    clients.accept(client);
                  }
                });
    if (reusePort) {
      SharedPort.share(Transport.NIO, listener);
    }
    try {
      BindAddress.openAll(BindAddress.parse(bind), host -> port.listen(listener, host, number));
      return port;
    } catch (IOException e) {
      port.close();
      throw e;
    }
  }

  private void listen(ServerBootstrap listener, String host, int number) throws IOException {
    ChannelFuture bound = listener.bind(host, number).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException(
          "cannot listen on "
              + host
              + " port "
              + number
              + " (http-port): "
              + bound.cause().getMessage(),
          bound.cause());
    }
    listening.add(bound.channel());
  }

  /** Lets another process of the same OS user bind this port. */
  public void share() {
    listening.forEach(SharedPort::allow);
  }

  /** Returns the bound port number. */
  public int number() {
    return ((InetSocketAddress) listening.getFirst().localAddress()).getPort();
  }

  /** Closes the port and its connections. */
  @Override
  public void close() {
    listening.forEach(channel -> channel.close().awaitUninterruptibly());
    thread.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
