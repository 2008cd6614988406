package io.vedette.transport;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.vedette.runtime.memory.MemoryGrant;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.runtime.memory.Reservation;
import java.nio.ByteBuffer;

/** Counts a client's unsent output, and reserves memory for its large replies. */
public final class OutputMemory extends ConnectionMemory {
  /**
   * The unread replies up to which a client's commands keep running; see also {@link
   * ReadAheadBuffer}.
   */
  private static final long MAX_BACKLOG_BYTES = 64L << 20;

  /** What a write of a shared message counts. Its objects are on the heap, which is scarcer. */
  private static final int BROADCAST_WRITE_BYTES = 1024;

  private final int uncountedBytes;
  private boolean isWaiting;
  private boolean awaitsDrain;
  private boolean isStopped;
  private long broadcastBytes;
  private long writtenBytes;
  private long lastSentBytes;

  OutputMemory(ClientChannelHandler connection, MemoryLedger ledger) {
    super(connection, ledger);
    this.uncountedBytes = ledger.budgets().uncountedOutputBytes();
  }

  /** Whether the connection is about to be closed, and must buffer nothing more. */
  boolean isRevoked() {
    return reservation != null && reservation.isRevoked();
  }

  /** Whether {@link #reserve} has failed, and the client's turn has not come yet. */
  public boolean isWaiting() {
    return isWaiting;
  }

  /** Whether even a reply of unknown size needs a reservation. */
  public boolean isShort() {
    return ledger.lacksReplyMemory();
  }

  /**
   * Reserves memory for a reply. After false, {@link ClientChannelHandler#onWritable} announces the
   * client's turn.
   */
  public boolean reserve(long replyBytes) {
    isWaiting = isOpen() && current().reserve(ownBytes() + replyBytes) == MemoryGrant.WAIT;
    return !isWaiting;
  }

  /** Whether the unread replies may grow by so many bytes without a turn. */
  public boolean allowsBacklog(long moreBytes) {
    long bytes = ownBytes() + moreBytes;
    return connection.discardsOutput()
        || isOpen()
            && bytes <= MAX_BACKLOG_BYTES
            && current().tryReserve(bytes, !connection.channel.isWritable());
  }

  /** Whether the client has neither read its output nor continued a pipeline in the last tick. */
  boolean isStopped() {
    return isStopped && reservation != null;
  }

  /** Writes a message to the channel in a {@link BroadcastBuffer}. */
  void writeBroadcast(ByteBuffer message, boolean isBatch) {
    int sharedBytes = message.remaining() - BROADCAST_WRITE_BYTES;
    broadcastBytes += sharedBytes;
    BroadcastBuffer.write(connection.channel, ledger, message, isBatch)
        .addListener(_ -> broadcastBytes -= sharedBytes);
  }

  private long ownBytes() {
    // Under TLS, a part of a shared message can have been sent.
    return Math.max(
        connection.unsentBytes() - broadcastBytes, Math.min(broadcastBytes, BROADCAST_WRITE_BYTES));
  }

  /** Counts the output after a change that does not involve the channel. */
  public void update() {
    long bytes = connection.unsentBytes();
    if (bytes <= uncountedBytes && reservation == null) {
      return;
    }
    if (!isOpen()) {
      close();
    } else if (bytes > uncountedBytes || isWaiting || isRevoked()) {
      current().chargeOutput(ownBytes(), broadcastBytes);
    } else {
      close();
    }
  }

  /** Counts the output after a write to the channel. Call it before the flush. */
  public void onWritten(long bytes) {
    writtenBytes += bytes;
    update();
    if (reservation != null && !awaitsDrain) {
      awaitDrain();
    }
  }

  /** Ordinary writes have no promise, so an empty one reports when they have been sent. */
  private void awaitDrain() {
    awaitsDrain = true;
    connection
        .channel
        .write(Unpooled.EMPTY_BUFFER)
        .addListener(_ -> {
          awaitsDrain = false;
          update();
        });
  }

  private boolean isOpen() {
    return connection.channel.isActive() && !connection.discardsOutput();
  }

  void close() {
    isWaiting = false;
    isStopped = false;
    connection.readAhead.stop();
    release();
  }

  private Reservation current() {
    MemoryKind kind = connection.outputKind();
    if (reservation == null || reservation.kind() != kind && !isWaiting && !isRevoked()) {
      release();
      open(kind);
      if (connection.isInternal()) {
        reservation.protect();
      }
    }
    return reservation;
  }

  @Override
  void onGranted() {
    isWaiting = false;
    connection.onWritable();
  }

  @Override
  void onTick() {
    ChannelOutboundBuffer buffer = connection.channel.unsafe().outboundBuffer();
    long pendingBytes = connection.outputBytes();
    // Netty adds an overhead to each pending write, so only an increase proves progress.
    long sentBytes = writtenBytes - pendingBytes + (buffer == null ? 0 : buffer.currentProgress());
    boolean isReading =
        pendingBytes == 0
            || sentBytes > lastSentBytes
            || TcpState.hasSentWithin(connection.channel, Reservation.TICK_MS);
    boolean isWriting = connection.readAhead.takeActivity();
    isStopped = !isReading && !isWriting;
    reservation.tick(isStopped);
    if (isWriting || isReading && !connection.readAhead.isEmpty()) {
      connection.markActive();
    }
    if (isReading) {
      connection.readAhead.stop();
    } else if (!connection.channel.config().isAutoRead()) {
      connection.readAhead.start();
    }
    lastSentBytes = sentBytes;
    update();
  }
}
