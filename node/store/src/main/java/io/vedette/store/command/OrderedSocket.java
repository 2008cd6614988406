package io.vedette.store.command;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.memory.MemoryLedger;
import java.util.ArrayDeque;
import java.util.Arrays;

/**
 * A client socket on which replies can be held back until the writes that they reflect are durable.
 * All later output, from any sender, waits behind a held reply, so the order is preserved. {@link
 * #close} waits as well. Shard's thread only.
 */
public final class OrderedSocket implements ClientSocket {
  /** The size of a client's held replies at which backpressure starts. */
  public static final long MAX_HELD_BYTES = 1024 * 1024;

  /** A held reply, or output that is queued behind one. */
  public static final class Part {
    private byte[] bytes;
    private boolean held;

    private Part(byte[] bytes, boolean held) {
      this.bytes = bytes;
      this.held = held;
    }
  }

  private final ClientSocket connection;
  private ArrayDeque<Part> waiting;
  private long waitingBytes;
  private boolean closing;

  OrderedSocket(ClientSocket connection) {
    this.connection = connection;
  }

  /** Holds a reply until {@link #release}. Replies may be released in any order. */
  public Part hold(byte[] bytes, int offset, int length) {
    if (waiting == null) {
      waiting = new ArrayDeque<>(4);
    }
    return add(bytes, offset, length, true);
  }

  private Part add(byte[] bytes, int offset, int length, boolean held) {
    Part part = new Part(Arrays.copyOfRange(bytes, offset, offset + length), held);
    waiting.add(part);
    waitingBytes += length;
    connection.onOutputHeld();
    return part;
  }

  /** Releases a held reply, and sends all output up to the first reply that is still held. */
  public void release(Part reply) {
    reply.held = false;
    if (!isHolding() || waiting.peek().held) {
      return;
    }
    do {
      Part part = waiting.poll();
      waitingBytes -= part.bytes.length;
      connection.send(part.bytes, 0, part.bytes.length);
    } while (!waiting.isEmpty() && !waiting.peek().held);
    if (closing && waiting.isEmpty()) {
      connection.close();
    }
  }

  /**
   * Replaces each of the held replies with an error, and releases them.
   *
   * @param isMarked whether a push frame tells a proxy that the error is not a script's reply
   */
  public void refuse(Part reply, String error, boolean isMarked) {
    if (isHolding()) {
      byte[] bytes = RefusedReplies.of(reply.bytes, error, isMarked);
      waitingBytes += bytes.length - reply.bytes.length;
      reply.bytes = bytes;
      release(reply);
    }
  }

  private boolean isHolding() {
    return waiting != null && !waiting.isEmpty();
  }

  @Override
  public void send(byte[] bytes, int offset, int length) {
    if (isHolding()) {
      add(bytes, offset, length, false);
    } else {
      connection.send(bytes, offset, length);
    }
  }

  @Override
  public void send(ReplyBuffer replies) {
    if (isHolding() && !MemoryLedger.ofProcess().checkHeldReply(replies.totalBytes())) {
      abort();
    } else if (isHolding()) {
      ClientSocket.super.send(replies);
    } else {
      connection.send(replies);
    }
  }

  @Override
  public void send(PagedBytes pages, int from, int length) {
    if (isHolding()) {
      ClientSocket.super.send(pages, from, length);
    } else {
      connection.send(pages, from, length);
    }
  }

  @Override
  public void sendLater(byte[] bytes, int offset, int length) {
    if (isHolding()) {
      add(bytes, offset, length, false);
    } else {
      connection.sendLater(bytes, offset, length);
    }
  }

  @Override
  public void flush() {
    connection.flush();
  }

  @Override
  public boolean isWritable() {
    return waitingBytes < MAX_HELD_BYTES && connection.isWritable();
  }

  @Override
  public boolean hasOutputCapacity() {
    return waitingBytes < MAX_HELD_BYTES && connection.hasOutputCapacity();
  }

  @Override
  public boolean reserveReply(long bytes) {
    return connection.reserveReply(bytes);
  }

  @Override
  public CommandBatch arriving() {
    return connection.arriving();
  }

  @Override
  public void onInputHandled(int bytes) {
    connection.onInputHandled(bytes);
  }

  @Override
  public long outputBytes() {
    return waitingBytes + connection.outputBytes();
  }

  @Override
  public boolean isEncrypted() {
    return connection.isEncrypted();
  }

  @Override
  public int fileDescriptor() {
    return connection.fileDescriptor();
  }

  @Override
  public void close() {
    if (isHolding()) {
      closing = true;
    } else {
      connection.close();
    }
  }

  @Override
  public void expectClose() {
    if (!isHolding()) {
      connection.expectClose();
    }
  }

  @Override
  public void abort() {
    if (waiting != null) {
      waiting.clear();
      waitingBytes = 0;
    }
    connection.abort();
  }

  public boolean wraps(ClientSocket other) {
    return connection == other;
  }
}
