package io.vedette.store.reply;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A queue of {@link RecordedReply} values packed into one reused array, so that recording a reply
 * allocates no object. The accessors describe the oldest reply.
 */
final class ReplyQueue {
  private static final int LENGTH_OFFSET = 2 * Long.BYTES;
  private static final int HEAD_BYTES = LENGTH_OFFSET + Integer.BYTES;
  private static final int MAX_IDLE_BYTES = 64 * 1024;

  /**
   * The queued entries, between the buffer's position and limit. Each holds the reply's number,
   * position, length and bytes.
   */
  private ByteBuffer entries = ByteBuffer.allocate(0);

  private long memoryBytes;
  private long newestNumber;

  boolean isEmpty() {
    return !entries.hasRemaining();
  }

  long memoryBytes() {
    return memoryBytes;
  }

  /** Returns 0 if the queue is empty. */
  long newestNumber() {
    return isEmpty() ? 0 : newestNumber;
  }

  long number() {
    return entries.getLong(entries.position());
  }

  long position() {
    return entries.getLong(entries.position() + Long.BYTES);
  }

  byte[] bytes() {
    return entries.array();
  }

  int offset() {
    return entries.position() + HEAD_BYTES;
  }

  int length() {
    return entries.getInt(entries.position() + LENGTH_OFFSET);
  }

  void add(long number, long position, byte[] bytes, int offset, int length) {
    int size = HEAD_BYTES + length;
    if (entries.capacity() - entries.limit() < size) {
      int wanted = 2 * entries.remaining() + size;
      if (wanted > entries.capacity()) {
        resize(wanted + wanted / 2);
      } else {
        entries.compact().flip();
      }
    }
    int at = entries.limit();
    entries.limit(at + size).putLong(at, number).putLong(at + Long.BYTES, position);
    entries.putInt(at + LENGTH_OFFSET, length).put(at + HEAD_BYTES, bytes, offset, length);
    memoryBytes += RecordedReply.OVERHEAD_BYTES + length;
    newestNumber = number;
  }

  void remove() {
    memoryBytes -= RecordedReply.OVERHEAD_BYTES + length();
    entries.position(offset() + length());
    if (entries.capacity() > MAX_IDLE_BYTES && entries.remaining() < entries.capacity() / 8) {
      resize(Math.max(MAX_IDLE_BYTES, 2 * entries.remaining()));
    }
  }

  /** Removes the replies that the proxy has received once it acknowledges this number. */
  void acknowledge(long number) {
    while (!isEmpty() && position() <= number) {
      remove();
    }
  }

  private void resize(int capacityBytes) {
    entries = ByteBuffer.allocate(capacityBytes).put(entries).flip();
  }

  List<RecordedReply> toList() {
    List<RecordedReply> all = new ArrayList<>();
    int head = entries.position();
    while (!isEmpty()) {
      int end = offset() + length();
      all.add(new RecordedReply(number(), position(), Arrays.copyOfRange(bytes(), offset(), end)));
      entries.position(end);
    }
    entries.position(head);
    return all;
  }
}
