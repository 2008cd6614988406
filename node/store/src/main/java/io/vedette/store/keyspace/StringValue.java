package io.vedette.store.keyspace;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A string value that is large or grows in place. It is stored in an array with spare capacity, or
 * as {@link PagedBytes} until a command operates on its bytes.
 */
public final class StringValue implements Value {
  private static final int OBJECT_BYTES = 24;
  private static final byte[] NOTHING = {};

  /** Beyond this an array grows by this much instead of doubling. */
  private static final int MAX_ROOM_BYTES = 1024 * 1024;

  /** Null while {@link #pages} has the content. */
  private byte[] bytes;

  private PagedBytes pages;
  private int length;

  /** The overwritten ranges, oldest first; null unless a savepoint is open. */
  private List<Overwritten> undoLog;

  private record Overwritten(byte[] array, int at, byte[] before) {}

  /**
   * @param bytes the backing array, which is not copied
   * @param length the length of the content
   */
  public StringValue(byte[] bytes, int length) {
    this.bytes = bytes;
    this.length = length;
  }

  /**
   * @param pages the content; this value takes over the caller's reference
   */
  public StringValue(PagedBytes pages) {
    this.pages = pages;
    this.length = pages.length();
  }

  /** Returns the off-heap content; null if the content is on the heap. */
  public PagedBytes pages() {
    return pages;
  }

  /** The array whose first {@link #length} bytes are the content; it may change with a write. */
  public byte[] bytes() {
    if (pages != null) {
      replace(pages.toByteArray(), length);
    }
    return bytes;
  }

  /** A copy of the content. */
  public byte[] toByteArray() {
    return pages != null ? pages.toByteArray() : Arrays.copyOf(bytes, length);
  }

  /** Releases the off-heap memory. The value must not be used afterwards. */
  void end() {
    if (pages != null) {
      replace(NOTHING, 0);
    }
  }

  public int length() {
    return length;
  }

  /** Writes bytes at an offset, padding with zeros if it is beyond the end. */
  public void write(int at, byte[] source, int offset, int count) {
    if (pages != null && pages.isUnshared()) {
      pages.write(at, source, offset, count);
      length = pages.length();
      return;
    }
    int end = Math.addExact(at, count);
    if (pages != null) {
      byte[] now = new byte[end > length ? capacityFor(end) : length];
      pages.copyTo(0, now, 0, length);
      replace(now, length);
    } else if (end > bytes.length) {
      // Add spare capacity only if the string had content: a new string is unlikely to grow again.
      bytes = Arrays.copyOf(bytes, length == 0 ? end : capacityFor(end));
    }
    beforeOverwrite(at, count);
    System.arraycopy(source, offset, bytes, at, count);
    length = Math.max(length, end);
  }

  /** Must be called before a range of {@link #bytes} is changed in place. */
  public void beforeOverwrite(int at, int count) {
    if (undoLog != null && count > 0) {
      undoLog.add(new Overwritten(bytes, at, Arrays.copyOfRange(bytes, at, at + count)));
    }
  }

  /**
   * Remembers the current content. A large array is not copied; the changed ranges are logged
   * instead.
   */
  @Override
  public Savepoint savepoint() {
    if (pages != null || length < PagedBytes.MIN_BYTES) {
      return Value.super.savepoint();
    }
    boolean isOutermost = undoLog == null;
    undoLog = isOutermost ? new ArrayList<>() : undoLog;
    int logged = undoLog.size();
    byte[] savedArray = bytes;
    int savedLength = length;
    return new Savepoint() {
      @Override
      public Value rollBack() {
        while (undoLog.size() > logged) {
          Overwritten last = undoLog.removeLast();
          System.arraycopy(last.before, 0, last.array, last.at, last.before.length);
        }
        replace(savedArray, savedLength);
        release();
        return StringValue.this;
      }

      @Override
      public void release() {
        undoLog = isOutermost ? null : undoLog;
      }
    };
  }

  /**
   * Replaces the content.
   *
   * @param now the new backing array, which is not copied and must be zero after the content
   * @param bytesOfContent the length of the content
   */
  public void replace(byte[] now, int bytesOfContent) {
    bytes = now;
    length = bytesOfContent;
    if (pages != null) {
      pages.release();
      pages = null;
    }
  }

  private static int capacityFor(int needed) {
    long room = Math.min(needed, MAX_ROOM_BYTES);
    return (int) Math.min(needed + room, Integer.MAX_VALUE - 8);
  }

  @Override
  public ValueType type() {
    return ValueType.STRING;
  }

  @Override
  public String encoding() {
    return "raw";
  }

  @Override
  public long elements() {
    return length;
  }

  @Override
  public long memoryBytes() {
    return OBJECT_BYTES
        + (pages != null ? pages.memoryBytes() : PackedEntry.arrayBytes(bytes.length));
  }

  @Override
  public Value copy() {
    return pages != null
        ? new StringValue(pages.retain())
        : new StringValue(Arrays.copyOf(bytes, length), length);
  }

  @Override
  public void digestInto(EntryDigest digest) {
    digest.mix(pages != null ? pages.toByteArray() : bytes, 0, length);
  }

  /**
   * Returns a view for a snapshot. For an on-heap string, it is valid only until the string
   * changes. An off-heap view stays valid.
   */
  @Override
  public FrozenValue freeze() {
    if (pages != null) {
      return new FrozenPages(pages.retain());
    }
    return new FrozenValue() {
      @Override
      public int rdbType() {
        return RdbFormat.TYPE_STRING;
      }

      @Override
      public boolean writeSome(RdbWriter out, int budgetBytes) {
        out.writeString(bytes, 0, length);
        return false;
      }
    };
  }
}
