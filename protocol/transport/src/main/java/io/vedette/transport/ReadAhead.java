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
final class ReadAhead extends ConnectionMemory {

  private static final int CHUNK_BYTES = 32 * 1024;

  /** The input after which the process's memory is measured again. */
  private static final int CHECK_BYTES = 4 << 20;

  private static final long MAX_FULL_MS = 5_000;

  private enum State {
    /** The client reads its replies, so backpressure is safe. */
    OFF,
    READING,
    /** Other clients use the budget. */
    WAITING,
    /** The client is at its limit, and is disconnected unless it starts to read. */
    FULL
  }

  private final ArrayDeque<ByteBuf> chunks = new ArrayDeque<>(0);
  private State state = State.OFF;
  private long bytes;
  private long checkedBytes;
  private long fullMs;
  private boolean hasReceived;

  ReadAhead(ClientChannelHandler connection, MemoryLedger ledger) {
    super(connection, ledger);
  }

  boolean isEmpty() {
    return bytes == 0;
  }

  boolean isReading() {
    return state == State.READING;
  }

  /** Returns whether the client has written since the last call, or has been kept from writing. */
  boolean takeActivity() {
    boolean isActive = hasReceived || state == State.WAITING;
    hasReceived = false;
    return isActive;
  }

  void start() {
    if (state == State.OFF && connection.maxReadAheadBytes() > 0) {
      update(true);
    }
  }

  void stop() {
    if (state != State.OFF) {
      update(false);
    }
  }

  /** Copies the input, because a receive buffer can be much larger than its content. */
  void add(ByteBuf input) {
    hasReceived = true;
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
    update(state != State.OFF);
  }

  /** Adjusts the reservation; no other method changes the state. */
  private void update(boolean isOn) {
    if (bytes == 0) {
      release();
      state = isOn ? State.READING : State.OFF;
    } else if (isOn) {
      state = reserve();
    } else {
      state = State.OFF;
      if (reservation != null) {
        reservation.reserve(Math.min(bytes, reservation.bytes()));
      }
    }
    connection.updateAutoRead();
  }

  private State reserve() {
    if (reservation == null) {
      open(MemoryKind.READ_AHEAD);
    }
    if (reservation.reserve(bytes) == MemoryGrant.WAIT) {
      return State.WAITING;
    }
    if (bytes >= checkedBytes && ledger.checkLimit(CHECK_BYTES)) {
      checkedBytes = bytes + CHECK_BYTES;
    }
    return bytes < Math.min(checkedBytes, maxBytes()) ? State.READING : State.FULL;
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
    reservation.tick(state != State.FULL && connection.isStoppedByClient());
    update();
    fullMs = state == State.FULL ? fullMs + Reservation.TICK_MS : 0;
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
