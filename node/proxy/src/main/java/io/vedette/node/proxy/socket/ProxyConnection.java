package io.vedette.node.proxy.socket;

import io.netty.buffer.ByteBuf;
import io.netty.channel.unix.UnixChannel;
import io.vedette.auth.acl.Account;
import io.vedette.node.proxy.client.ClientRegistry;
import io.vedette.node.proxy.client.CommandDispatch;
import io.vedette.node.proxy.client.ProxyClientInfo;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.SessionSnapshot;
import io.vedette.node.proxy.client.reply.ClientOutput;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.transport.ClientChannelHandler;
import io.vedette.transport.ReceiveBuffers;
import io.vedette.transport.SocketHandoffChannel;
import io.vedette.transport.SocketNames;
import io.vedette.transport.UnflushedOutput;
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
sealed class ProxyConnection extends ClientChannelHandler implements ClientOutput
    permits ReplyDroppingConnection {
  private static final Logger LOG = LoggerFactory.getLogger(ProxyConnection.class);
  private static final byte[] TOO_MANY =
      "-ERR max number of clients reached\r\n".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] DENIED =
      ("-DENIED This proxy is running in protected mode and the default user has no password, so it"
              + " accepts connections only from the loopback interface. Set a password with"
              + " 'requirepass', or turn protected mode off in the proxy's configuration.\r\n")
          .getBytes(StandardCharsets.US_ASCII);

  /** A client that has sent nothing for this long is considered idle. */
  private static final int QUIET_MS = 100;

  /**
   * How long to wait after reading stops, so that reads already submitted can deliver their data.
   */
  private static final int READ_QUIESCE_MS = 10;

  private final ProxyLoop loop;
  private final boolean isReadOnly;
  private final InputGroup inputGroup = new InputGroup();

  /** The session state handed over by another process; null for a newly connected client. */
  private final SessionSnapshot handoffSnapshot;

  private ProxySession session;

  /** Repeats the read that waits for memory for its reply; null if there is none. */
  private Runnable postponedRead;

  /** The size of that reply, until the read has been repeated. */
  private long postponedBytes;

  /** Input that is not a complete command yet, or that the paused session has not run. */
  private CommandBatch batch;

  private UnflushedOutput out;
  private long lastReadNs;
  private boolean closeAfterOutput;

  /** Whether the proxy is stopping, so that the connection closes once all replies are sent. */
  private boolean leaving;

  /** When reading was stopped in preparation for a handoff; 0 if it is not stopped. */
  private long stoppedMs;

  ProxyConnection(ProxyLoop loop, SessionSnapshot handoffSnapshot, boolean isReadOnly) {
    super(LOG, loop.core().ledger(), MemoryKind.PROXY_INPUT);
    this.loop = loop;
    this.isReadOnly = isReadOnly;
    this.handoffSnapshot = handoffSnapshot;
  }

  @Override
  protected void onConnected() {
    out = new UnflushedOutput(channel, outputMemory);
    ClientRegistry registry = loop.registry();
    boolean isDenied = isDenied();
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
    info.setReadOnly(isReadOnly);
    session = new ProxySession(loop.core(), dispatch(), this, info);
    loop.users().onConnected(info);
    registry.add(info);
    loop.add(this);
    if (handoffSnapshot != null) {
      unpack();
    }
  }

  /** Protected mode waits for the database's users, which may include a password. */
  private boolean isDenied() {
    return handoffSnapshot == null
        && loop.hasTopology()
        && loop.processInfo().config().isProtected()
        && !loop.users().isLoginRequired()
        && channel.remoteAddress() instanceof InetSocketAddress remote
        && !remote.getAddress().isLoopbackAddress();
  }

  /** Applies protected mode to a client that connected before the first topology. */
  void closeIfDenied() {
    if (isDenied()) {
      loop.processInfo().rejected().increment();
      append(DENIED, 0, DENIED.length);
      session.closeWithoutPendingReplies();
    }
  }

  CommandDispatch dispatch() {
    return loop.router();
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
   * Withdraws the access that the configuration file has granted, because the database has another
   * user {@code default}. A client that has not logged in stays, and its held login can succeed.
   *
   * @param wasLoginRequired whether the file has a password
   */
  void revokeEarlyLogin(boolean wasLoginRequired) {
    ProxyClientInfo info = session.info();
    if (handoffSnapshot != null || info.account() != loop.users().users().defaultUser()) {
      return;
    }
    if (wasLoginRequired && info.authenticated()) {
      // This also drops the commands that wait for the first topology.
      session.closeNow();
    } else {
      loop.users().onConnected(info);
    }
  }

  void closeIfForbidden() {
    if (session.info().isForbidden()) {
      channel.close();
    }
  }

  private void inLoop(Runnable task) {
    channel
        .eventLoop()
        .execute(() -> {
          loop.updateClock();
          task.run();
        });
  }

  @Override
  protected void onInput(ByteBuf bytes) {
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

  @Override
  protected CommandBatch arriving() {
    return batch;
  }

  private void take(CommandBatch input) {
    String violation = null;
    int before = input.size();
    endLoginWait();
    try {
      loop.parser()
          .parse(
              input,
              session.info().authenticated()
                  ? loop.processInfo().settings().requestLimits()
                  : RespLimits.UNAUTHENTICATED);
    } catch (ProtocolException e) {
      violation = e.getMessage();
      onParseError(e, input.size() > 0);
    }
    loop.processInfo().commands().add(input.size() - before);
    inputGroup.onParsed(loop.core(), input);
    boolean done = session.input.isPaused() ? false : input.size() == 0 || session.input.run(input);
    if (done) {
      keepPartial(input);
    } else {
      batch = input;
      setReading(false);
    }
    if (isInputRejected()) {
      session.input.onProtocolError(violation);
    } else if (awaitsLogin() && done) {
      take(batch);
      return;
    }
    int limit =
        session.info().authenticated()
            ? RespLimits.MAX_QUERY_BUFFER_BYTES
            : RespLimits.MAX_UNAUTHENTICATED_QUERY_BYTES;
    if (batch != null && (batch.receivedBytes() > limit || isCommandTooLarge())) {
      rejectInput();
      channel.close();
    }
    updateInput();
  }

  /** A master would close the connection that this client shares with others. */
  private boolean isCommandTooLarge() {
    return batch.announcedWireBytes() > loop.processInfo().settings().maxCommandBytes();
  }

  @Override
  protected void updateInput() {

    long unstartedBytes = batch == null ? 0 : batch.completeBytes();
    inputMemory.update(
        batch, unstartedBytes + session.inFlightBytes(), session.transaction.queuedBytes());
  }

  @Override
  protected boolean isBlocked() {
    return session.info().isWaitingForKeys();
  }

  @Override
  protected void markActive() {
    session.info().markActive(loop.core().nowMs());
  }

  @Override
  protected long maxReadAheadBytes() {
    return session.info().authenticated() ? RespLimits.MAX_QUERY_BUFFER_BYTES : 0;
  }

  @Override
  protected Object inputGroup() {
    return inputGroup.current(loop.core());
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
    updateInput();
    setWantsInput(on && !isInputRejected() && !closeAfterOutput);
    if (on && awaitsLogin()) {
      take(batch);
    }
    endIfDone();
  }

  private void endIfDone() {
    if (isAllInputParsed() && !session.input.isPaused()) {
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
    out.discard();
    onWritable();
  }

  @Override
  protected void onWritable() {
    repeatPostponedRead();
    if (session != null) {
      session.onWritable();
    }
  }

  @Override
  protected void onClosed() {
    endOutput(true);
    out.discard();
    inputMemory.update(null, 0, 0);
    repeatPostponedRead();
    if (session != null) {
      loop.updateClock();
      loop.remove(this);
      session.onClosed(loop.registry());
      session.onWritable();
      if (batch != null) {
        batch.discardPartial();
      }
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
    if (batch != null || hasDeferredInput() || isReadingAhead() || !session.isQuiescent()) {
      readAgain();
    } else if (stoppedMs == 0 || channel.config().isAutoRead()) {
      setWantsInput(false);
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
      setWantsInput(!session.input.isPaused());
    }
  }

  private void closeIfAnswered() {
    boolean answered =
        batch == null
            && !hasDeferredInput()
            && !session.hasUnanswered()
            && !session.transaction.isOpen();
    if (answered && !closeAfterOutput) {
      session.closeAfterReplies();
    }
  }

  // ---- output

  @Override
  public void append(byte[] bytes, int from, int to) {
    if (tryBeginOutput()) {
      out.append(bytes, from, to - from);
    }
  }

  @Override
  public void append(PagedBytes pages) {
    if (tryBeginOutput()) {
      out.append(pages);
    }
  }

  @Override
  public void appendMessage(byte[] bytes, int from, int to) {
    if (tryBeginOutput() && out.appendMessage(bytes, from, to - from) && !closeAfterOutput) {
      outputMemory.onWritten(out.write());
      channel.flush();
    }
  }

  private boolean tryBeginOutput() {
    if (out.isEmpty()) {
      loop.markForFlush(this);
    }
    return acceptsOutput();
  }

  /** Sends the output that was appended in this loop iteration. */
  void flushOutput() {
    if (leaving) {
      closeIfAnswered();
    }
    if (!out.isEmpty()) {
      outputMemory.onWritten(out.write());
      if (closeAfterOutput) {
        flushAndClose();
      } else {
        channel.flush();
      }
    }
  }

  @Override
  public boolean hasOutputCapacity() {
    return channel.isWritable() || allowsBacklog();
  }

  @Override
  public long queuedBytes() {
    return outputBytes() + out.bufferedBytes();
  }

  @Override
  protected long unsentBytes() {
    // Held replies are on the heap, and are copied when they are sent.
    return queuedBytes()
        + (session == null ? 0 : 2 * session.heldBytes())
        + (outputMemory.isWaiting() ? 0 : postponedBytes);
  }

  @Override
  protected MemoryKind outputKind() {
    return session.isSubscriber() || session.info().isMonitor()
        ? MemoryKind.MESSAGES
        : MemoryKind.REPLIES;
  }

  @Override
  public void countMemory() {
    if (!session.hasUnanswered() && inputMemory.isCounted()) {
      updateInput();
    }
    outputMemory.update();
  }

  @Override
  public boolean hasRoomFor(long replyBytes) {
    return unsentBytes() + replyBytes <= MemoryBudgets.SMALL_BYTES
        || outputMemory.allowsBacklog(replyBytes);
  }

  @Override
  public boolean reserveReply(long bytes) {
    return outputMemory.reserve(bytes);
  }

  @Override
  public void awaitReplyMemory(long bytes, Runnable onTurn) {
    outputMemory.reserve(bytes);
    postponedRead = onTurn;
    postponedBytes = bytes;
    repeatPostponedRead();
  }

  @Override
  public void releaseReply() {
    postponedBytes = 0;
  }

  private void repeatPostponedRead() {
    if (postponedRead != null && !outputMemory.isWaiting()) {
      inLoop(postponedRead);
      postponedRead = null;
    }
  }

  @Override
  public void closeAfterOutput() {
    closeAfterOutput = true;
    setWantsInput(false);
    if (out.isEmpty()) {
      flushAndClose();
    }
  }

  @Override
  public void close() {
    channel.close();
  }

  private static String text(SocketAddress address) {
    return address instanceof InetSocketAddress ? SocketNames.of(address) : String.valueOf(address);
  }
}
