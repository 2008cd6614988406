package io.vedette.node.proxy.socket;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.unix.UnixChannel;
import io.vedette.auth.acl.Account;
import io.vedette.node.proxy.client.ClientOutput;
import io.vedette.node.proxy.client.ClientRegistry;
import io.vedette.node.proxy.client.ProxyClientInfo;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.SessionSnapshot;
import io.vedette.node.proxy.client.UnreadReplies;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.transport.ClientChannelHandler;
import io.vedette.transport.PagesBuf;
import io.vedette.transport.ReceiveBuffers;
import io.vedette.transport.SocketHandoffChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Netty handler of a client connection. It parses input into commands for the {@link
 * ProxySession} and flushes the replies once per event loop iteration. While the session is paused,
 * it stops reading from the socket (backpressure).
 */
final class ProxyConnection extends ClientChannelHandler implements ClientOutput {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyConnection.class);
  private static final byte[] TOO_MANY =
      "-ERR max number of clients reached\r\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] DENIED =
      ("-DENIED This proxy is running in protected mode and the default user has no password, so it"
              + " accepts connections only from the loopback interface. Set a password with"
              + " 'requirepass', or turn protected mode off in the proxy's configuration.\r\n")
          .getBytes(StandardCharsets.US_ASCII);
  private static final int INITIAL_OUT_BYTES = 512;

  /** A client that has sent nothing for this long is considered idle. */
  private static final int QUIET_MS = 100;

  /**
   * How long to wait after reading stops, so that reads already submitted can deliver their data.
   */
  private static final int READ_QUIESCE_MS = 10;

  private final ProxyLoop loop;

  /** The session state handed over by another process; null for a newly connected client. */
  private final SessionSnapshot handoffSnapshot;

  private final UnreadReplies.Client unread = UnreadReplies.ofProcess().add(this::closeForMemory);

  private ProxySession session;

  /** The size of the replies that wait for earlier ones. */
  private long heldBytes;

  /** Input that is not a complete command yet, or that the paused session has not run. */
  private CommandBatch batch;

  private ByteBuf out;
  private long lastReadNs;
  private boolean closeAfterOutput;

  /** Whether the proxy is stopping, so that the connection closes once all replies are sent. */
  private boolean leaving;

  /** When reading was stopped in preparation for a handoff; 0 if it is not stopped. */
  private long stoppedMs;

  ProxyConnection(ProxyLoop loop, SessionSnapshot handoffSnapshot) {
    super(LOG);
    this.loop = loop;
    this.handoffSnapshot = handoffSnapshot;
  }

  @Override
  protected void onConnected() {
    ClientRegistry registry = loop.registry();
    boolean isDenied =
        handoffSnapshot == null
            && loop.processInfo().config().isProtected()
            && !loop.users().isLoginRequired()
            && channel.remoteAddress() instanceof InetSocketAddress remote
            && !remote.getAddress().isLoopbackAddress();
    if (isDenied || !registry.tryEnter()) {
      loop.processInfo().rejected().increment();
      byte[] refusal = isDenied ? DENIED : TOO_MANY;
      append(refusal, 0, refusal.length);
      closeAfterOutput();
      return;
    }
    loop.updateClock();
    ProxyClientInfo info =
        new ProxyClientInfo(
            handoffSnapshot == null ? registry.nextId() : handoffSnapshot.id(),
            text(channel.remoteAddress()),
            text(channel.localAddress()),
            loop.core().nowMs() - (handoffSnapshot == null ? 0 : handoffSnapshot.ageMs()),
            channel::close,
            this::inLoop);
    session = new ProxySession(loop.core(), loop.router(), this, info);
    loop.users().onConnected(info);
    registry.add(info);
    loop.add(this);
    if (handoffSnapshot != null) {
      unpack();
    }
  }

  @Override
  protected void onCertificate(List<String> users) {
    if (session != null) {
      loop.users().onCertificate(session.info(), users);
      session.onPolicyChanged();
    }
  }

  private void unpack() {
    session.info().markActive(loop.core().nowMs());
    Account account = loop.users().users().find(handoffSnapshot.user());
    if (account == null) {
      channel.close();
    } else {
      handoffSnapshot.restoreInto(session, account);
    }
  }

  /**
   * @param isLoginOutdated whether the client may have authenticated against outdated ACL users
   */
  void closeIfForbidden(boolean isLoginOutdated) {
    if (session != null
        && (session.info().isForbidden() || (isLoginOutdated && handoffSnapshot == null))) {
      channel.close();
    }
  }

  private void inLoop(Runnable task) {
    channel
        .eventLoop()
        .execute(
            () -> {
              loop.updateClock();
              task.run();
            });
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    if (session == null || isInputRejected()) {
      bytes.release();
      return;
    }
    loop.updateClock();
    session.info().markActive(loop.core().nowMs());
    lastReadNs = loop.coalescing().onRequests(lastReadNs);
    CommandBatch input = batch != null ? batch : loop.takeBatch();
    ReceiveBuffers.read(bytes, input);
    bytes.release();
    take(input);
  }

  /** Returns the large value that is still being received, or null. */
  PagedBytes incomplete() {
    return batch == null ? null : batch.incomplete();
  }

  private void take(CommandBatch input) {
    String violation = null;
    int before = input.size();
    endLoginWait();
    try {
      loop.parser().parse(input, session.limits());
    } catch (ProtocolException e) {
      violation = e.getMessage();
      onParseError(e, input.size() > 0);
    }
    loop.processInfo().commands().add(input.size() - before);
    boolean done = session.isPaused() ? false : input.size() == 0 || session.run(input);
    if (done) {
      keepPartial(input);
    } else {
      batch = input;
      setReading(false);
    }
    if (isInputRejected()) {
      session.onProtocolError(violation);
    } else if (awaitsLogin() && done) {
      take(batch);
      return;
    }
    int limit =
        session.info().authenticated()
            ? RespLimits.MAX_QUERY_BUFFER_BYTES
            : RespLimits.MAX_UNAUTHENTICATED_QUERY_BYTES;
    if (batch != null && batch.receivedBytes() > limit) {
      channel.close();
    }
  }

  /** Keeps only the incomplete command, if any, after all complete commands have run. */
  private void keepPartial(CommandBatch input) {
    if (isInputRejected() || !input.hasPartial()) {
      batch = null;
      loop.recycleBatch(input);
    } else if (input.size() == 0) {
      batch = input;
    } else {
      CommandBatch rest = new CommandBatch();
      input.movePartialTo(rest);
      batch = rest;
      loop.recycleBatch(input);
    }
  }

  @Override
  public void setReading(boolean on) {
    if (on && batch != null) {
      keepPartial(batch);
    }
    if (channel.isOpen()) {
      channel.config().setAutoRead(on && !isInputRejected());
    }
    if (on && awaitsLogin()) {
      take(batch);
    }
    endIfDone();
  }

  private void endIfDone() {
    if (isAllInputParsed() && !session.isPaused()) {
      session.closeAfterReplies();
    }
  }

  @Override
  protected void onInputEnded() {
    if (session == null) {
      channel.close();
      return;
    }
    loop.updateClock();
    session.onInputEnded();
    endIfDone();
  }

  @Override
  protected void onOutputEnded() {
    dropOutput();
    onWritable();
  }

  private void dropOutput() {
    if (out != null) {
      out.release();
      out = null;
    }
  }

  @Override
  protected void onWritable() {
    countUnread(heldBytes);
    if (session != null) {
      session.onWritable();
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    endOutput(true);
    dropOutput();
    unread.update(0);
    if (session != null) {
      loop.updateClock();
      loop.remove(this);
      session.onClosed(loop.registry());
    }
  }

  void closeIfIdle(long sinceMs) {
    if (session.info().lastActiveMs() < sinceMs
        && !session.hasUnanswered()
        && !session.isSubscriber()
        && !session.info().isMonitor()) {
      channel.close();
    }
  }

  /**
   * Closes the connection gracefully because the proxy is stopping. An active client is
   * disconnected right after a reply, when it has no command in flight; a blocked client stops
   * waiting. Call this repeatedly until the connection is closed.
   *
   * @param nowIfIdle whether to close the connection now if the client is idle
   * @return whether the connection is being closed as idle
   */
  boolean closeForShutdown(boolean nowIfIdle) {
    leaving = true;
    readAgain();
    if (!nowIfIdle
        || closeAfterOutput
        || session.info().lastActiveMs() >= loop.core().nowMs() - QUIET_MS) {
      return false;
    }
    session.onInputEnded();
    closeIfAnswered();
    return true;
  }

  /** Returns the client's session; null until the connection is active. */
  ProxySession session() {
    return session;
  }

  /** Whether the connection can be handed off to another process. */
  boolean isMovable() {
    return !isInputRejected()
        && !hasInputEnded()
        && !discardsOutput()
        && !closeAfterOutput
        && session.supportsHandoff()
        && channel instanceof UnixChannel
        && !isEncrypted();
  }

  /**
   * Hands the connection off to another process once nothing is in flight on it. Call this
   * repeatedly until the connection is gone. Input that arrives in the meantime waits in the
   * kernel.
   */
  void move(SocketHandoffChannel way) throws IOException {
    loop.core().maintenance().close();
    long nowMs = loop.core().nowMs();
    if (batch != null || !session.isQuiescent()) {
      readAgain();
    } else if (stoppedMs == 0 || channel.config().isAutoRead()) {
      channel.config().setAutoRead(false);
      stoppedMs = nowMs;
    } else if (nowMs - stoppedMs >= READ_QUIESCE_MS
        && !session.hasUnanswered()
        && queuedBytes() == 0) {
      way.send(fileDescriptor(), SessionSnapshot.capture(session).toBytes());
      channel.close();
    }
  }

  private void readAgain() {
    if (stoppedMs != 0) {
      stoppedMs = 0;
      channel.config().setAutoRead(!session.isPaused());
    }
  }

  private void closeIfAnswered() {
    boolean answered = batch == null && !session.hasUnanswered() && !session.transaction.isOpen();
    if (answered && !closeAfterOutput) {
      session.closeAfterReplies();
    }
  }

  // ---- output

  @Override
  public void append(byte[] bytes, int from, int to) {
    if (discardsOutput()) {
      return;
    }
    if (out == null) {
      out = channel.alloc().directBuffer(Math.max(INITIAL_OUT_BYTES, to - from));
      loop.markForFlush(this);
    }
    out.writeBytes(bytes, from, to - from);
  }

  @Override
  public void append(PagedBytes pages) {
    if (discardsOutput()) {
      return;
    }
    if (out == null) {
      loop.markForFlush(this);
    } else {
      channel.write(out, channel.voidPromise());
    }
    PagesBuf.write(channel, pages, 0, pages.length());
    out = channel.alloc().directBuffer(INITIAL_OUT_BYTES);
  }

  /** Sends the output that was appended in this loop iteration. */
  void flushOutput() {
    if (leaving) {
      closeIfAnswered();
    }
    ByteBuf bytes = out;
    out = null;
    if (bytes != null) {
      if (closeAfterOutput) {
        channel.writeAndFlush(bytes).addListener(ChannelFutureListener.CLOSE);
      } else {
        channel.writeAndFlush(bytes, channel.voidPromise());
      }
      if (channel.isWritable()) {
        releaseOutputShare();
      }
    }
  }

  @Override
  public boolean hasOutputCapacity() {
    boolean taken = out == null || out.readableBytes() < ProxyPort.OUTPUT_HIGH;
    return taken && channel.isWritable() || allowsBacklog(queuedBytes());
  }

  @Override
  public long queuedBytes() {
    return outputBytes() + (out == null ? 0 : out.readableBytes());
  }

  @Override
  public void countUnread(long held) {
    heldBytes = held;
    unread.update(discardsOutput() ? 0 : held + queuedBytes());
  }

  private void closeForMemory() {
    LOG.warn(
        "Closing the connection to client {}: the unread replies of all clients exceed the proxy's limit, and it has the most",
        channel.remoteAddress());
    // The caller may be in the middle of delivering a reply to another client.
    channel.eventLoop().execute(channel::close);
  }

  @Override
  public void closeAfterOutput() {
    closeAfterOutput = true;
    channel.config().setAutoRead(false);
    if (out == null) {
      flushAndClose();
    }
  }

  @Override
  public void close() {
    channel.close();
  }

  private static String text(SocketAddress address) {
    return address instanceof InetSocketAddress inet
        ? inet.getAddress().getHostAddress() + ":" + inet.getPort()
        : String.valueOf(address);
  }
}
