package io.vedette.protocol.rdb;

import io.vedette.protocol.rdb.error.RdbException;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * Buffers RDB input for incremental parsing. Each read returns a complete item, or records how many
 * bytes it needs and throws {@link Underflow}.
 *
 * <p>The buffer grows only with the bytes received, never with a declared length.
 */
public final class RdbInput {
  /** Signals that more bytes are needed. It is routine, so it has no stack trace. */
  public static final class Underflow extends Exception {
    private static final long serialVersionUID = 1L;

    private Underflow() {
      super("more bytes are needed", null, false, false);
    }
  }

  /** The initial buffer size. The buffer grows for larger items. */
  private static final int FIRST_BYTES = 64 * 1024;

  private static final Underflow UNDERFLOW = new Underflow();

  private byte[] buffer;
  private int limit;
  private int position;
  private int itemStart;
  private long neededBytes;
  private IntConsumer beforeExpansion = _ -> {};

  /**
   * The parts of the current entry that are not kept. It is a set because an item is read again
   * after an underflow.
   */
  private final Set<String> skipped = new LinkedHashSet<>();

  RdbInput() {
    buffer = new byte[FIRST_BYTES];
  }

  /** Wraps complete input, which must not change. */
  RdbInput(byte[] bytes, int offset, int length) {
    buffer = bytes;
    position = offset;
    itemStart = offset;
    limit = offset + length;
  }

  /** Reports the size of each compressed string before it is allocated. The action may throw. */
  void beforeExpansion(IntConsumer action) {
    beforeExpansion = action;
  }

  void append(byte[] source, int offset, int length) {
    if (buffer.length - limit < length) {
      ensureCapacity(length);
    }
    System.arraycopy(source, offset, buffer, limit, length);
    limit += length;
  }

  private void ensureCapacity(int length) {
    int kept = limit - itemStart;
    byte[] target =
        kept + length <= buffer.length
            ? buffer
            : new byte[Math.max(kept + length, buffer.length * 2)];
    System.arraycopy(buffer, itemStart, target, 0, kept);
    buffer = target;
    position -= itemStart;
    limit = kept;
    itemStart = 0;
  }

  /** Whether enough bytes have arrived to retry the incomplete item. */
  boolean hasNeededBytes() {
    return limit - itemStart >= neededBytes;
  }

  /** Marks the current item as consumed. */
  void commit() {
    itemStart = position;
    neededBytes = 1;
  }

  /** Sets a checkpoint within a value. After an underflow, the decoder resumes here. */
  public void mark() {
    commit();
  }

  /** Records that a part of the current entry was read but is not kept. */
  public void markSkipped(String what) {
    skipped.add(what);
  }

  /** Returns and clears the descriptions of the {@linkplain #markSkipped skipped} parts. */
  List<String> takeSkipped() {
    if (skipped.isEmpty()) {
      return Collections.emptyList();
    }
    List<String> all = List.copyOf(skipped);
    skipped.clear();
    return all;
  }

  int itemStart() {
    return itemStart;
  }

  /** Goes back to the start of the item, or to its last mark. */
  void rollBack() {
    position = itemStart;
  }

  byte[] buffer() {
    return buffer;
  }

  int position() {
    return position;
  }

  int limit() {
    return limit;
  }

  private void need(long bytes) throws Underflow {
    if (limit - position < bytes) {
      neededBytes = position - itemStart + bytes;
      throw UNDERFLOW;
    }
  }

  /** Reads an unsigned byte. */
  public int byte1() throws Underflow {
    need(1);
    return buffer[position++] & 0xFF;
  }

  /** Reads raw bytes into a new array. */
  byte[] bytes(int count) throws Underflow {
    need(count);
    position += count;
    return Arrays.copyOfRange(buffer, position - count, position);
  }

  /** Reads an unsigned integer of {@code width} bytes. */
  public long littleEndian(int width) throws Underflow {
    need(width);
    long value = 0;
    for (int i = 0; i < width; i++) {
      value |= (buffer[position++] & 0xFFL) << 8 * i;
    }
    return value;
  }

