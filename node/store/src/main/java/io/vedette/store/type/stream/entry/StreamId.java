package io.vedette.store.type.stream.entry;

import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ReplyBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A stream entry ID, written as {@code ms-seq}. Both parts are unsigned.
 *
 * @param ms Unix milliseconds, unless the client chose another value
 * @param seq the sequence number within the millisecond
 */
public record StreamId(long ms, long seq) implements Comparable<StreamId> {
  /** Below every entry's id. */
  public static final StreamId MIN = new StreamId(0, 0);

  public static final StreamId MAX = new StreamId(-1, -1);

  /** The size of an ID in binary form. */
  public static final int BYTES = 16;

  /** The maximum length of an ID as text. */
  public static final int MAX_TEXT_LENGTH = 41;

  static int compare(long ms, long seq, long otherMs, long otherSeq) {
    int byTime = Long.compareUnsigned(ms, otherMs);
    return byTime != 0 ? byTime : Long.compareUnsigned(seq, otherSeq);
  }

  @Override
  public int compareTo(StreamId other) {
    return compare(ms, seq, other.ms, other.seq);
  }

  /** Whether this is {@link #MIN}, which also means "no entry". */
  public boolean isZero() {
    return (ms | seq) == 0;
  }

  public boolean isMax() {
    return (ms & seq) == -1;
  }

  /** Returns the next ID; throws for {@link #MAX}. */
  public StreamId next() {
    if (isMax()) {
      throw new IllegalStateException("the maximum stream ID has no successor");
    }
    return seq == -1 ? new StreamId(ms + 1, 0) : new StreamId(ms, seq + 1);
  }

  /** Returns the previous ID; throws for {@link #MIN}. */
  public StreamId previous() {
    if (isZero()) {
      throw new IllegalStateException("the minimum stream ID has no predecessor");
    }
    return seq == 0 ? new StreamId(ms - 1, -1) : new StreamId(ms, seq - 1);
  }

  /** Writes an ID in big endian, so that byte order matches ID order. */
  public static void writeBytes(long ms, long seq, byte[] target) {
    for (int i = 0; i < Long.BYTES; i++) {
      target[i] = (byte) (ms >>> 56 - 8 * i);
      target[Long.BYTES + i] = (byte) (seq >>> 56 - 8 * i);
    }
  }

  /** Writes an ID as text and returns the index after it. */
  public static int write(long ms, long seq, char separator, byte[] target, int at) {
    int end = writeUnsigned(ms, target, at);
    target[end] = (byte) separator;
    return writeUnsigned(seq, target, end + 1);
  }

  private static int writeUnsigned(long n, byte[] target, int at) {
    if (n >= 0) {
      return Decimal.write(n, target, at);
    }
    byte[] digits = Long.toUnsignedString(n).getBytes(StandardCharsets.ISO_8859_1);
    System.arraycopy(digits, 0, target, at, digits.length);
    return at + digits.length;
  }

  public byte[] text() {
    byte[] text = new byte[MAX_TEXT_LENGTH];
    return Arrays.copyOf(text, write(ms, seq, '-', text, 0));
  }

  /** Replies with the text as a bulk string. */
  public void reply(ReplyBuffer reply) {
    byte[] text = new byte[MAX_TEXT_LENGTH];
    reply.bulk(text, 0, write(ms, seq, '-', text, 0));
  }

  @Override
  public String toString() {
    return Long.toUnsignedString(ms) + '-' + Long.toUnsignedString(seq);
  }
}
