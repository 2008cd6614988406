package io.vedette.sentinel.api;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.util.ReferenceCountUtil;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.transport.SocketNames;
import io.vedette.transport.tls.Tls;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;

/**
 * Handles one client connection: parses commands, runs them in order and writes the replies.
 *
 * <p>While a reply is pending, reading stops (backpressure) and input that was already read waits
 * in {@link #queued}.
 */
final class SentinelConnection extends ChannelInboundHandlerAdapter
    implements SentinelSession.Wire {
  /** Longest command; the API needs no longer ones, and a sentinel has a small heap. */
  private static final int MAX_COMMAND_BYTES = 1024 * 1024;

  /** The output buffer limit. A client that exceeds it is disconnected. */
  private static final long MAX_UNSENT_BYTES = 8L * 1024 * 1024;

  private static final int KEEP_BYTES = 16 * 1024;
  private static final RespLimits LIMITS = new RespLimits(MAX_COMMAND_BYTES, Integer.MAX_VALUE);

  private final long id;
  private final ApiContext context;
  private final SentinelCommands commands;
  private final RequestParser parser = new RequestParser();
  private final CommandBatch batch = new CommandBatch();
  private final ReplyBuffer out = new ReplyBuffer();
  private final Deque<CommandBatch> queued = new ArrayDeque<>();
  private Channel channel;
  private SentinelSession session;
  private String protocolError;

  SentinelConnection(long id, ApiContext context, SentinelCommands commands) {
    this.id = id;
    this.context = context;
    this.commands = commands;
  }

  static void reject(Channel channel, String error) {
    ReplyBuffer out = new ReplyBuffer();
    out.error(error);
    channel
        .writeAndFlush(Unpooled.wrappedBuffer(out.toByteArray()))
        .addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  public void channelActive(ChannelHandlerContext handler) {
    channel = handler.channel();
    session = new SentinelSession(id, this, context.clockMs().getAsLong());
    context.users().authenticator().onConnected(session);
    context.clients().add(session);
  }

  @Override
  public void userEventTriggered(ChannelHandlerContext handler, Object event) {
    List<String> users = Tls.ofMember().certificateUsers(handler.channel(), event);
    if (!users.isEmpty()) {
      context.users().authenticator().onCertificate(session, users, context.users().access());
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext handler) {
    if (session != null) {
      context.clients().remove(session);
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext handler, Object message) {
    ByteBuf in = (ByteBuf) message;
    try {
      int length = in.readableBytes();
      in.readBytes(batch.reserve(length), batch.writeIndex(), length);
      batch.advanceWriteIndex(length);
      context.traffic().inputBytes += length;
    } finally {
      ReferenceCountUtil.release(in);
    }
    parse();
    runQueued();
  }

  private void parse() {
    if (protocolError != null || session.closing) {
      return;
    }
    try {
      parser.parse(batch, session.authenticated() ? LIMITS : RespLimits.UNAUTHENTICATED);
    } catch (ProtocolException e) {
      protocolError = e.getMessage();
    }
    for (int i = 0; i < batch.size(); i++) {
      queued.add(alone(i));
    }
    CommandBatch rest = new CommandBatch();
    batch.movePartialTo(rest);
    batch.clear(KEEP_BYTES);
    rest.movePartialTo(batch);
    if (protocolError == null && batch.bufferedBytes() > 2 * MAX_COMMAND_BYTES) {
      protocolError = "Protocol error: too big command";
    }
  }

  /** Copies a command into its own batch, so that it outlives the read buffer. */
  private CommandBatch alone(int command) {
    CommandBatch alone = new CommandBatch();
    for (int i = 0; i < batch.argumentCount(command); i++) {
      int from = batch.offset(command, i);
      alone.add(Arrays.copyOfRange(batch.bytes(), from, from + batch.length(command, i)));
    }
    alone.complete();
    return alone;
  }

  private void runQueued() {
    out.protocol(session.protocol());
    while (!queued.isEmpty() && !session.waiting && !session.closing) {
      CommandBatch next = queued.poll();
      if (isCrossProtocol(next)) {
        session.closing = true;
      } else {
        commands.execute(session, next, out);
      }
    }
    if (protocolError != null && !session.waiting && !session.closing) {
      out.error("ERR " + protocolError);
      session.closing = true;
    }
    channel.config().setAutoRead(!session.waiting && !session.closing);
    flush();
  }

  /** Detects an HTTP request, which indicates a cross-protocol attack through a browser. */
  private static boolean isCrossProtocol(CommandBatch command) {
    String name = new String(command.bytes(), 0, command.length(0, 0), StandardCharsets.ISO_8859_1);
    return name.equalsIgnoreCase("post") || name.equalsIgnoreCase("host:");
  }

  private void flush() {
    if (!out.isEmpty()) {
      byte[] bytes = out.toByteArray();
      out.clear();
      send(bytes);
    }
    if (session.closing && !session.waiting) {
      closeAfterFlush();
    }
  }

  private void send(byte[] bytes) {
    context.traffic().outputBytes += bytes.length;
    channel.writeAndFlush(Unpooled.wrappedBuffer(bytes));
    ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
    if (unsent != null && unsent.totalPendingWriteBytes() > MAX_UNSENT_BYTES) {
      channel.close();
    }
  }

  @Override
  public void answer(byte[] resp) {
    channel
        .eventLoop()
        .execute(() -> {
          send(resp);
          session.waiting = false;
          runQueued();
        });
  }

  @Override
  public void push(byte[] resp) {
    send(resp);
  }

  @Override
  public void closeAfterFlush() {
    session.closing = true;
    channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext handler, Throwable cause) {
    handler.close();
  }

  @Override
  public String remoteAddress() {
    return SocketNames.of(channel.remoteAddress());
  }

  @Override
  public String localAddress() {
    return SocketNames.of(channel.localAddress());
  }
}
