package io.vedette.transport.mux;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks a shard copy to multiplex a new connection ({@code VEDETTE TRUNK}), and removes itself from
 * the pipeline when the reply arrives. Any reply other than a {@link MuxOffer} is a refusal,
 * including the error from a release that does not know the command.
 */
final class MuxNegotiation extends ChannelInboundHandlerAdapter {
  private static final byte[] QUESTION = CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.TRUNK);
  private static final int MAX_LINE_BYTES = 4096;

  private final byte[] login;
  private final Consumer<Optional<MuxOffer>> answered;
  private final Consumer<String> failed;
  private final StringBuilder line = new StringBuilder();
  private int remainingLines;

  /**
   * @param login an authentication command to send first; empty for none
   * @param failed receives the reason if the connection closes before the reply
   */
  MuxNegotiation(byte[] login, Consumer<Optional<MuxOffer>> answered, Consumer<String> failed) {
    this.login = login;
    this.answered = answered;
    this.failed = failed;
    this.remainingLines = login.length == 0 ? 1 : 2;
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    context.writeAndFlush(Unpooled.wrappedBuffer(login, QUESTION), context.voidPromise());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    while (bytes.isReadable() && remainingLines > 0 && line.length() < MAX_LINE_BYTES) {
      char next = (char) bytes.readUnsignedByte();
      if (next != '\n') {
        line.append(next);
      } else if (--remainingLines > 0) {
        line.setLength(0);
      }
    }
    boolean hasUnexpectedBytes = bytes.isReadable();
    bytes.release();
    if (hasUnexpectedBytes) {
      context.close();
    } else if (remainingLines == 0) {
      context.pipeline().remove(this);
      answered.accept(MuxOffer.in(line.toString().strip()));
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    failed.accept(String.valueOf(cause.getMessage()));
    context.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    failed.accept(
        "connection closed" + (line.isEmpty() ? "" : " after: " + line.toString().strip()));
  }
}
