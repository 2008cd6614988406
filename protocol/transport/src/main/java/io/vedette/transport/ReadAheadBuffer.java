package io.vedette.transport;

import io.netty.buffer.ByteBuf;
import io.vedette.runtime.memory.MemoryGrant;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.runtime.memory.Reservation;
import java.util.ArrayDeque;

/**
 * Stores the input that arrives while a client's commands are paused, unparsed and off-heap.
 *
 * <p>Many clients write a whole pipeline before they read a reply. Backpressure would deadlock
 * them, so the connection keeps reading for as long as its client accepts no output. A socket can
 * also deliver input just after it was paused: megabytes, with io_uring.
 */
final class ReadAheadBuffer extends ConnectionMemory {

  private static final int CHUNK_BYTES = 32 * 1024;

  /** The input after which the process's memory is measured again. */
  private static final int CHECK_BYTES = 4 << 20;

  private static final long MAX_FULL_MS = 5_000;

  /**
   * Less input, such as an occasional PING, does not show that the client is writing a pipeline.
   */
  private static final int MIN_ACTIVITY_BYTES = 16 * 1024;

  /** Shorter than the time after which a client counts as stalled. */
  private static final int MAX_RESTART_DELAY_TICKS = 8;

  /** Derived from the client's progress and the free memory, so any mode can follow any other. */
  private enum Mode {
    /** The client reads its replies, so backpressure is safe. */
    OFF,
    READING,
    /** Other clients use the budget. */
    WAITING,
    /** The client is at its limit, and is disconnected unless it starts to read. */
    FULL
  }

  private final ArrayDeque<ByteBuf> chunks = new ArrayDeque<>(0);
  private Mode mode = Mode.OFF;
  private long bytes;
  private long checkedBytes;
  private long fullMs;
  private long receivedBytes;

  /** How often the client has begun to read since the stored input was last used up. */
  private int stops;

  private int restartDelayTicks;

  ReadAheadBuffer(ClientChannelHandler connection, MemoryLedger ledger) {
    super(connection, ledger);
  }

  boolean isEmpty() {
    return bytes == 0;
  }

  boolean isReading() {
    return mode == Mode.READING;
  }

  /** Returns whether the client has written since the last call, or has been kept from writing. */
  boolean takeActivity() {
    boolean hasWritten = receivedBytes >= MIN_ACTIVITY_BYTES;
    receivedBytes = hasWritten ? 0 : receivedBytes;
    return hasWritten || mode == Mode.WAITING;
  }

  /** Called at each tick in which the client has read nothing and cannot write. */
  void start() {
    if (mode == Mode.OFF && restartDelayTicks-- <= 0 && connection.maxReadAheadBytes() > 0) {
      update(true);
    }
  }

  /** A client that reads with pauses must be slowed, so each further start comes later. */
  void stop() {
    restartDelayTicks = Math.min(2 * stops, MAX_RESTART_DELAY_TICKS);
    if (mode != Mode.OFF) {
      stops++;
      update(false);
    }
  }

  /** Copies the input, because a receive buffer can be much larger than its content. */
  void add(ByteBuf input) {
    receivedBytes += input.readableBytes();
    while (input.isReadable()) {
      if (chunks.isEmpty() || !chunks.getLast().isWritable()) {
        chunks.add(connection.channel.alloc().directBuffer(CHUNK_BYTES, CHUNK_BYTES));
      }
      int length = Math.min(input.readableBytes(), chunks.getLast().writableBytes());
      chunks.getLast().writeBytes(input, length);
      bytes += length;
    }
    update();
  }

  /** Removes the oldest input, which the caller releases. */
  ByteBuf remove() {
    ByteBuf chunk = chunks.remove();
    bytes -= chunk.readableBytes();
    checkedBytes = Math.min(checkedBytes, bytes);
    update();
    return chunk;
  }

  void close() {
    chunks.forEach(ByteBuf::release);
    chunks.clear();
    bytes = 0;
    update(false);
  }

  private void update() {
    update(mode != Mode.OFF);
  }

  /** Adjusts the reservation; no other method changes the mode. */
  private void update(boolean isOn) {
    if (bytes == 0) {
      release();
      stops = 0;
      mode = isOn ? Mode.READING : Mode.OFF;
    } else if (isOn) {
      mode = reserve();
    } else {
      mode = Mode.OFF;
      if (reservation != null) {
        reservation.reserve(Math.min(bytes, reservation.bytes()));
      }
    }
    connection.updateAutoRead();
  }

  private Mode reserve() {
    if (reservation == null) {
      open(MemoryKind.READ_AHEAD);
    }
    if (reservation.reserve(bytes) == MemoryGrant.WAIT) {
      return Mode.WAITING;
    }
    if (bytes >= checkedBytes && ledger.checkLimit(CHECK_BYTES)) {
      checkedBytes = bytes + CHECK_BYTES;
    }
    return bytes < Math.min(checkedBytes, maxBytes()) ? Mode.READING : Mode.FULL;
  }

  private long maxBytes() {
    return Math.min(connection.maxReadAheadBytes(), ledger.budgets().pipelineBytes());
  }

  @Override
  void onGranted() {
    update();
  }

  @Override
  void onTick() {
    reservation.tick(mode != Mode.FULL && connection.isStoppedByClient());
    connection.closeIfEndedWhileBlocked();
    update();
    fullMs = mode == Mode.FULL ? fullMs + Reservation.TICK_MS : 0;
    if (fullMs >= MAX_FULL_MS) {
      disconnect(
          "it reads no replies, and its "
              + bytes
              + " bytes of unexecuted commands have reached "
              + (bytes >= maxBytes() ? "the limit for a pipeline" : "the process's memory limit")
              + "; send shorter pipelines or add memory");
    }
  }
}
