package io.vedette.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.vedette.offheap.PagedBytes;
import java.nio.ByteBuffer;

/** Collects what a client is sent in one loop iteration, so that it takes one flush. */
public final class UnflushedOutput {
  private static final int INITIAL_BYTES = 512;

  /** A buffer does not grow beyond this size, because growing copies it. */
  private static final int MAX_BUFFER_BYTES = 128 * 1024;

  /**
   * Messages are sent at this size, because a burst to many subscribers would not fit into memory.
   */
  private static final int FLUSH_MESSAGES_BYTES = 12 * 1024;

  private final Channel channel;
  private final OutputMemory memory;
  private boolean hasMessages;
  private ByteBuf buffer;
  private long totalBytes;

  public UnflushedOutput(Channel channel, OutputMemory memory) {
    this.memory = memory;
    this.channel = channel;
  }

  public boolean isEmpty() {
    return totalBytes == 0;
  }

  /** Returns the bytes that have not been written to the channel. */
  public int bufferedBytes() {
    return buffer == null ? 0 : buffer.readableBytes();
  }

  public void append(byte[] bytes, int from, int length) {
    if (bufferedBytes() + length > MAX_BUFFER_BYTES) {
      writeBuffer();
    }
    if (buffer == null) {
      buffer = channel.alloc().directBuffer(Math.max(INITIAL_BYTES, length));
    }
    buffer.writeBytes(bytes, from, length);
    totalBytes += length;
  }

  public void append(PagedBytes pages) {
    writeBuffer();
    PagesBuf.write(channel, pages, 0, pages.length());
    totalBytes += pages.length();
  }

  /**
   * Appends a message that other clients may get too. Subscribers of the same channels collect the
   * same small messages, so they share those as well.
   *
   * @return whether the output should be sent now
   */
  public boolean appendMessage(byte[] bytes, int from, int length) {
    if (length < BroadcastBuffer.MIN_BYTES) {
      append(bytes, from, length);
      hasMessages = true;
    } else {
      writeBuffer();
      memory.writeBroadcast(ByteBuffer.wrap(bytes, from, length), false);
      totalBytes += length;
    }
    return totalBytes >= FLUSH_MESSAGES_BYTES;
  }

  /** Writes the rest to the channel, and returns the size of all output since the last call. */
  public long write() {
    writeBuffer();
    long bytes = totalBytes;
    totalBytes = 0;
    return bytes;
  }

  private void writeBuffer() {
    ByteBuf full = buffer;
    buffer = null;
    if (full == null) {
      return;
    }
    ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
    boolean isShared = hasMessages && full.readableBytes() >= BroadcastBuffer.MIN_BYTES;
    hasMessages = false;
    if (isShared) {
      memory.writeBroadcast(full.nioBuffer(), true);
      full.release();
    } else if (unsent != null
        && unsent.size() > 1
        && full.writableBytes() > full.readableBytes() / 4) {
      // The buffer may wait for long, and only its content is counted.
      channel.write(full.copy(), channel.voidPromise());
      full.release();
    } else {
      channel.write(full, channel.voidPromise());
    }
  }

  public void discard() {
    totalBytes = 0;
    if (buffer != null) {
      buffer.release();
      buffer = null;
    }
  }
}
