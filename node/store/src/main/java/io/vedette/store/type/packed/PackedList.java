package io.vedette.store.type.packed;

import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.keyspace.layout.ArraySource;
import java.util.Arrays;

/**
 * Reads and edits a listpack that extends from a base offset to the end of an array.
 *
 * <p>A position is the array index at which an element starts; {@link #NONE} means no element. An
 * edit returns the array that holds the result: the same array if the bytes fit, or else one from
 * an {@link ArraySource} with a copy of the bytes before the base. An edit invalidates earlier
 * positions unless stated otherwise.
 *
 * <p>The format is Redis's listpack: size (4 bytes), count (2 bytes; 65535 means unknown), the
 * elements, and {@code ff}.
 */
public final class PackedList {
  /** The position for no element: out of range or not found. */
  public static final int NONE = -1;

  /** The maximum size of a listpack, as in Redis. */
  public static final long MAX_BYTES = 1L << 30;

  private static final int HEADER_BYTES = 6;
  private static final int COUNT_AT = 4;
  private static final int UNKNOWN_COUNT = 0xFFFF;
  private static final byte END = (byte) 0xFF;

  private PackedList() {}

  /** A list without elements, with its base at 0. */
  public static byte[] empty() {
    return new byte[] {HEADER_BYTES + 1, 0, 0, 0, 0, 0, END};
  }

  public static int count(byte[] bytes, int base) {
    int announced = announced(bytes, base);
    if (announced != UNKNOWN_COUNT) {
      return announced;
    }
    int count = 0;
    for (int at = first(bytes, base); at != NONE; at = next(bytes, at)) {
      count++;
    }
    return count;
  }

  private static int announced(byte[] bytes, int base) {
    return bytes[base + COUNT_AT] & 0xFF | (bytes[base + COUNT_AT + 1] & 0xFF) << 8;
  }

  // ---- positions

  public static int first(byte[] bytes, int base) {
    return elementOrNone(bytes, base + HEADER_BYTES);
  }

  public static int last(byte[] bytes, int base) {
    return previous(bytes, base, bytes.length - 1);
  }

  /** Returns the position of the next element, or {@link #NONE}. */
  public static int next(byte[] bytes, int at) {
    return elementOrNone(bytes, at + PackedElement.bytesAt(bytes, at));
  }

  /** Returns the position of the previous element, or {@link #NONE}. */
  public static int previous(byte[] bytes, int base, int at) {
    return at == base + HEADER_BYTES ? NONE : PackedElement.before(bytes, at);
  }

  private static int elementOrNone(byte[] bytes, int at) {
    return bytes[at] == END ? NONE : at;
  }

  /** Returns the position of the element at an index. Negative indexes count from the end. */
  public static int at(byte[] bytes, int base, long index) {
    int count = announced(bytes, base);
    boolean known = count != UNKNOWN_COUNT;
    if (known && (index >= count || index < -count)) {
      return NONE;
    }
    long fromStart = index < 0 && known ? index + count : index;
    boolean backwards = index < 0 ? !known || fromStart > count / 2 : known && index > count / 2;
    if (!backwards) {
      int at = first(bytes, base);
      for (long i = 0; i < fromStart && at != NONE; i++) {
        at = next(bytes, at);
      }
      return at;
    }
    long fromEnd = index < 0 ? -index - 1 : count - 1 - index;
    int at = last(bytes, base);
    for (long i = 0; i < fromEnd && at != NONE; i++) {
      at = previous(bytes, base, at);
    }
    return at;
  }

  /**
   * Returns the position of the first element with this content.
   *
   * @param from the start position; may be {@link #NONE}
   * @param skip the number of elements to skip after each comparison
   */
  public static int find(byte[] bytes, int from, int skip, byte[] text, int offset, int length) {
    boolean isNumber = Decimal.isLong(text, offset, length);
    long number = isNumber ? Decimal.parse(text, offset, length) : 0;
    for (int at = from; at != NONE; ) {
      if (isNumber
          ? PackedElement.isInteger(bytes, at) && PackedElement.integer(bytes, at) == number
          : isString(bytes, at, text, offset, length)) {
        return at;
      }
      at = next(bytes, at);
      for (int i = 0; i < skip && at != NONE; i++) {
        at = next(bytes, at);
      }
    }
    return NONE;
  }

