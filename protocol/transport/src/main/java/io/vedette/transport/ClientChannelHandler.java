package io.vedette.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.unix.UnixChannel;
import io.netty.handler.ssl.SslHandler;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.transport.tls.Tls;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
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
 *       budget of the {@link MemoryLedger}. Large commands and replies wait for their turn. A
 *       client that does not read yet can still finish its pipeline; see {@link ReadAheadBuffer}.
 * </ul>
 */
public abstract class ClientChannelHandler extends ChannelInboundHandlerAdapter {
  /**
   * TCP_CORK by name, because an embedded server may lack the native transports. Each accepts only
   * its own.
   */
  private static final List<ChannelOption<Boolean>> CORK =
      List.of(
          ChannelOption.valueOf("io.netty.channel.epoll.EpollChannelOption#TCP_CORK"),
          ChannelOption.valueOf("io.netty.channel.uring.IoUringChannelOption#TCP_CORK"));

  /** The stored input that is handled before other clients get their turn. */
  private static final int CHUNKS_PER_TURN = 8;

  private final Logger log;
  private final MemoryLedger ledger;
  private final MemoryKind inputKind;

  private boolean awaitsLogin;
  private boolean isInputRejected;
  private boolean hasInputEnded;
  private boolean discardsOutput;

  private boolean wantsInput = true;

  /** Whether input has arrived that {@link #onInput} has not seen. */
  private boolean hasDeferredInput;

  private boolean isDeliveryScheduled;

  private boolean isEndDeferred;

  /** The channel; null until the connection is active. */
  protected Channel channel;

  /** All three are null until the connection is active. */
  protected InputMemory inputMemory;

  protected OutputMemory outputMemory;
  ReadAheadBuffer readAhead;

  protected ClientChannelHandler(Logger log, MemoryLedger ledger, MemoryKind inputKind) {
    this.inputKind = inputKind;
    this.log = log;
    this.ledger = ledger;
  }

  protected abstract void onConnected();

  /** Called before the first input, with the users that the client's certificate names. */
  protected abstract void onCertificate(List<String> users);

  /** Handles and releases the bytes of one read. */
  protected abstract void onInput(ByteBuf bytes);

  /** Returns the batch that receives the input, or null. */
  protected abstract CommandBatch arriving();

  protected abstract void onClosed();

  /** Handles input that was received but not parsed, when no more follows at once. */
  protected void parseRemainingInput() {}

  /** Called once, when the client will send nothing more. */
  protected abstract void onInputEnded();

  /** Called when the client accepts no more output. Unread input may still be in the socket. */
  protected abstract void onOutputEnded();

  /** Called when the channel has room for replies again. */
  protected abstract void onWritable();

  /** Calls {@link InputMemory#update}. */
  protected abstract void updateInput();

  /** Whether the queued commands wait behind the client's own blocking command. */
  protected abstract boolean isBlocked();

  /** Restarts the idle timeout. */
  protected abstract void markActive();

  /** Returns the client's own limit for {@link ReadAheadBuffer}; 0 if it gets only backpressure. */
  protected abstract long maxReadAheadBytes();

  /**
   * Returns the shard that the input waits for, or another group that shares a part of the budget;
   * null for none.
   */
  protected abstract Object inputGroup();

  /** Returns all unsent output, including what has not been written to the channel yet. */
  protected abstract long unsentBytes();

  protected abstract MemoryKind outputKind();

  /** Whether the peer is a replica, a proxy or another shard, which have their own flow control. */
  protected boolean isInternal() {
    return false;
  }

  @Override
  public final void channelActive(ChannelHandlerContext context) {
    channel = context.channel();
    inputMemory = new InputMemory(this, ledger, inputKind);
    outputMemory = new OutputMemory(this, ledger);
    readAhead = new ReadAheadBuffer(this, ledger);
    onConnected();
  }

  /** Returns the large value into which the socket may read directly, or null. */
  public final PagedBytes incomplete() {
    return arriving() == null || !readAhead.isEmpty() || readAhead.isReading()
        ? null
        : arriving().incomplete();
  }

