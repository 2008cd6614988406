package io.vedette.transport;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.channel.unix.UnixChannel;
import io.netty.handler.ssl.SslHandler;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.transport.tls.Tls;
import java.io.IOException;
import java.util.List;
import org.slf4j.Logger;

/**
 * Implements the rules that the client connections of shard copies and proxies share. Confined to
 * the channel's event loop.
 *
 * <ul>
 *   <li>Half-close: each direction ends separately. Commands that the client has sent are still
 *       executed, and replies are sent for as long as it accepts them.
 *   <li>Login waits: input that exceeds the limits for unauthenticated clients waits for the
 *       commands before it, because one of them may be AUTH.
 *   <li>Backpressure: commands run only while the unsent replies fit into the channel or into the
 *       client's share of {@link OutputBackpressure}.
 * </ul>
 */
public abstract class ClientChannelHandler extends ChannelInboundHandlerAdapter {
  private final Logger log;
  private final OutputBackpressure.Share outputShare = OutputBackpressure.ofProcess().share();
  private boolean awaitsLogin;
  private boolean isInputRejected;
  private boolean hasInputEnded;
  private boolean discardsOutput;

  /** The channel; null until the connection is active. */
  protected Channel channel;

  protected ClientChannelHandler(Logger log) {
    this.log = log;
  }

  protected abstract void onConnected();

  /** Called before the first input, with the users that the client's certificate names. */
  protected abstract void onCertificate(List<String> users);

  /** Handles input that was received but not parsed, just before the input ends. */
  protected void parseRemainingInput() {}

  /** Called once, when the client will send nothing more. */
  protected abstract void onInputEnded();

  /** Called when the client accepts no more output. Unread input may still be in the socket. */
  protected abstract void onOutputEnded();

  /** Called when the channel has room for replies again. */
  protected abstract void onWritable();

  @Override
  public final void channelActive(ChannelHandlerContext context) {
    channel = context.channel();
    onConnected();
  }

  @Override
  public final void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event == ChannelOutputShutdownEvent.INSTANCE) {
      endOutput(true);
      onOutputEnded();
    } else if (event == ChannelInputShutdownEvent.INSTANCE && !hasInputEnded) {
      // With io_uring, this event precedes the end of the read that brought the last bytes.
      parseRemainingInput();
      markInputEnded();
      onInputEnded();
    } else {
      List<String> users = Tls.ofProcess().certificateUsers(context.channel(), event);
      if (!users.isEmpty()) {
        onCertificate(users);
      }
    }
  }

  @Override
  public final void channelWritabilityChanged(ChannelHandlerContext context) {
    if (channel.isWritable()) {
      releaseOutputShare();
      onWritable();
    }
  }

  @Override
  public final void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    // A reset or broken pipe is a normal disconnect and needs no stack trace. It closes only the
    // affected direction, which is reported as a separate event.
    if (!(cause instanceof IOException)) {
      log.warn(
          "Closing the connection to client {} after an error",
          context.channel().remoteAddress(),
          cause);
      context.close();
    }
  }

  /** Starts a login wait if an earlier command may make the input valid; otherwise rejects it. */
  protected final void onParseError(ProtocolException error, boolean hasEarlierCommands) {
    if (error.needsLogin() && hasEarlierCommands) {
      awaitsLogin = true;
    } else {
      rejectInput();
    }
  }

  protected final boolean awaitsLogin() {
    return awaitsLogin;
  }

  /** Ends a login wait. The caller then parses the input again with the client's new limits. */
  protected final void endLoginWait() {
    awaitsLogin = false;
  }

  /** Stops accepting input for the rest of the connection. */
  protected final void rejectInput() {
    isInputRejected = true;
  }

  protected final boolean isInputRejected() {
    return isInputRejected;
  }

  protected final void markInputEnded() {
    hasInputEnded = true;
  }

  protected final boolean hasInputEnded() {
    return hasInputEnded;
  }

  /** Whether the input has ended and none of it waits for a login. */
  protected final boolean isAllInputParsed() {
    return hasInputEnded && !awaitsLogin;
  }

  /**
   * Records that no output can be sent any more.
   *
   * @param discards whether commands continue to run, with their replies discarded
   */
  protected final void endOutput(boolean discards) {
    discardsOutput = discards;
    releaseOutputShare();
  }

  protected final boolean discardsOutput() {
    return discardsOutput;
  }

  protected final void releaseOutputShare() {
    outputShare.release();
  }

  /**
   * Whether the next command may run although the channel is full.
   *
   * @param unsentBytes the size of all replies that have not been sent
   */
  protected final boolean allowsBacklog(long unsentBytes) {
    return discardsOutput || channel.isActive() && outputShare.covers(unsentBytes);
  }

  /** Returns the number of bytes written to the channel and not yet sent. */
  public final long outputBytes() {
    ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
    return buffer == null ? 0 : buffer.totalPendingWriteBytes();
  }

  /** Returns the socket's file descriptor, or -1 if it has none. */
  public final int fileDescriptor() {
    return channel instanceof UnixChannel unix ? unix.fd().intValue() : -1;
  }

  public final boolean isEncrypted() {
    return channel.pipeline().get(SslHandler.class) != null;
  }

  /** Closes the channel after everything written to it has been sent. */
  protected final void flushAndClose() {
    channel.writeAndFlush(channel.alloc().buffer(0)).addListener(ChannelFutureListener.CLOSE);
  }
}
