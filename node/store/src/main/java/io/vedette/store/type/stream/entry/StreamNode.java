package io.vedette.store.type.stream.entry;

import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.keyspace.layout.HeapLayout;
import io.vedette.store.type.packed.PackedElement;
import io.vedette.store.type.packed.PackedList;
import java.util.Arrays;

/**
 * A node of a stream, which holds a run of entries. Their IDs are stored as deltas from the node's
 * ID, and their field names are omitted if they equal the node's. Positions are indexes into the
 * array.
 *
 * <p>The format is Redis's stream listpack. The header has the number of entries, the number of
 * deleted entries, the number of fields, the fields, and 0. Each entry has flags, the time delta,
 * the sequence delta, either the values or the number of fields followed by fields and values, and
 * finally the number of preceding elements in the entry. A deleted entry is only flagged.
 */
public sealed class StreamNode permits LargeEntryNode {
  static final int DELETED = 1;
  static final int SAME_FIELDS = 2;

  static final int HEADER_BYTES = 6;
  private static final int COUNT_AT = 4;
  private static final int UNKNOWN_COUNT = 0xFFFF;
  private static final byte END = (byte) 0xFF;

  /** The flags, both ID deltas and the element count. */
  private static final int FIXED_ELEMENTS = 4;

  /** The entry count, deleted count, field count and terminating 0. */
  private static final int MASTER_ELEMENTS = 4;

  /** An upper bound for the encoding overhead of an element. */
  private static final int ELEMENT_OVERHEAD_BYTES = 10;

  /** A node's capacity doubles up to this size, and then grows by half. */
  private static final int USUAL_BYTES = 4096;

  private static final int MAX_REUSED_BYTES = 2 * USUAL_BYTES;

  private static final int OBJECT_BYTES = 48;

  /** The stream's copy-on-write generation when the node was created; see {@link StreamNodes}. */
  final int epoch;

  public final long ms;
  public final long seq;

  private byte[] bytes;
  private int size;
  private int entries;
  private int deleted;

  private StreamNode(int epoch, long ms, long seq, byte[] bytes, int size) {
    this.epoch = epoch;
    this.ms = ms;
    this.seq = seq;
    this.bytes = bytes;
    this.size = size;
  }

  /** Creates a node that takes over the array of another. */
  StreamNode(StreamNode other) {
    this(other.epoch, other.ms, other.seq, other.bytes, other.size);
    entries = other.entries;
    deleted = other.deleted;
  }

  /**
   * Creates an empty node with the ID and field names of its first entry.
   *
   * @param spare an array that {@link #trim} has released, or null. Reusing it saves the copies of
   *     a growing array, which are three times the node's final size.
   */
  public static StreamNode of(int epoch, StreamId id, EntryFields fields, byte[] spare) {
    int room =
        HEADER_BYTES + 1 + MASTER_ELEMENTS * ELEMENT_OVERHEAD_BYTES + maxEntryBytes(fields, false);
    boolean isReused = spare != null && room <= spare.length && spare.length <= MAX_REUSED_BYTES;
    byte[] bytes = isReused ? spare : new byte[room];
    Arrays.fill(bytes, 0, HEADER_BYTES, (byte) 0);
    StreamNode node = new StreamNode(epoch, id.ms(), id.seq(), bytes, HEADER_BYTES + 1);

    int count = fields.count();
    int at = PackedElement.write(node.bytes, HEADER_BYTES, 0);
    at = PackedElement.write(node.bytes, at, 0);
    at = PackedElement.write(node.bytes, at, count);
    for (int i = 0; i < count; i++) {
      at =
          PackedElement.write(
              node.bytes, at, fields.bytes(), fields.offset(2 * i), fields.length(2 * i));
    }
    at = PackedElement.write(node.bytes, at, 0);
    node.added(at, MASTER_ELEMENTS + count);
    return node;
  }

  /** Wraps a listpack, which must be valid and is not copied. */
  public static StreamNode of(int epoch, StreamId id, byte[] listpack) {
    StreamNode node = new StreamNode(epoch, id.ms(), id.seq(), listpack, listpack.length);
    node.entries = (int) PackedElement.integer(listpack, HEADER_BYTES);
    node.deleted = (int) PackedElement.integer(listpack, node.deletedAt());
    return node;
  }

  StreamNode copy(int inEpoch) {
    byte[] same = Arrays.copyOf(bytes, size);
    StreamNode copy = new StreamNode(inEpoch, ms, seq, same, size);
    copy.entries = entries;
    copy.deleted = deleted;
    return copy;
  }

  long memoryBytes() {
    return OBJECT_BYTES + HeapLayout.arrayBytes(bytes.length);
  }

  // ---- reading

  /** Writes the listpack as an RDB string. */
  public void writeTo(RdbWriter out) {
    out.writeString(bytes, 0, size);
  }

  /** Returns the array to which positions refer. */
  byte[] bytes() {
    return bytes;
  }

  /** Bytes of the listpack. */
  public int size() {
    return size;
  }

  /** Where the last entry ends. */
  int end() {
    return size - 1;
  }

  /** Returns the number of live entries. */
  public int entries() {
    return entries;
  }

  /** Entries that were deleted, but are still in the listpack. */
  public int deleted() {
    return deleted;
  }

  private int deletedAt() {
    return HEADER_BYTES + PackedElement.bytesAt(bytes, HEADER_BYTES);
  }