  @Override
  public final void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    inputMemory.onReceived();
    if (!hasDeferredInput && !inputMemory.isPaused() && !readAhead.isReading()) {
      onInput(bytes);
      return;
    }
    // Parsing could complete a command, and move it to the heap.
    hasDeferredInput = true;
    try {
      if (incomplete() != null) {
        ReceiveBuffers.fill(bytes, incomplete());
        arriving().onLargeValueBytes();
      }
      readAhead.add(bytes);
    } finally {
      bytes.release();
    }
  }

  @Override
  public final void channelReadComplete(ChannelHandlerContext context) {
    if (!hasDeferredInput) {
      parseRemainingInput();
    }
  }

  /** Pauses or resumes the calls of {@link #onInput}. A read that is under way can still arrive. */
  protected final void setWantsInput(boolean wants) {
    if (wants != wantsInput) {
      wantsInput = wants;
      updateAutoRead();
    }
  }

  protected final boolean hasDeferredInput() {
    return hasDeferredInput;
  }

  protected final boolean isReadingAhead() {
    return readAhead.isReading();
  }

  private boolean acceptsInput() {
    return wantsInput && !inputMemory.isPaused();
  }

  final void updateAutoRead() {
    if (!channel.isOpen()) {
      return;
    }
    channel.config().setAutoRead(acceptsInput() && !hasDeferredInput || readAhead.isReading());
    if (acceptsInput() && hasDeferredInput && !isDeliveryScheduled) {
      isDeliveryScheduled = true;
      // Unlike a queued task, a scheduled one lets the event loop poll its sockets first.
      channel.eventLoop().schedule(this::deliverDeferred, 0, TimeUnit.NANOSECONDS);
    }
  }

  /** Whether only the client can make its queued commands run. */
  final boolean isStoppedByClient() {
    return isBlocked() || outputMemory.isStopped();
  }

  /**
   * As in Redis, a command does not block for a client that has gone, and the later ones do not
   * run.
   */
  final void closeIfEndedWhileBlocked() {
    if (isEndDeferred && isBlocked()) {
      flushAndClose();
    }
  }

  private void deliverDeferred() {
    try {
      for (int i = 0; i < CHUNKS_PER_TURN && hasDeferredInput && acceptsInput(); i++) {
        ByteBuf bytes = readAhead.isEmpty() ? Unpooled.EMPTY_BUFFER : readAhead.remove();
        hasDeferredInput = !readAhead.isEmpty();
        inputMemory.onReceived();
        onInput(bytes);
        parseRemainingInput();
      }
      isDeliveryScheduled = false;
      updateAutoRead();
      if (isEndDeferred) {
        endInput();
      }
    } catch (RuntimeException | Error e) {
      channel.pipeline().fireExceptionCaught(e);
    }
  }

  private void endInput() {
    isEndDeferred = hasDeferredInput;
    if (!isEndDeferred) {
      // With io_uring, this event precedes the end of the read that brought the last bytes.
      parseRemainingInput();
      markInputEnded();
      onInputEnded();
    }
  }

  @Override
  public final void channelInactive(ChannelHandlerContext context) {
    hasDeferredInput = false;
    isEndDeferred = false;
    readAhead.close();
    onClosed();
  }

  @Override
  public final void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event == ChannelOutputShutdownEvent.INSTANCE) {
      endOutput(true);
      onOutputEnded();
    } else if (event == ChannelInputShutdownEvent.INSTANCE && !hasInputEnded) {
      endInput();
    } else {
      List<String> users = Tls.ofMember().certificateUsers(context.channel(), event);
      if (!users.isEmpty()) {
        onCertificate(users);
      }
    }
  }

  @Override
  public final void channelWritabilityChanged(ChannelHandlerContext context) {
    if (channel.isWritable()) {
      readAhead.stop();
      outputMemory.update();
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
      // Input can still arrive while the channel closes, and a part of it is missing.
      rejectInput();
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

  private void markInputEnded() {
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
    outputMemory.close();
  }

  protected final boolean acceptsOutput() {
    return !discardsOutput && !outputMemory.isRevoked();
  }

  protected final boolean discardsOutput() {
    return discardsOutput;
  }

  /** Whether the next command may run although the channel is full. */
  protected final boolean allowsBacklog() {
    return outputMemory.allowsBacklog(0);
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

  /**
   * Whether the client has closed the connection, even if that has not been read. Costs a system
   * call.
   */
  public final boolean hasClientClosed() {
    return hasInputEnded || !channel.isActive() || TcpState.isClosedByPeer(channel);
  }

  /** Whether the connection is reset or closed, and not only the client's input has ended. */
  public final boolean isReset() {
    return !channel.isActive() || TcpState.isReset(channel);
  }

  public final boolean isEncrypted() {
    return channel.pipeline().get(SslHandler.class) != null;
  }

  /**
   * Keeps the last reply in the kernel until the close, or a pool that has read it could reuse the
   * connection.
   */
  protected final boolean tryCork() {
    return !isEncrypted()
        && channel instanceof SocketChannel
        && channel.isActive()
        && CORK.stream().anyMatch(option -> channel.config().setOption(option, true));
  }

  /** Closes the channel after everything written to it has been sent. */
  protected final void flushAndClose() {
    boolean isCorked = tryCork();
    channel
        .writeAndFlush(channel.alloc().buffer(0))
        .addListener(_ -> {
          if (isCorked) {
            // A close with unread input would discard the corked reply.
            ((SocketChannel) channel).shutdownOutput().addListener(_ -> channel.close());
          } else {
            channel.close();
          }
        });
  }
}
