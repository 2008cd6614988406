package io.vedette.node.subsystem.transaction.peer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.transport.Dialer;
import io.vedette.transport.OutboundHandler;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Connects to other masters over sockets of the shard's event loop, as replication links do.
 *
 * @param source supplies the local address to connect from; empty for any
 */
public record PeerConnectorAdapter(Dialer dialer, Supplier<String> source)
    implements PeerConnector {
  private static final int CONNECT_TIMEOUT_MS = 1_000;

  @Override
  public Connection connect(Endpoint to, Listener listener) {
    Socket socket = new Socket(listener);
    socket.closeConnection =
        dialer.dial(new Dialer.Call(to, CONNECT_TIMEOUT_MS, source.get()), socket);
    return socket;
  }

  private static final class Socket extends ChannelInboundHandlerAdapter
      implements Connection, OutboundHandler {
    private final Listener listener;
    private final List<byte[]> early = new ArrayList<>();
    private Runnable closeConnection;
    private Channel channel;

    Socket(Listener listener) {
      this.listener = listener;
    }

    @Override
    public void send(byte[] bytes) {
      if (channel == null) {
        early.add(bytes);
      } else {
        ByteBuf buffer = channel.alloc().directBuffer(bytes.length).writeBytes(bytes);
        channel.writeAndFlush(buffer, channel.voidPromise());
      }
    }

    @Override
    public long unsentBytes() {
      return channel == null ? 0 : channel.bytesBeforeWritable();
    }

    @Override
    public void close() {
      closeConnection.run();
    }

    @Override
    public void channelActive(ChannelHandlerContext context) {
      channel = context.channel();
      early.forEach(this::send);
      early.clear();
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ByteBuf buffer = (ByteBuf) message;
      byte[] bytes = ByteBufUtil.getBytes(buffer);
      buffer.release();
      listener.onReceived(bytes);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      listener.onClosed();
    }

    @Override
    public void onConnectFailed(String reason) {
      listener.onClosed();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      context.close();
    }
  }
}
