package io.vedette.node.engine.socket;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.unix.Socket;
import io.netty.channel.unix.UnixChannel;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.transport.BindAddress;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.UnresolvedAddressException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The listening TCP sockets of a port, which can be rebound at runtime. Confined to their event
 * loop, where Netty binds synchronously.
 */
final class ListeningSockets {
  private final ServerBootstrap bootstrap;
  private final Map<Endpoint, Channel> open = new LinkedHashMap<>();

  ListeningSockets(ServerBootstrap bootstrap) {
    this.bootstrap = bootstrap;
  }

  /**
   * Listens on exactly these addresses.
   *
   * @param port 0 to listen on none
   * @throws IOException with a message for the operator if an address cannot be bound; the previous
   *     addresses are then restored
   */
  void listen(List<BindAddress> addresses, int port) throws IOException {
    List<Endpoint> before = List.copyOf(open.keySet());
    List<BindAddress> wanted = port == 0 ? List.of() : addresses;
    Set<Endpoint> after = new HashSet<>();
    for (BindAddress address : wanted) {
      after.add(new Endpoint(address.host(), port));
    }
    try {
      if (before.stream().anyMatch(address -> address.port() == port)) {
        // Close the old addresses first, because they may overlap with the new ones.
        closeAllExcept(after);
      }
      BindAddress.openAll(wanted, host -> open(new Endpoint(host, port)));
      closeAllExcept(after);
    } catch (IOException e) {
      closeAllExcept(Set.copyOf(before));
      for (Endpoint address : before) {
        open(address);
      }
      throw e;
    }
  }

  private void open(Endpoint address) throws IOException {
    if (!open.containsKey(address)) {
      open.put(address, bind(address));
    }
  }

  private void closeAllExcept(Set<Endpoint> kept) {
    open.entrySet().removeIf(entry -> !kept.contains(entry.getKey()) && close(entry.getValue()));
  }

  private static boolean close(Channel channel) {
    if (channel instanceof UnixChannel unix) {
      try {
        // With io_uring, the address stays in use until the kernel cancels the last accept.
        new Socket(unix.fd().intValue()).shutdown();
      } catch (IOException _) {
        // The socket has already stopped listening.
      }
    }
    channel.close();
    return true;
  }

  private Channel bind(Endpoint address) throws IOException {
    return bind(bootstrap, new InetSocketAddress(address.host(), address.port()), address);
  }

  /**
   * Listens on an address.
   *
   * @param name the address as shown to the operator
   */
  static Channel bind(ServerBootstrap bootstrap, SocketAddress address, Object name)
      throws IOException {
    Channel channel = bootstrap.register().channel();
    ChannelFuture bound = channel.bind(address);
    if (bound.isSuccess()) {
      return channel;
    }
    channel.close();
    Throwable cause = bound.cause();
    String reason =
        cause instanceof UnresolvedAddressException || cause instanceof UnknownHostException
            ? "Name or service not known"
            : String.valueOf(cause == null ? "timed out" : cause.getMessage());
    throw new IOException("could not listen on " + name + ": " + reason, cause);
  }

  /** Stops listening; open connections stay open. */
  void close() {
    closeAllExcept(Set.of());
  }
}
