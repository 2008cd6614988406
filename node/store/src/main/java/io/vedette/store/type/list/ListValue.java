package io.vedette.store.type.list;

import io.vedette.store.keyspace.layout.ArraySource;
import io.vedette.store.keyspace.table.ValueKind;
import io.vedette.store.keyspace.value.ContentHash;
import io.vedette.store.keyspace.value.EntryDigest;
import io.vedette.store.keyspace.value.FrozenValue;
import io.vedette.store.keyspace.value.PackableValue;
import io.vedette.store.keyspace.value.PackedForm;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.keyspace.value.ValueType;
import io.vedette.store.type.packed.PackedElement;
import io.vedette.store.type.packed.PackedList;
import java.util.Arrays;
import java.util.List;

/**
 * A list value: a listpack while it is packed, and listpack chunks that grow in place when it is
 * large.
 *
 * <p>A list is unpacked well before Redis would convert it to a quicklist, because every change to
 * a packed list allocates a new entry. {@code OBJECT ENCODING} still follows Redis's limits.
 */
public final class ListValue extends PackableValue {
  public static final ValueKind<ListValue> KIND =
      new ValueKind<>(
          ValueType.LIST,
          ListValue.class,
          (form, entry, from) -> new ListValue(entry, from),
          ListValue::new);

  /** Longest listpack that stays in its entry. */
  static final int MAX_PACKED_BYTES = 512;

  private static final int OBJECT_BYTES = 32;
  private static final int HEAD_BYTES = 6;

  /** The maximum encoding overhead of an element, in bytes. */
  private static final int ELEMENT_OVERHEAD = 10;

  /** Null while the list is packed. */
  private ListChunks chunks;

  /** Whether {@code OBJECT ENCODING} reports quicklist instead of listpack. */
  private boolean quicklist;

  ListValue() {
    this(PackedList.empty(), 0);
  }

  /** A packed list: a listpack. */
  ListValue(byte[] bytes, int from) {
    super(bytes, from);
  }

  /** A large list. */
  ListValue(ListChunks chunks, boolean quicklist) {
    this.chunks = chunks;
    this.quicklist = quicklist;
  }

  public static ListValue of(PackedLimits limits, List<byte[]> elements) {
    ListValue list = new ListValue();
    ListLimit limit = ListLimit.of(limits);
    list.expect(limit, elements.stream().mapToLong(text -> text.length).sum(), elements.size());
    for (byte[] element : elements) {
      list.push(ListEnd.TAIL, limit, element, 0, element.length);
    }
    return list;
  }

  /**
   * Returns copies of a range of elements, counted from the head or the tail.
   *
   * @param from the first index, inclusive
   * @param until the last index, exclusive
   */
  public byte[][] texts(int from, int until, boolean fromTail) {
    byte[][] texts = new byte[Math.max(0, until - from)][];
    ListEnd end = fromTail ? ListEnd.TAIL : ListEnd.HEAD;
    ListCursor at = texts.length == 0 ? null : at(fromTail ? -1L - from : from);
    for (int i = 0; i < texts.length; i++) {
      if (i > 0) {
        at.advanceFrom(end);
      }
      texts[i] = at.text();
    }
    return texts;
  }

  // ---- for cursors

  int chunks() {
    return isPacked() ? 1 : chunks.size();
  }

  ListChunk chunk(int index) {
    return isPacked()
        ? new ListChunk(0, bytes(), from() + HEAD_BYTES, bytes().length - 1, (int) elements())
        : chunks.get(index);
  }

  // ---- elements

  /** Returns a cursor at the given end. The list must not be empty. */
  ListCursor at(ListEnd end) {
    return ListCursor.at(this, end == ListEnd.HEAD ? 0 : elements() - 1);
  }

  /**
   * Returns a cursor at this index; null if it is out of range. Negative indexes count from the
   * end.
   */
  ListCursor at(long index) {
    long size = elements();
    long from = index < 0 ? size + index : index;
    return from < 0 || from >= size ? null : ListCursor.at(this, from);
  }

  /**
   * Switches to the quicklist encoding, as Redis does, if the listpack would get too large.
   *
   * @param textBytes the total length of the elements to add
   */
  void expect(ListLimit limit, long textBytes, long more) {
    if (!quicklist && !limit.allows(listpackBytes() + textBytes, elements() + more)) {
      unpack();
      quicklist = true;
    }
  }

