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
  /** No loop with fewer copies takes trunks: next to nothing would leave together. */
  public static final int MIN_COPIES = 4;

  /** Tells this loop from all others, those of earlier processes too; 0 until somebody asks. */
  private long loop;

  private final Map<Integer, Consumer<Channel>> open = new HashMap<>();
  private volatile boolean acceptsMuxes;

  /** Says whether trunks are wanted from now on. From any thread. */
  public void setAcceptsMuxes(boolean wanted) {
    acceptsMuxes = wanted;
  }

  public boolean acceptsMuxes() {
    return acceptsMuxes;
  }

  /**
   * Branches may come to a port from now on.
   *
   * @param accept gives each its handlers
   */
  public void open(int port, Consumer<Channel> accept) {
    open.put(port, accept);
  }

  /** No more of them may; those that are there stay. */
  public void close(int port) {
    open.remove(port);
  }

  /**
   * Makes a trunk of a connection that asks for it.
   *
   * @param former its handler so far, which may still send the answer
   * @return the answer; empty if it stays what it is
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
    void onBare() {
      // Another one may be on its way: who has dialled closes.
    }
  }
}
