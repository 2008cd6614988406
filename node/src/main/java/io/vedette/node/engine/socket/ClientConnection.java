package io.vedette.node.engine.socket;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelOption;
import io.vedette.control.lease.LivenessClientName;
import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.runtime.CertificateLogin;
import io.vedette.node.engine.runtime.ShardInbox;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.ReplyVisitor;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.ClientSocket;
import io.vedette.store.command.Session;
import io.vedette.store.command.Transaction;
import io.vedette.transport.ClientChannelHandler;
import io.vedette.transport.PagesBuf;
import io.vedette.transport.ReceiveBuffers;
import io.vedette.transport.RequestCoalescing;
import io.vedette.transport.SocketNames;
import io.vedette.transport.UnflushedOutput;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one client socket: parses its input into command batches, sends each batch to the shard
 * as one message, and writes the replies in one flush. Confined to the shard's event loop.
 *
 * <p>Backpressure bounds memory use. While a client is blocked or does not read its replies (see
 * {@link io.vedette.transport.OutputMemory}), parsing stops at {@link #MAX_PENDING_BYTES}.
 *
 * <p>After {@link ClientInputQueue#handOver}, the input goes unparsed to the connection's new
 * owner.
 */
final class ClientConnection extends ClientChannelHandler implements ClientSocket {
  /** Unexecuted input at which no more is parsed. */
  private static final long MAX_PENDING_BYTES = 1024 * 1024;

  /**
   * The input at which a batch ends although more can be read. A pipeline of large commands then
   * uses several pooled batches instead of growing one.
   */
  private static final int FULL_BATCH_BYTES = 32 * 1024;

  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final PortContext port;
  private final ShardInbox shard;
  private RequestCoalescing coalescing;
  private long lastReadNs;
  private ClientInputQueue client;
  private ShardMessage.Input input;
  private CommandBatch receiving;

  /** The messages of a subscriber or monitor that await {@link #flush}. */
  private UnflushedOutput messages;

  /** The protocol error found in {@link #receiving} during a read, or null. */
  private ProtocolException problem;

  /** The input that the connection's new owner has received and not yet handled. */
  private long forwardedBytes;

  /** Lifts the limits on input, which can arrive before the shard has handled the login. */
  private boolean isCertified;

  private boolean hasReceivedInput;

  /** Whether a sentinel uses this connection to detect a crash. */
  private boolean isLivenessConnection;

  ClientConnection(PortContext port, ShardInbox shard) {
    super(LOG, port.settings().ledger, MemoryKind.INPUT);
    this.port = port;
    this.shard = shard;
  }

  @Override
  protected void onConnected() {
    messages = new UnflushedOutput(channel, outputMemory);
    coalescing = RequestCoalescing.of(channel.eventLoop());
    Session session =
        new Session(
            port.newConnectionId(),
            address(channel.remoteAddress()),
            address(channel.localAddress()),
            port.wallMs(),
            this);
    client = new ClientInputQueue(session, this::recycle);
    input = new ShardMessage.Input(client);
    shard.tell(new ShardMessage.Connected(client));
  }

  @Override
  protected void onCertificate(List<String> users) {
    isCertified = true;
    shard.tell(new CertificateLogin(client.session(), users));
  }

  @Override
  protected void onInput(ByteBuf bytes) {
    boolean mayBeMore = ReceiveBuffers.isFull(bytes);
    try {
      if (!hasReceivedInput) {
        hasReceivedInput = true;
        isLivenessConnection = isLivenessHandshake(bytes);
      }
      port.settings().traffic.received(bytes.readableBytes());
      if (client.owner() != null) {
        forward(ByteBufUtil.getBytes(bytes));
        return;
      }
      if (receiving == null) {
        receiving = port.batches().take();
      }

      ReceiveBuffers.read(bytes, receiving);
    } finally {
      bytes.release();
    }
    if (mayBeMore && !isInputRejected() && !awaitsLogin()) {
      // Parse now, so that the rest of a large value is read directly into its final storage.
      boolean mayRun = mayRun();
      scan(mayRun);
      PagedBytes value = receiving.incomplete();
      if (value != null && value.length() - value.missing() > maxQueryBytes(mayRun)) {
        rejectInput();
        channel.close();
      } else if (receiving.size() > 0
          && receiving.bufferedBytes() + receiving.announcedBytes() >= FULL_BATCH_BYTES) {
        parseRemainingInput();
      } else if (receiving.size() == 0) {
        updateInput();
      }
    }
  }

  /** The session's name would not do, because {@code CLIENT SETNAME} fails without a login. */
  private static boolean isLivenessHandshake(ByteBuf bytes) {
    int length = Math.min(bytes.readableBytes(), LivenessClientName.REQUEST_BYTES);
    return LivenessClientName.isRequestedBy(
        bytes.toString(bytes.writerIndex() - length, length, StandardCharsets.ISO_8859_1));
  }

  private void forward(byte[] bytes) {
    lastReadNs = coalescing.onRequests(lastReadNs);
    forwardedBytes += bytes.length;
    if (forwardedBytes > MAX_PENDING_BYTES) {
      setWantsInput(false);
    }
    client.owner().onInput(bytes);
  }

  @Override
  public void onInputHandled(int bytes) {
    // Clamp at 0: the commands that were already queued at handOver were never counted.
    forwardedBytes = Math.max(0, forwardedBytes - bytes);
    resumeReading();
  }

  private long maxQueryBytes(boolean mayRun) {
    return mayRun ? port.settings().maxQueryBytes : RespLimits.MAX_UNAUTHENTICATED_QUERY_BYTES;
  }

  private boolean mayRun() {
    return client.session().authenticated()
        || isCertified
        || !port.settings().passwordRequired.getAsBoolean();
  }

  /** Parses the commands in the input received so far. */
  private void scan(boolean mayRun) {
    if (problem == null) {
      try {
        RespLimits limits = mayRun ? port.settings().limits : RespLimits.UNAUTHENTICATED;
        port.parser().parse(receiving, limits);
      } catch (ProtocolException e) {
        problem = e;
      }
    }
  }

  @Override
  protected void parseRemainingInput() {
    if (receiving == null || isInputRejected()) {
      return;
    }
    boolean mayRun = mayRun();
    if (!awaitsLogin()) {
      parse(mayRun);
    }
    if (receiving != null && !awaitsLogin() && receiving.receivedBytes() > maxQueryBytes(mayRun)) {
      rejectInput();
      channel.close();
    }
    updateInput();
  }

  private void parse(boolean mayRun) {
    scan(mayRun);
    CommandBatch batch = receiving;
    boolean hasProblem = problem != null;
    if (hasProblem) {
      onParseError(problem, batch.size() > 0 || client.pendingBytes() > 0);
      if (isInputRejected()) {
        client.setViolation(problem.getMessage());
      }
      problem = null;
      setWantsInput(false);
    }
    if (batch.size() == 0) {
      if (!hasProblem) {
        // A client that slowly sends a large command is not idle.
        markActive();
        if (!batch.hasPartial()) {
          // Keepalives would otherwise accumulate in the batch.
          port.batches().returnToPool(batch);
          receiving = null;
        }
      } else if (isInputRejected()) {
        shard.tell(input);
      }
      return;
    }
    receiving = null;
    if (batch.hasPartial()) {
      receiving = port.batches().take();
      batch.movePartialTo(receiving);
    }
    lastReadNs = coalescing.onRequests(lastReadNs);
    if (client.pendingBytes() > 0 && client.session().proxy() != null) {
      // A proxy is not silent while backpressure delays its commands.
      markActive();
    }
    client.offer(batch);
    shard.tell(input);
    if (client.pendingBytes() > MAX_PENDING_BYTES) {
      setWantsInput(false);
    }
  }

  private void recycle(CommandBatch batch) {
    port.batches().returnToPool(batch);
    if (awaitsLogin() && client.pendingBytes() > 0) {
      return;
    }
    if (client.owner() != null && receiving != null && client.pendingBytes() == 0) {
      forward(Arrays.copyOf(receiving.bytes(), receiving.bufferedBytes()));
      port.batches().returnToPool(receiving);
      receiving = null;
    }
    if (awaitsLogin() && !client.isGone()) {
      endLoginWait();
      if (receiving != null) {
        parse(client.session().authenticated());
      }
      if (isAllInputParsed()) {
        sendAfterInput(new ShardMessage.Ended(client));
      }
    }
    updateInput();
  }

  @Override
  protected void updateInput() {
    Transaction transaction = client.session().transaction();
    inputMemory.update(
        receiving, client.pendingBytes(), transaction == null ? 0 : transaction.memoryBytes());
    client.setAwaitsMemory(inputMemory.isPaused());
    if (!awaitsLogin()) {
      resumeReading();
    }
  }

  @Override
  protected boolean isBlocked() {
    return client.isBlocked();
  }

  @Override
  protected void markActive() {
    client.session().markActive(port.wallMs());
  }

  @Override
  protected long maxReadAheadBytes() {
    return mayRun() && !isInternal() ? maxQueryBytes(true) : 0;
  }

  /** A standalone server has only one shard. */
  @Override
  protected Object inputGroup() {
    return client.session().proxy() == null ? null : shard;
  }

  private void resumeReading() {
    if (!isInputRejected() && client.pendingBytes() + forwardedBytes <= MAX_PENDING_BYTES) {
      setWantsInput(true);
    }
  }

  @Override
  protected void onWritable() {
    if (client.owner() == null) {
      shard.tell(new ShardMessage.Writable(client));
    } else {
      client.owner().onWritable();
    }
  }

  @Override
  protected void onInputEnded() {
    if (isAllInputParsed()) {
      sendAfterInput(new ShardMessage.Ended(client));
    }
  }

  @Override
  protected void onOutputEnded() {
    if (client.isBlocked() || client.session().kind() == ClientKind.REPLICA) {
      channel.close();
    } else {
      shard.tell(new ShardMessage.Writable(client));
    }
  }

  @Override
  protected void onClosed() {
    endOutput(hasInputEnded());
    messages.discard();
    if (receiving != null && !awaitsLogin()) {
      port.batches().returnToPool(receiving);
      receiving = null;
    }
    inputMemory.update(null, 0, 0);
    sendAfterInput(new ShardMessage.Disconnected(client));
  }

  /**
   * Sends the shard a message that must not overtake the client's input. If another actor owns the
   * connection, that actor runs first, so the shard still receives a replica's last acknowledgment.
   */
  private void sendAfterInput(ShardMessage message) {
    if (client.owner() == null) {
      shard.tell(message);
    } else {
      channel.eventLoop().execute(() -> shard.tell(message));
    }
  }

  @Override
  public void send(byte[] bytes, int offset, int length) {
    sendLater(bytes, offset, length);
    flush();
  }

  @Override
  public void send(ReplyBuffer replies) {
    replies.visit(
        new ReplyVisitor() {
          @Override
          public void bytes(byte[] bytes, int offset, int length) {
            write(bytes, offset, length);
          }

          @Override
          public void pages(PagedBytes pages, int from, int length) {
            write(pages, from, length);
          }
        });
    outputMemory.onWritten(replies.totalBytes());
    channel.flush();
  }

  @Override
  public void send(PagedBytes pages, int from, int length) {
    write(pages, from, length);
    outputMemory.onWritten(length);
    channel.flush();
  }

  private void write(PagedBytes pages, int from, int length) {
    writeMessages();
    if (acceptsOutput()) {
      port.settings().traffic.sent(client.session().kind(), length);
      PagesBuf.write(channel, pages, from, length);
    }
  }

  @Override
  public void sendLater(byte[] bytes, int offset, int length) {
    if (outputKind() != MemoryKind.MESSAGES || client.session().proxy() != null) {
      write(bytes, offset, length);
      outputMemory.onWritten(length);
    } else if (acceptsOutput() && channel.isActive()) {
      port.settings().traffic.sent(client.session().kind(), length);
      if (messages.appendMessage(bytes, offset, length)) {
        flush();
      } else {
        outputMemory.update();
      }
    }
  }

  private void writeMessages() {
    if (!messages.isEmpty()) {
      outputMemory.onWritten(messages.write());
    }
  }

  private void write(byte[] bytes, int offset, int length) {
    writeMessages();
    if (acceptsOutput()) {
      port.settings().traffic.sent(client.session().kind(), length);
      channel.write(
          channel.alloc().directBuffer(length).writeBytes(bytes, offset, length),
          channel.voidPromise());
    }
  }

  @Override
  protected long unsentBytes() {
    return client.session().socket().outputBytes() + messages.bufferedBytes();
  }

  @Override
  protected MemoryKind outputKind() {
    Session session = client.session();
    return session.kind() == ClientKind.PUBSUB || session.isMonitor()
        ? MemoryKind.MESSAGES
        : MemoryKind.REPLIES;
  }

  @Override
  protected boolean isInternal() {
    return client.owner() != null
        || client.isPeer()
        || client.session().proxy() != null && outputKind() == MemoryKind.REPLIES;
  }

  @Override
  public boolean reserveReply(long bytes) {
    return bytes <= MemoryBudgets.SMALL_BYTES && !outputMemory.isShort()
        || outputMemory.reserve(bytes);
  }

  @Override
  public void onOutputHeld() {
    outputMemory.update();
  }

  @Override
  public void flush() {
    writeMessages();
    channel.flush();
  }

  @Override
  public boolean isWritable() {
    return channel.isWritable();
  }

  @Override
  public boolean hasOutputCapacity() {
    return !outputMemory.isWaiting() && (channel.isWritable() || allowsBacklog());
  }

  @Override
  public CommandBatch arriving() {
    return receiving;
  }

  @Override
  public void close() {
    if (isLivenessConnection) {
      abort();
    } else {
      writeMessages();
      flushAndClose();
    }
  }

  @Override
  public void expectClose() {
    tryCork();
  }

  @Override
  public void abort() {
    if (isLivenessConnection && channel.isOpen()) {
      // Send RST, because the sentinel takes a FIN as a sign that this process has exited.
      channel.config().setOption(ChannelOption.SO_LINGER, 0);
    }
    channel.close();
  }

  /** Formats an address like Redis. Unix socket clients have the socket's path and no port. */
  private String address(SocketAddress address) {
    return address instanceof InetSocketAddress inet
        ? SocketNames.of(inet)
        : channel.parent() == null ? "" : channel.parent().localAddress() + ":0";
  }
}