  private long listpackBytes() {
    if (isPacked()) {
      return bytes().length - from();
    }
    long sum = ListChunk.LISTPACK_BYTES;
    for (int i = 0; i < chunks.size(); i++) {
      sum += chunks.get(i).listpackBytes() - ListChunk.LISTPACK_BYTES;
    }
    return sum;
  }

  /** Unpacks the list if an element of this length would not fit. */
  private void unpackFor(int length) {
    if (isPacked()
        && (long) bytes().length - from() + length + ELEMENT_OVERHEAD > MAX_PACKED_BYTES) {
      unpack();
    }
  }

  private void unpack() {
    if (isPacked()) {
      ListChunk only = chunk(0);
      chunks = new ListChunks();
      if (only.count > 0) {
        chunks.addLast(
            Arrays.copyOfRange(only.bytes, only.start, only.end),
            0,
            only.end - only.start,
            only.count);
      }
      unpacked();
    }
  }

  void push(ListEnd end, ListLimit limit, byte[] source, int offset, int length) {
    unpackFor(length);
    if (isPacked()) {
      int at = end == ListEnd.HEAD ? PackedList.first(bytes(), from()) : PackedList.NONE;
      edited(PackedList.insert(ArraySource.NEW, bytes(), from(), at, source, offset, length));
    } else {
      chunks.push(end, limit, source, offset, length);
    }
  }

  /** Inserts an element before or after the cursor. */
  void insert(
      ListCursor at, boolean before, ListLimit limit, byte[] source, int offset, int length) {
    int index = at.chunkIndex();
    int inChunk = at.inChunk() + (before ? 0 : 1);
    int place = at.place();
    if (isPacked()) {
      place = before ? place : PackedList.next(bytes(), place);
      if (bytes().length - from() + length + ELEMENT_OVERHEAD <= MAX_PACKED_BYTES) {
        edited(PackedList.insert(ArraySource.NEW, bytes(), from(), place, source, offset, length));
        return;
      }
      unpack();
      place = chunks.get(0).place(inChunk);
    } else if (!before) {
      place += PackedElement.bytesAt(at.chunk().bytes, place);
    }
    chunks.insert(index, place, inChunk, limit, source, offset, length);
  }

  /** Replaces the element at the cursor. */
  void replace(ListCursor at, ListLimit limit, byte[] source, int offset, int length) {
    int place = at.place();
    if (isPacked()) {
      if (bytes().length - from() + length + ELEMENT_OVERHEAD <= MAX_PACKED_BYTES) {
        edited(PackedList.replace(ArraySource.NEW, bytes(), from(), place, source, offset, length));
        return;
      }
      unpack();
      place = chunks.get(0).place(at.inChunk());
    }
    chunks.replace(at.chunkIndex(), place, at.inChunk(), limit, source, offset, length);
  }

  /** Removes {@code count} elements starting at an index. All of them must exist. */
  void remove(long index, long count, ListLimit limit) {
    if (count == 0) {
      return;
    }
    ListCursor at = ListCursor.at(this, index);
    if (isPacked()) {
      edited(PackedList.delete(ArraySource.NEW, bytes(), from(), at.place(), (int) count));
      return;
    }
    int chunk = at.chunkIndex();
    int inChunk = at.inChunk();
    for (long left = count; left > 0; ) {
      ListChunk part = chunks.get(chunk);
      int n = (int) Math.min(left, part.count - inChunk);
      int from = inChunk == 0 ? part.start : part.place(inChunk);
      int to = inChunk + n == part.count ? part.end : part.place(inChunk + n);
      if (chunks.delete(chunk, from, to, n) != ListChunks.GONE) {
        chunk++;
      }
      inChunk = 0;
      left -= n;
    }
    chunks.joinPair(chunk - 1, limit);
    shrunk(limit);
  }

  /** Removes up to {@code maximum} matches, starting at the given end; returns their number. */
  long removeMatching(ListPattern pattern, ListEnd end, long maximum, ListLimit limit) {
    long removed = isPacked() ? removePacked(pattern, end, maximum) : 0;
    if (isPacked()) {
      return removed;
    }
    int chunk = end == ListEnd.HEAD ? 0 : chunks.size() - 1;
    while (chunk >= 0 && chunk < chunks.size() && removed < maximum) {
      int sizeBefore = chunks.size();
      removed += removeFrom(chunk, pattern, end, maximum - removed);
      boolean gone = chunks.size() < sizeBefore;
      if (end == ListEnd.TAIL) {
        chunks.joinPair(gone ? chunk - 1 : chunk, limit);
        chunk--;
      } else if (!gone && !chunks.joinPair(chunk - 1, limit)) {
        chunk++;
      }
    }
    if (removed > 0 && chunks.size() > 0) {
      shrunk(limit);
    }
    return removed;
  }