  private long bigEndian(int width) throws Underflow {
    need(width);
    long value = 0;
    for (int i = 0; i < width; i++) {
      value = value << 8 | buffer[position++] & 0xFFL;
    }
    return value;
  }

  /** Reads a non-negative length or count. */
  public long length() throws RdbException, Underflow {
    int first = byte1();
    if (first >>> 6 == RdbFormat.LENGTH_ENCODED) {
      throw new RdbException("Found an encoded string where a length was expected");
    }
    return length(first);
  }

  /** Reads a length-encoded number that may use all 64 bits. */
  public long unsigned64() throws RdbException, Underflow {
    int first = byte1();
    if (first == RdbFormat.LENGTH_64_BITS_MARK) {
      return bigEndian(8);
    }
    position--;
    return length();
  }

  private long length(int first) throws RdbException, Underflow {
    return switch (first >>> 6) {
      case RdbFormat.LENGTH_6_BITS -> first & 0x3F;
      case RdbFormat.LENGTH_14_BITS -> (first & 0x3F) << 8 | byte1();
      default -> wideLength(first);
    };
  }

  private long wideLength(int first) throws RdbException, Underflow {
    long length =
        switch (first) {
          case RdbFormat.LENGTH_32_BITS_MARK -> bigEndian(4);
          case RdbFormat.LENGTH_64_BITS_MARK -> bigEndian(8);
          default -> throw new RdbException("Unknown length encoding " + first);
        };
    if (length < 0) {
      throw new RdbException("Length exceeds 2^63");
    }
    return length;
  }

  /** Reads a string. {@code out} then points into the input buffer or to a new array. */
  public void string(Slice out) throws RdbException, Underflow {
    int first = byte1();
    if (first >>> 6 != RdbFormat.LENGTH_ENCODED) {
      int length = checkedSize(length(first));
      need(length);
      out.set(buffer, position, length);
      position += length;
      return;
    }
    switch (first & 0x3F) {
      case RdbFormat.ENCODED_INT8 -> text((byte) littleEndian(1), out);
      case RdbFormat.ENCODED_INT16 -> text((short) littleEndian(2), out);
      case RdbFormat.ENCODED_INT32 -> text((int) littleEndian(4), out);
      case RdbFormat.ENCODED_LZF -> compressed(out);
      default -> throw new RdbException("Unknown string encoding " + (first & 0x3F));
    }
  }

  /** Points {@code out} to the next {@code width} bytes, without copying them. */
  public void raw(int width, Slice out) throws Underflow {
    need(width);
    out.set(buffer, position, width);
    position += width;
  }

  private static void text(int number, Slice out) {
    String digits = Integer.toString(number);
    byte[] bytes = new byte[digits.length()];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) digits.charAt(i);
    }
    out.set(bytes, 0, bytes.length);
  }

  private void compressed(Slice out) throws RdbException, Underflow {
    int size = checkedSize(length());
    int expandedSize = checkedSize(length());
    // LZF expands 3 bytes to at most 264, so reject impossible sizes before allocating.
    if (expandedSize > size * 100L) {
      throw new RdbException("Invalid LZF compressed string");
    }
    need(size);
    beforeExpansion.accept(expandedSize);
    byte[] expanded = new byte[expandedSize];
    Lzf.expand(buffer, position, size, expanded);
    position += size;
    out.set(expanded, 0, expandedSize);
  }

  private static int checkedSize(long bytes) throws RdbException {
    if (bytes > RdbFormat.MAX_STRING_BYTES) {
      throw new RdbException("A string of " + bytes + " bytes exceeds the maximum length");
    }
    return (int) bytes;
  }

  /** Reads a string into a new array. */
  public byte[] string() throws RdbException, Underflow {
    Slice slice = new Slice();
    string(slice);
    return slice.bytes == buffer
        ? Arrays.copyOfRange(buffer, slice.offset, slice.offset + slice.length)
        : slice.bytes;
  }
}
