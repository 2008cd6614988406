package io.vedette.node.subsystem.replication.replica;

import akka.actor.typed.ActorRef;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vedette.transport.OutboundHandler;
import java.util.ArrayDeque;

/**
 * Converts the socket events of a {@link MasterLink} into messages to it. Runs on the same event
 * loop.
 */
final class MasterSocketAdapter extends ChannelInboundHandlerAdapter implements OutboundHandler {
  private static final int ARRAY_BYTES = 16 * 1024;
  private static final int MAX_POOLED_ARRAYS = 64;

  /**
   * The limit on unprocessed input. Without it, a fast master could keep the event loop busy and
   * stall its clients for seconds.
   */
  private static final int MAX_WAITING_BYTES = 1 << 20;

  private final ActorRef<MasterLink.Message> link;
  private final ArrayDeque<byte[]> free = new ArrayDeque<>();
  private Channel channel;
  private boolean isWanted = true;
  private boolean isFull;
  private long waitingBytes;

  private boolean silent;

  MasterSocketAdapter(ActorRef<MasterLink.Message> link) {
    this.link = link;
  }

  /** Resumes or pauses reading from the master. */
  void read(boolean on) {
    isWanted = on;
    if (channel != null) {
      channel.config().setAutoRead(isRead());
    }
  }

  boolean isRead() {
    return isWanted && !isFull;
  }

  /** Available once the link has been notified that the connection is open. */
  Channel channel() {
    return channel;
  }

  /** Stops forwarding events to the link. */
  void detachListener() {
    silent = true;
  }

  private void full(boolean isFull) {
    this.isFull = isFull;
    read(isWanted);
  }

  void handled(MasterLink.Received received) {
    if (free.size() < MAX_POOLED_ARRAYS) {
      free.addLast(received.bytes());
    }
    waitingBytes -= received.length();
    if (isFull && waitingBytes == 0) {
      full(false);
    }
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    channel = context.channel();
    read(isWanted);
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    link.tell(MasterLink.Open.INSTANCE);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf buffer = (ByteBuf) message;
    try {
      while (buffer.isReadable()) {
        byte[] array = free.pollLast();
        array = array != null ? array : new byte[ARRAY_BYTES];
        int length = Math.min(array.length, buffer.readableBytes());
        buffer.readBytes(array, 0, length);
        waitingBytes += length;
        link.tell(new MasterLink.Received(array, length));
      }
      if (!isFull && waitingBytes >= MAX_WAITING_BYTES) {
        full(true);
      }
    } finally {
      buffer.release();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    if (!silent) {
      link.tell(new MasterLink.Closed("connection closed by the master"));
    }
  }

  @Override
  public void onConnectFailed(String reason) {
    if (!silent) {
      link.tell(new MasterLink.Closed(reason));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    link.tell(new MasterLink.Closed(String.valueOf(cause.getMessage())));
  }
}