  private long removeFrom(int index, ListPattern pattern, ListEnd end, long maximum) {
    long removed = 0;
    ListChunk chunk = chunks.get(index);
    int left = chunk.count;
    int at = end == ListEnd.HEAD ? chunk.start : chunk.end;
    while (left-- > 0 && removed < maximum) {
      int from = end == ListEnd.HEAD ? at : PackedElement.before(chunk.bytes, at);
      int to = from + PackedElement.bytesAt(chunk.bytes, from);
      if (chunk.matches(pattern, from)) {
        at = chunks.delete(index, from, to, 1);
        removed++;
        if (at == ListChunks.GONE) {
          return removed;
        }
        chunk = chunks.get(index);
      } else {
        at = end == ListEnd.HEAD ? to : from;
      }
    }
    return removed;
  }

  private long removePacked(ListPattern pattern, ListEnd end, long maximum) {
    long removed = 0;
    int at =
        end == ListEnd.HEAD ? PackedList.first(bytes(), from()) : PackedList.last(bytes(), from());
    while (at != PackedList.NONE && removed < maximum) {
      boolean matches = pattern.matches(bytes(), at);
      int before = end == ListEnd.TAIL ? PackedList.previous(bytes(), from(), at) : at;
      if (matches) {
        edited(PackedList.delete(ArraySource.NEW, bytes(), from(), at, 1));
        removed++;
      }
      if (end == ListEnd.TAIL) {
        at = before;
      } else if (!matches) {
        at = PackedList.next(bytes(), at);
      } else if (!PackedList.isElement(bytes(), at)) {
        at = PackedList.NONE;
      }
    }
    return removed;
  }

  /** Switches back to the listpack encoding if the list has become short enough. */
  void shrunk(ListLimit limit) {
    if (quicklist && chunks.size() == 1) {
      ListChunk only = chunks.get(0);
      quicklist = !limit.allowsRepacking(only.listpackBytes(), only.count);
    }
  }

  // ---- as a value

  @Override
  public PackedForm form() {
    return PackedForm.LIST;
  }

  @Override
  public String encoding() {
    return quicklist ? "quicklist" : "listpack";
  }

  @Override
  public long elements() {
    return isPacked() ? PackedList.count(bytes(), from()) : chunks.elements();
  }

  @Override
  protected long largeMemoryBytes() {
    return OBJECT_BYTES + chunks.memoryBytes();
  }

  /** Recomputes the memory usage by visiting every chunk. */
  long countedMemoryBytes() {
    return OBJECT_BYTES + chunks.countedMemoryBytes();
  }

  @Override
  public ListValue copy() {
    return isPacked()
        ? new ListValue(Arrays.copyOfRange(bytes(), from(), bytes().length), 0)
        : new ListValue(chunks.copy(), quicklist);
  }

  @Override
  public void digestInto(EntryDigest digest) {
    for (int i = 0; i < chunks(); i++) {
      ListChunk chunk = chunk(i);
      for (int at = chunk.start; at < chunk.end; at += PackedElement.bytesAt(chunk.bytes, at)) {
        byte[] text = chunk.text(at);
        digest.mix(text, 0, text.length);
      }
    }
  }

  @Override
  public ContentHash.Source freezeFor(ContentHash hash) {
    ListValue view = isPacked() ? this : copy();
    int[] index = {0};
    return () -> {
      ListChunk chunk = view.chunk(index[0]++);
      for (int at = chunk.start; at < chunk.end; at += PackedElement.bytesAt(chunk.bytes, at)) {
        byte[] text = chunk.text(at);
        hash.addText(text, 0, text.length);
      }
      return index[0] < view.chunks();
    };
  }

  @Override
  public FrozenValue freeze() {
    return isPacked()
        ? new ListRdb.FrozenPacked(bytes(), from())
        : new ListRdb.FrozenChunks(chunks.freeze());
  }
}
