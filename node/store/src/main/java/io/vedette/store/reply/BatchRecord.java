package io.vedette.store.reply;

import io.vedette.protocol.resp.ReplyBuffer;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Encodes the replies of a batch as one of the {@link ReplyRecords}. Equal replies to consecutive
 * numbers form one run. All numbers after the ID are unsigned LEB128.
 *
 * <pre>
 * B id acknowledged run...
 *
 * run: first number - the number before it, position - number, length, bytes, count
 * </pre>
 *
 * <p>The number before the first run is {@code acknowledged}.
 */
public final class BatchRecord {
  private static final int MAX_VARINT_BYTES = 10;
  private static final int DIGIT_BITS = 7;
  private static final int DIGIT_MASK = 0x7f;

  private final ReplyBuffer body = new ReplyBuffer();
  private final ByteBuffer digits = ByteBuffer.allocate(MAX_VARINT_BYTES);

  /**
   * Moves a socket's buffered replies to the table, and writes the equivalent replication command.
   */
  public void drain(NumberedCommands commands, ReplyTable table, ReplyBuffer command) {
    long id = commands.sequenceId();
    long last = commands.acknowledged();
    body.raw(ReplyRecords.STREAM_PREFIX);
    digits.clear().put(ReplyRecords.BATCH).putLong(id);
    body.raw(digits.array(), 0, digits.position());
    writeVarint(last);
    ReplyQueue replies = commands.unlogged();
    while (!replies.isEmpty()) {
      long first = replies.number();
      long delay = replies.position() - first;
      int length = replies.length();
      writeVarint(first - last);
      writeVarint(delay);
      writeVarint(length);
      body.raw(replies.bytes(), replies.offset(), length);
      do {
        last = replies.number();
        table.add(id, last, last + delay, replies.bytes(), replies.offset(), length);
        replies.remove();
      } while (continuesRun(replies, last + 1, delay, length));
      writeVarint(last - first + 1);
    }
    command.array(3);
    command.bulk(ReplyRecords.REPLCONF);
    command.bulk(ReplyRecords.CAPA);
    command.bulk(body.bytes(), 0, body.size());
    body.clear();
  }

  private boolean continuesRun(ReplyQueue replies, long number, long delay, int length) {
    if (replies.isEmpty() || replies.number() != number || replies.position() != number + delay) {
      return false;
    }
    int from = replies.offset();
    int end = body.size();
    return Arrays.equals(
        replies.bytes(), from, from + replies.length(), body.bytes(), end - length, end);
  }

  /** Applies the part of a record that follows its ID. */
  static void apply(ByteBuffer in, long id, ReplyTable table) {
    long last = readVarint(in);
    table.acknowledge(id, last);
    while (in.hasRemaining()) {
      long first = last + readVarint(in);
      long delay = readVarint(in);
      int length = (int) readVarint(in);
      int offset = in.arrayOffset() + in.position();
      in.position(in.position() + length);
      last = first + readVarint(in) - 1;
      for (long number = first; number <= last; number++) {
        table.add(id, number, number + delay, in.array(), offset, length);
      }
    }
  }

  private void writeVarint(long value) {
    digits.clear();
    long rest = value;
    for (; rest >>> DIGIT_BITS != 0; rest >>>= DIGIT_BITS) {
      digits.put((byte) (rest | ~DIGIT_MASK));
    }
    digits.put((byte) rest);
    body.raw(digits.array(), 0, digits.position());
  }

  static long readVarint(ByteBuffer in) {
    long value = 0;
    for (int shift = 0; ; shift += DIGIT_BITS) {
      byte digit = in.get();
      value |= (long) (digit & DIGIT_MASK) << shift;
      if (digit >= 0) {
        return value;
      }
    }
  }
}
