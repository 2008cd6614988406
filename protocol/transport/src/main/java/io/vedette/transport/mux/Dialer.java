package io.vedette.transport.mux;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.transport.FileDescriptorBudget;
import io.vedette.transport.ReceiveBuffers;
import io.vedette.transport.Transport;
import io.vedette.transport.tls.Tls;
import java.net.ProtocolException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Opens outgoing connections from an event loop to servers and shard copies. Connections use TLS if
 * it is configured, and are closed when the network path fails. Confined to that loop.
 *
 * <p>Every connection starts as its own socket, so a port that is closed, filtered or owned by
 * another process is detected as usual. If the copy offers multiplexing, the connection becomes a
 * {@link MuxStream}. It uses the existing multiplexed connection to that copy's event loop, or else
 * turns its own socket into one.
 */
public final class Dialer {
  /**
   * The target and options of a connection.
   *
   * @param source the local address; empty for any
   * @param muxLogin present to request a multiplexed connection: the command that authenticates for
   *     it, or an empty array
   */
  public record Call(Endpoint to, int timeoutMs, String source, Optional<byte[]> muxLogin) {}

  private record Way(String source, long loop) {}

  private final Transport transport;
  private final EventLoop loop;
  private final Map<Way, Dialled> muxes = new HashMap<>();

  public Dialer(Transport transport, EventLoop loop) {
    this.transport = transport;
    this.loop = loop;
  }

  /** Starts connecting. The returned action cancels the attempt or closes the connection. */
  public Runnable dial(Call call, OutboundHandler caller) {
    Attempt attempt = new Attempt(call, caller);
    attempt.begin();
    return attempt::closeConnection;
  }

  private final class Attempt extends ChannelInitializer<Channel> {
    private final Call call;
    private final OutboundHandler caller;

    /** Initially the socket; the multiplexed stream once there is one. */
    private Channel channel;

    private boolean hasFailed;

    Attempt(Call call, OutboundHandler caller) {
      this.call = call;
      this.caller = caller;
    }

    void begin() {
      Bootstrap connector =
          transport
              .connector(loop)
              .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, call.timeoutMs)
              .handler(this);
      if (!call.source.isEmpty()) {
        connector.localAddress(call.source, 0);
      }
      ChannelFuture connecting = connector.connect(call.to.host(), call.to.port());
      channel = connecting.channel();
      connecting.addListener(
          done -> {
            if (done.isSuccess()) {
              transport.detectDeadPeer(connecting.channel());
            } else {
              loop.execute(() -> fail(String.valueOf(done.cause().getMessage())));
            }
          });
    }

    @Override
    protected void initChannel(Channel socket) {
      FileDescriptorBudget.ofProcess().addConnection(socket);
      Tls.ofMember().dial(socket, () -> ReceiveBuffers.install(socket, this::incomplete));
      socket
          .pipeline()
          .addLast(
              call.muxLogin.isPresent()
                  ? new MuxNegotiation(call.muxLogin.get(), this::answered, this::fail)
                  : caller);
    }

    /**
     * Returns the partly received large value. It is null for a multiplexed stream, whose socket
     * also reads data for other streams.
     */
    private PagedBytes incomplete() {
      return channel instanceof MuxStream ? null : caller.incomplete();
    }

    private void answered(Optional<MuxOffer> offer) {
      Channel socket = channel;
      if (offer.isEmpty()) {
        socket.pipeline().addLast(caller).fireChannelActive();
        return;
      }
      Way way = new Way(call.source, offer.get().loop());
      Dialled mux = muxes.get(way);
      boolean isFirst = mux == null || !mux.socket.isActive();
      if (isFirst) {
        mux = new Dialled(socket, way);
        muxes.put(way, mux);
        socket.pipeline().addLast(mux);
      }
      MuxStream muxStream =
          new MuxStream(mux, mux.nextId++, mux.socket.localAddress(), socket.remoteAddress());
      if (!isFirst) {
        socket.close();
      }
      channel = muxStream;
      muxStream.pipeline().addLast(caller);
      mux.send(MuxFrame.OPEN, muxStream.number(), offer.get().muxPort());
      mux.add(muxStream);
    }

    private void fail(String reason) {
      if (!hasFailed) {
        hasFailed = true;
        caller.onConnectFailed(reason);
      }
    }

    void closeConnection() {
      // A channel whose creation failed has no event loop and cannot be closed.
      if (channel.isRegistered()) {
        channel.close();
      }
    }
  }

  private final class Dialled extends MuxConnection {
    private final Way way;
    private int nextId;

    Dialled(Channel socket, Way way) {
      super(socket);
      this.way = way;
    }

    @Override
    void onOpen(int id, int muxPort) throws ProtocolException {
      throw new ProtocolException(
          "the accepting side of a multiplexed connection must not open streams");
    }

    @Override
    void onLastStreamClosed() {
      muxes.remove(way, this);
      close();
    }
  }
}
