package io.vedette.transport.mux;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Accepts multiplexed connections for one event loop and routes each new stream to the port that it
 * addresses. Confined to that loop.
 */
public final class MuxPorts {
  /** An event loop with fewer copies does not multiplex, because few writes would be batched. */
  public static final int MIN_COPIES = 4;

  /** A random id for this loop, distinct even from earlier processes; 0 until first needed. */
  private long loop;

  private final Map<Integer, Consumer<Channel>> open = new HashMap<>();
  private volatile boolean acceptsMuxes;

  /** Sets whether new multiplexed connections are accepted. May be called from any thread. */
  public void setAcceptsMuxes(boolean wanted) {
    acceptsMuxes = wanted;
  }

  public boolean acceptsMuxes() {
    return acceptsMuxes;
  }

  /**
   * Starts accepting streams for a port.
   *
   * @param accept installs the handlers of each new stream
   */
  public void open(int port, Consumer<Channel> accept) {
    open.put(port, accept);
  }

  /** Stops accepting streams for a port. Existing streams stay open. */
  public void close(int port) {
    open.remove(port);
  }

  /**
   * Upgrades a connection to a multiplexed connection at the peer's request.
   *
   * @param former the connection's current handler, which may still send the reply
   * @return the reply; empty if the connection is not upgraded
   */
  public Optional<String> upgradeToMux(Channel socket, ChannelHandler former) {
    if (!acceptsMuxes
        || socket instanceof MuxStream
        || !socket.isActive()
        || !(socket.localAddress() instanceof InetSocketAddress here)
        || !open.containsKey(here.getPort())) {
      return Optional.empty();
    }
    while (loop == 0) {
      loop = new SecureRandom().nextLong();
    }
    socket.pipeline().replace(former, null, new Accepted(socket, here));
    return Optional.of(new MuxOffer(loop, here.getPort()).text());
  }

  private final class Accepted extends MuxConnection {
    private final InetSocketAddress here;

    Accepted(Channel socket, InetSocketAddress here) {
      super(socket);
      this.here = here;
    }

    @Override
    void onOpen(int id, int muxPort) {
      Consumer<Channel> accept = open.get(muxPort);
      if (accept == null) {
        send(MuxFrame.END, id, 0);
        return;
      }
      MuxStream muxStream =
          new MuxStream(
              this, id, new InetSocketAddress(here.getAddress(), muxPort), socket.remoteAddress());
      accept.accept(muxStream);
      add(muxStream);
    }

    @Override
    void onLastStreamClosed() {
      // A new stream may be in flight, so only the connecting side closes the socket.
    }
  }
}
