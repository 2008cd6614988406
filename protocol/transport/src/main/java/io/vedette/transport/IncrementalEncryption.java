package io.vedette.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.CoalescingBufferQueue;
import io.netty.handler.ssl.SslHandler;
import java.nio.channels.ClosedChannelException;

/**
 * Passes output to TLS only as fast as the socket sends it. TLS would otherwise encrypt a whole
 * {@link BroadcastBuffer} at once, and so copy it for each subscriber.
 */
final class IncrementalEncryption extends ChannelOutboundHandlerAdapter {

  private static final int MIN_PIECE_BYTES = 16 * 1024;
  private static final int MAX_PIECE_BYTES = 4 << 20;

  private final CoalescingBufferQueue unsent;
  private boolean isSending;

  private IncrementalEncryption(Channel channel) {
    unsent = new CoalescingBufferQueue(channel, 4, true);
  }

  static void installIfEncrypted(Channel channel) {
    ChannelHandlerContext tls = channel.pipeline().context(SslHandler.class);
    if (tls != null && channel.pipeline().get(IncrementalEncryption.class) == null) {
      channel.pipeline().addAfter(tls.name(), null, new IncrementalEncryption(channel));
    }
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    unsent.add((ByteBuf) message, promise);
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    while (!isSending && !unsent.isEmpty()) {
      isSending = true;
      // io_uring sends one piece per loop iteration, so a subscriber that is behind gets larger
      // ones.
      int bytes = Math.clamp(unsent.readableBytes() / 8, MIN_PIECE_BYTES, MAX_PIECE_BYTES);
      ChannelPromise sent = context.newPromise();
      // TLS would otherwise append later output to a buffer that other channels share.
      context.writeAndFlush(unsent.remove(bytes, sent).asReadOnly(), sent);
      isSending = !sent.isDone();
      if (isSending) {
        sent.addListener(_ -> context.executor().execute(() -> onSent(context)));
      }
    }
  }

  private void onSent(ChannelHandlerContext context) {
    isSending = false;
    flush(context);
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    unsent.releaseAndFailAll(context, new ClosedChannelException());
  }
}
