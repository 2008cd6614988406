package io.vedette.node.proxy.socket;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.vedette.offheap.PagedBytes;
import io.vedette.transport.OutputMemory;
import io.vedette.transport.PagesBuf;

/** Collects what a client is sent in one loop iteration, so that it takes one flush. */
final class UnflushedOutput {
  private static final int INITIAL_BYTES = 512;

  /** A buffer does not grow beyond this size, because growing copies it. */
  private static final int MAX_BUFFER_BYTES = 128 * 1024;

  private final Channel channel;
  private ByteBuf buffer;
  private long totalBytes;

  UnflushedOutput(Channel channel) {
    this.channel = channel;
  }

  boolean isEmpty() {
    return totalBytes == 0;
  }

  /** Returns the bytes that have not been written to the channel. */
  int bufferedBytes() {
    return buffer == null ? 0 : buffer.readableBytes();
  }

  void append(byte[] bytes, int from, int length) {
    if (bufferedBytes() + length > MAX_BUFFER_BYTES) {
      writeBuffer();
    }
    if (buffer == null) {
      buffer = channel.alloc().directBuffer(Math.max(INITIAL_BYTES, length));
    }
    buffer.writeBytes(bytes, from, length);
    totalBytes += length;
  }

  void append(PagedBytes pages) {
    writeBuffer();
    PagesBuf.write(channel, pages, 0, pages.length());
    totalBytes += pages.length();
  }

  void appendBroadcast(OutputMemory memory, byte[] bytes, int from, int length) {
    writeBuffer();
    memory.writeBroadcast(bytes, from, length);
    totalBytes += length;
  }

  /** Writes the rest to the channel, and returns the size of all output since the last call. */
  long write() {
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
    if (unsent != null && unsent.size() > 1 && full.writableBytes() > full.readableBytes() / 4) {
      // The buffer may wait for long, and only its content is counted.
      channel.write(full.copy(), channel.voidPromise());
      full.release();
    } else {
      channel.write(full, channel.voidPromise());
    }
  }

  void discard() {
    totalBytes = 0;
    if (buffer != null) {
      buffer.release();
      buffer = null;
    }
  }
}