  /** Returns the position of the field count, which the field names follow. */
  int fieldsAt() {
    int at = deletedAt();
    return at + PackedElement.bytesAt(bytes, at);
  }

  /** Returns the position of the first entry, even if it is deleted. */
  int firstAt() {
    int at = fieldsAt();
    int elements = (int) PackedElement.integer(bytes, at) + 2;
    return skip(at, elements);
  }

  /** Returns the position after skipping this many elements. */
  int skip(int at, int elements) {
    int behind = at;
    for (int i = 0; i < elements; i++) {
      behind += PackedElement.bytesAt(bytes, behind);
    }
    return behind;
  }

  /** Returns the start of the entry that ends at this position. */
  int before(int end) {
    int at = PackedElement.before(bytes, end);
    for (long left = PackedElement.integer(bytes, at); left > 0; left--) {
      at = PackedElement.before(bytes, at);
    }
    return at;
  }

  /** Returns the ID of the last entry, even if it is deleted. */
  public StreamId lastId() {
    int at = before(end());
    int msAt = skip(at, 1);
    return new StreamId(
        ms + PackedElement.integer(bytes, msAt), seq + PackedElement.integer(bytes, skip(msAt, 1)));
  }

  // ---- changes

  /** Appends an entry, whose ID must be greater than all others. */
  public void append(StreamId id, EntryFields fields) {
    boolean same = hasFields(fields);
    reserve(maxEntryBytes(fields, same));
    int count = fields.count();
    int at = PackedElement.write(bytes, end(), same ? SAME_FIELDS : 0);
    at = PackedElement.write(bytes, at, id.ms() - ms);
    at = PackedElement.write(bytes, at, id.seq() - seq);
    int elements = FIXED_ELEMENTS + count;
    if (!same) {
      at = PackedElement.write(bytes, at, count);
      elements += count + 1;
    }
    byte[] source = fields.bytes();
    for (int i = same ? 1 : 0; i < 2 * count; i += same ? 2 : 1) {
      at = PackedElement.write(bytes, at, source, fields.offset(i), fields.length(i));
    }
    at = PackedElement.write(bytes, at, elements - 1);
    added(at, elements);
    count(1, 0);
  }

  private boolean hasFields(EntryFields fields) {
    int at = fieldsAt();
    int count = fields.count();
    if (PackedElement.integer(bytes, at) != count) {
      return false;
    }
    for (int i = 0; i < count; i++) {
      at += PackedElement.bytesAt(bytes, at);
      if (!PackedList.hasText(
          bytes, at, fields.bytes(), fields.offset(2 * i), fields.length(2 * i))) {
        return false;
      }
    }
    return true;
  }

  /** Flags the entry at a position as deleted. Call {@link #count} afterwards. */
  public void flagDeleted(int at) {
    // Positions must not shift, even if the flags use a longer encoding than necessary.
    PackedElement.setBits(bytes, at, DELETED);
  }

  /** Adjusts the counts of live and deleted entries. Positions may shift. */
  public void count(int moreEntries, int moreDeleted) {
    entries += moreEntries;
    deleted += moreDeleted;
    replace(HEADER_BYTES, entries);
    if (moreDeleted != 0) {
      replace(deletedAt(), deleted);
    }
  }

  private void replace(int at, long number) {
    int old = PackedElement.bytesAt(bytes, at);
    int more = PackedElement.bytesFor(number) - old;
    if (more != 0) {
      reserve(more);
      System.arraycopy(bytes, at + old, bytes, at + old + more, size - at - old);
      size += more;
      writeSize();
    }
    PackedElement.write(bytes, at, number);
  }

  public boolean hasSpareCapacity() {
    return size < bytes.length;
  }

  /** Releases spare capacity; returns the former array, or null if there was none to release. */
  public byte[] trim() {
    if (!hasSpareCapacity()) {
      return null;
    }
    byte[] former = bytes;
    bytes = Arrays.copyOf(bytes, size);
    return former;
  }

  // ---- the array

  /** Bytes that an entry takes at most. */
  private static int maxEntryBytes(EntryFields fields, boolean valuesOnly) {
    int step = valuesOnly ? 2 : 1;
    long room = (FIXED_ELEMENTS + 1) * ELEMENT_OVERHEAD_BYTES;
    for (int i = valuesOnly ? 1 : 0; i < 2 * fields.count(); i += step) {
      room += fields.length(i) + ELEMENT_OVERHEAD_BYTES;
    }
    return Math.toIntExact(room);
  }

  private void reserve(int more) {
    int needed = Math.addExact(size, more);
    if (needed > bytes.length) {
      long twice = Math.min(2L * bytes.length, Math.max(USUAL_BYTES, bytes.length * 3L / 2));
      bytes = Arrays.copyOf(bytes, (int) Math.max(needed, Math.min(twice, 1 << 30)));
    }
  }

  private void added(int end, int elements) {
    bytes[end] = END;
    size = end + 1;
    writeSize();
    int old = bytes[COUNT_AT] & 0xFF | (bytes[COUNT_AT + 1] & 0xFF) << 8;
    int current = old == UNKNOWN_COUNT ? old : Math.min(old + elements, UNKNOWN_COUNT);
    bytes[COUNT_AT] = (byte) current;
    bytes[COUNT_AT + 1] = (byte) (current >>> 8);
  }

  private void writeSize() {
    for (int i = 0; i < COUNT_AT; i++) {
      bytes[i] = (byte) (size >>> 8 * i);
    }
  }
}