  private static boolean isString(byte[] bytes, int at, byte[] text, int offset, int length) {
    if (PackedElement.isInteger(bytes, at) || PackedElement.stringLength(bytes, at) != length) {
      return false;
    }
    int from = PackedElement.stringOffset(bytes, at);
    // Names in one collection often have the same length and prefix.
    return length == 0
        || bytes[from + length - 1] == text[offset + length - 1]
            && Arrays.equals(bytes, from, from + length, text, offset, offset + length);
  }

  // ---- elements

  /** Whether an element is stored as a number, which {@link #integer} reads. */
  public static boolean isInteger(byte[] bytes, int at) {
    return PackedElement.isInteger(bytes, at);
  }

  /** Returns the value of an {@linkplain #isInteger integer} element. */
  public static long integer(byte[] bytes, int at) {
    return PackedElement.integer(bytes, at);
  }

  /** Returns the offset of a string element's content. */
  public static int stringOffset(byte[] bytes, int at) {
    return PackedElement.stringOffset(bytes, at);
  }

  /** Returns the length of a string element's content. */
  public static int stringLength(byte[] bytes, int at) {
    return PackedElement.stringLength(bytes, at);
  }

  /** Returns the length of a string or integer element as text. */
  public static int textLength(byte[] bytes, int at) {
    return isInteger(bytes, at) ? Decimal.length(integer(bytes, at)) : stringLength(bytes, at);
  }

  /** Whether an element has this text. */
  public static boolean hasText(byte[] bytes, int at, byte[] text, int offset, int length) {
    if (isInteger(bytes, at)) {
      return Decimal.isLong(text, offset, length)
          && Decimal.parse(text, offset, length) == integer(bytes, at);
    }
    return isString(bytes, at, text, offset, length);
  }

  /** A copy of an element's text. */
  public static byte[] text(byte[] bytes, int at) {
    if (isInteger(bytes, at)) {
      long number = integer(bytes, at);
      byte[] text = new byte[Decimal.length(number)];
      Decimal.write(number, text, 0);
      return text;
    }
    int from = stringOffset(bytes, at);
    return Arrays.copyOfRange(bytes, from, from + stringLength(bytes, at));
  }

  /** Replies with an element as a bulk string. */
  public static void reply(ReplyBuffer reply, byte[] bytes, int at) {
    if (isInteger(bytes, at)) {
      reply.bulkLong(integer(bytes, at));
    } else {
      reply.bulk(bytes, stringOffset(bytes, at), stringLength(bytes, at));
    }
  }

  // ---- edits

  /** Appends two elements: a field and its value, or a member and its score. */
  public static byte[] append(
      ArraySource arrays,
      byte[] bytes,
      int base,
      byte[] first,
      int firstOffset,
      int firstLength,
      byte[] second,
      int secondOffset,
      int secondLength) {
    int more =
        PackedElement.bytesFor(first, firstOffset, firstLength)
            + PackedElement.bytesFor(second, secondOffset, secondLength);
    int end = bytes.length - 1;
    byte[] edited = splice(arrays, bytes, base, end, 0, more, 2);
    int at = PackedElement.write(edited, end, first, firstOffset, firstLength);
    PackedElement.write(edited, at, second, secondOffset, secondLength);
    return edited;
  }

  /** Inserts an element at a position, which stays valid. {@link #NONE} appends. */
  public static byte[] insert(
      ArraySource arrays, byte[] bytes, int base, int at, byte[] text, int offset, int length) {
    int place = at == NONE ? bytes.length - 1 : at;
    int more = PackedElement.bytesFor(text, offset, length);
    byte[] edited = splice(arrays, bytes, base, place, 0, more, 1);
    PackedElement.write(edited, place, text, offset, length);
    return edited;
  }

