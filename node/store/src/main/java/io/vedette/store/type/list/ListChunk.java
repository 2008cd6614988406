package io.vedette.store.type.list;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.keyspace.layout.HeapLayout;
import io.vedette.store.keyspace.layout.SplitBytes;
import io.vedette.store.type.packed.PackedElement;
import io.vedette.store.type.packed.PackedList;
import java.util.Arrays;

/**
 * One chunk of a large list. It holds listpack elements, without the header and terminator, in an
 * array that can have free space on both sides. Positions are indexes into the array.
 */
sealed class ListChunk permits LargeElementChunk {
  /** The size of a listpack's header and terminator. */
  static final int LISTPACK_BYTES = 7;

  private static final int OBJECT_BYTES = 32;
  static final int MIN_ROOM = 64;

  /** The list's copy-on-write generation when the chunk was created; see {@link ListChunks}. */
  final int epoch;

  byte[] bytes;
  int start;
  int end;
  int count;

  /** Creates a chunk from encoded elements. The array is not copied. */
  ListChunk(int epoch, byte[] bytes, int start, int end, int count) {
    this.epoch = epoch;
    this.bytes = bytes;
    this.start = start;
    this.end = end;
    this.count = count;
  }

  /** Creates a chunk with one element. */
  static ListChunk of(int epoch, byte[] source, int offset, int length) {
    if (SplitBytes.isLarge(length)) {
      return new LargeElementChunk(epoch, SplitBytes.copyOf(source, offset, length));
    }
    byte[] bytes = new byte[PackedElement.bytesFor(source, offset, length)];
    PackedElement.write(bytes, 0, source, offset, length);
    return new ListChunk(epoch, bytes, 0, bytes.length, 1);
  }

  ListChunk copy(int inEpoch) {
    return new ListChunk(inEpoch, bytes.clone(), start, end, count);
  }

  int listpackBytes() {
    return end - start + LISTPACK_BYTES;
  }

  long memoryBytes() {
    return OBJECT_BYTES + HeapLayout.arrayBytes(bytes.length);
  }

  /** Replies with the element at a position. */
  void reply(ReplyBuffer reply, int at) {
    PackedList.reply(reply, bytes, at);
  }

  /** Returns a copy of the element at a position. */
  byte[] text(int at) {
    return PackedList.text(bytes, at);
  }

  boolean matches(ListPattern pattern, int at) {
    return pattern.matches(bytes, at);
  }

  /** Returns the position of the element at this index, which must exist. */
  int place(int index) {
    if (index < count / 2) {
      int at = start;
      for (int i = 0; i < index; i++) {
        at += PackedElement.bytesAt(bytes, at);
      }
      return at;
    }
    int at = end;
    for (int i = count; i > index; i--) {
      at = PackedElement.before(bytes, at);
    }
    return at;
  }

  /**
   * Inserts an element at a position, which may be the end.
   *
   * @param maxCapacity the array size beyond which no spare capacity is allocated
   */
  void insert(int at, byte[] source, int offset, int length, long maxCapacity) {
    int size = PackedElement.bytesFor(source, offset, length);
    int place = open(at, size, maxCapacity);
    PackedElement.write(bytes, place, source, offset, length);
    count++;
  }

  /** Replaces the element at a position. */
  void replace(int at, byte[] source, int offset, int length, long maxCapacity) {
    int size = PackedElement.bytesFor(source, offset, length);
    int old = PackedElement.bytesAt(bytes, at);
    int place = at;
    if (size > old) {
      place = open(at, size - old, maxCapacity);
    } else if (size < old) {
      place = close(at, at + old - size);
    }
    PackedElement.write(bytes, place, source, offset, length);
  }

  /** Deletes the elements between two positions; returns the position of the next element. */
  int delete(int from, int to, int elements) {
    count -= elements;
    return close(from, to);
  }

  /** Opens a gap by moving the shorter side; returns the gap's position. */
  private int open(int at, int size, long maxCapacity) {
    int front = at - start;
    int back = end - at;
    boolean atFront = front < back;
    if (atFront && start >= size) {
      System.arraycopy(bytes, start, bytes, start - size, front);
      start -= size;
      return at - size;
    }
    if (!atFront && bytes.length - end >= size) {
      System.arraycopy(bytes, at, bytes, at + size, back);
      end += size;
      return at;
    }
    int needed = Math.addExact(end - start, size);
    long room = Math.clamp(maxCapacity - needed, 0, Math.max(needed, MIN_ROOM));
    byte[] made = new byte[Math.toIntExact(needed + room)];
    int from = atFront ? (int) room : 0;
    System.arraycopy(bytes, start, made, from, front);
    System.arraycopy(bytes, at, made, from + front + size, back);
    bytes = made;
    start = from;
    end = from + needed;
    return from + front;
  }

  /** Removes a range by moving the shorter side; returns the position of the following bytes. */
  private int close(int from, int to) {
    int front = from - start;
    int back = end - to;
    if (front < back) {
      System.arraycopy(bytes, start, bytes, start + to - from, front);
      start += to - from;
      return to;
    }
    System.arraycopy(bytes, to, bytes, from, back);
    end -= to - from;
    return from;
  }

  /** Moves the elements from this position onward to a new chunk. */
  ListChunk splitOff(int at, int index) {
    ListChunk tail =
        new ListChunk(epoch, Arrays.copyOfRange(bytes, at, end), 0, end - at, count - index);
    end = at;
    count = index;
    return tail;
  }

  /** Adds all elements of the chunk that follows. */
  void append(ListChunk next) {
    int more = next.end - next.start;
    byte[] made = new byte[end - start + more];
    System.arraycopy(bytes, start, made, 0, end - start);
    System.arraycopy(next.bytes, next.start, made, end - start, more);
    bytes = made;
    start = 0;
    end = made.length;
    count += next.count;
  }

  /** Releases spare capacity. */
  void trim() {
    if (end - start < bytes.length) {
      bytes = Arrays.copyOfRange(bytes, start, end);
      end -= start;
      start = 0;
    }
  }

  byte[] toListpack() {
    int size = listpackBytes();
    byte[] list = new byte[size];
    for (int i = 0; i < 4; i++) {
      list[i] = (byte) (size >>> 8 * i);
    }
    int shown = Math.min(count, 0xFFFF);
    list[4] = (byte) shown;
    list[5] = (byte) (shown >>> 8);
    copyElementsTo(list, 6);
    list[size - 1] = (byte) 0xFF;
    return list;
  }

  /** Copies the encoded elements to an array. */
  void copyElementsTo(byte[] target, int at) {
    System.arraycopy(bytes, start, target, at, end - start);
  }
}