  /** Inserts a number, like text. */
  public static byte[] insert(byte[] bytes, int base, int at, long number) {
    int place = at == NONE ? bytes.length - 1 : at;
    byte[] edited =
        splice(ArraySource.NEW, bytes, base, place, 0, PackedElement.bytesFor(number), 1);
    PackedElement.write(edited, place, number);
    return edited;
  }

  /** Replaces the element at a position, which stays valid. */
  public static byte[] replace(
      ArraySource arrays, byte[] bytes, int base, int at, byte[] text, int offset, int length) {
    int more = PackedElement.bytesFor(text, offset, length);
    byte[] edited = splice(arrays, bytes, base, at, PackedElement.bytesAt(bytes, at), more, 0);
    PackedElement.write(edited, at, text, offset, length);
    return edited;
  }

  /** Replaces an element with a number, like with text. */
  public static byte[] replace(byte[] bytes, int base, int at, long number) {
    int more = PackedElement.bytesFor(number);
    byte[] edited =
        splice(ArraySource.NEW, bytes, base, at, PackedElement.bytesAt(bytes, at), more, 0);
    PackedElement.write(edited, at, number);
    return edited;
  }

  /**
   * Deletes consecutive elements, which must all exist. The position then refers to the next
   * element or the terminator.
   */
  public static byte[] delete(ArraySource arrays, byte[] bytes, int base, int at, int elements) {
    return splice(arrays, bytes, base, at, skip(bytes, at, elements) - at, 0, -elements);
  }

  /** Moves consecutive elements in place, to before another element. {@link #NONE} is the end. */
  public static void move(byte[] bytes, int at, int elements, int before) {
    int end = skip(bytes, at, elements);
    int target = before == NONE ? bytes.length - 1 : before;
    if (target == end) {
      return;
    }
    byte[] moved = Arrays.copyOfRange(bytes, at, end);
    if (target < at) {
      System.arraycopy(bytes, target, bytes, target + moved.length, at - target);
    } else {
      System.arraycopy(bytes, end, bytes, at, target - end);
      target -= moved.length;
    }
    System.arraycopy(moved, 0, bytes, target, moved.length);
  }

  /** Returns the index after this many elements, which can be that of the terminator. */
  static int skip(byte[] bytes, int from, int elements) {
    int at = from;
    for (int i = 0; i < elements; i++) {
      at += PackedElement.bytesAt(bytes, at);
    }
    return at;
  }

  /** Whether a position refers to an element and not the terminator, after {@link #delete}. */
  public static boolean isElement(byte[] bytes, int at) {
    return bytes[at] != END;
  }

  /** Replaces a range with a gap, which the caller must fill. */
  static byte[] splice(
      ArraySource arrays,
      byte[] bytes,
      int base,
      int at,
      int removedBytes,
      int addedBytes,
      int addedElements) {
    if (removedBytes == addedBytes && addedElements == 0) {
      return bytes;
    }
    int count = announced(bytes, base);
    int length = Math.addExact(bytes.length - removedBytes, addedBytes);
    byte[] edited = arrays.buffer(length);
    System.arraycopy(bytes, 0, edited, 0, at);
    int behind = at + removedBytes;
    System.arraycopy(bytes, behind, edited, at + addedBytes, bytes.length - behind);
    int size = length - base;
    edited[base] = (byte) size;
    edited[base + 1] = (byte) (size >>> 8);
    edited[base + 2] = (byte) (size >>> 16);
    edited[base + 3] = (byte) (size >>> 24);
    int newCount = count == UNKNOWN_COUNT ? count : Math.min(count + addedElements, UNKNOWN_COUNT);
    edited[base + COUNT_AT] = (byte) newCount;
    edited[base + COUNT_AT + 1] = (byte) (newCount >>> 8);
    return edited;
  }
}
