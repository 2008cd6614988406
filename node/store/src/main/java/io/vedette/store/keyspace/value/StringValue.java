package io.vedette.store.keyspace.value;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.keyspace.layout.HeapLayout;
import io.vedette.store.keyspace.layout.SplitBytes;
import java.util.Arrays;

/**
 * A string value that is not packed into its entry. A small one is an array with spare capacity, or
 * a cell in the {@link StringSlabs} of its table. A large one is {@link PagedBytes} or {@link
 * SplitBytes}.
 */
public final class StringValue implements Value {
  private static final int OBJECT_BYTES = 24;
  private static final byte[] NOTHING = {};

  /** A {@code byte[]}, {@link StringSlab}, {@link PagedBytes} or {@link SplitBytes}. */
  private Object content;

  private int length;

  /** The index in the slab, if the content is in one. */
  private int cell;

  /**
   * @param bytes the backing array, which is not copied unless the content is large
   * @param length the length of the content
   */
  public StringValue(byte[] bytes, int length) {
    replace(bytes, length);
  }

  /**
   * @param pages the content; this value takes over the caller's reference
   */
  public StringValue(PagedBytes pages) {
    store(pages, pages.length());
  }

  /**
   * @param split the content, which is not copied
   */
  public StringValue(SplitBytes split) {
    store(split, split.length());
  }

  StringValue(StringSlab slab, byte[] source, int offset, int length) {
    store(slab, length);
    cell = slab.allocate(this);
    slab.write(cell, source, offset, length);
  }

  void onMoved(int toCell) {
    cell = toCell;
  }

  public boolean isInSlab() {
    return content instanceof StringSlab;
  }

  /** Whether the content is in a slab or could be. */
  public boolean fitsSlab() {
    return !isLarge() && StringSlabs.accepts(length);
  }

  /** Replaces the content within its cell; returns false if it has no cell of the right size. */
  public boolean overwriteCell(byte[] source, int offset, int count) {
    return StringSlabs.accepts(count)
        && content instanceof StringSlab slab
        && StringSlabs.cellBytes(count) == slab.cellBytes
        && overwriteRoomyCell(source, offset, count);
  }

  /**
   * Like {@link #overwriteCell} for content that is in a slab, but also keeps a cell of which up to
   * a quarter stays unused. A value whose length goes up and down then stops changing slabs.
   */
  public boolean overwriteRoomyCell(byte[] source, int offset, int count) {
    StringSlab slab = (StringSlab) content;
    if (count > slab.cellBytes || count < slab.cellBytes - slab.cellBytes / 4) {
      return false;
    }
    slab.write(cell, source, offset, count);
    slab.onLengthChanged(count - length);
    length = count;
    return true;
  }

  /** Copies the content, which must be in a slab, to the start of an array. */
  public void readCell(byte[] into) {
    ((StringSlab) content).read(cell, 0, into, 0, length);
  }

  /** Moves the content to the heap if it is in a slab. */
  public void leaveSlab() {
    if (isInSlab()) {
      store(toByteArray(), length);
    }
  }

  /** Writes a range of the content as a bulk string. */
  public void reply(ReplyBuffer reply, int from, int count) {
    if (content instanceof StringSlab slab) {
      int at = reply.reserveBulk(count);
      if (at >= 0) {
        slab.read(cell, from, reply.bytes(), at, count);
      }
    } else if (content instanceof PagedBytes pages) {
      reply.bulk(pages, from, count);
    } else if (content instanceof SplitBytes split) {
      split.reply(reply, from, count);
    } else {
      reply.bulk((byte[]) content, from, count);
    }
  }

  /** Returns the content if it has off-heap pages of its own; otherwise null. */
  public PagedBytes pages() {
    return content instanceof PagedBytes pages ? pages : null;
  }

  /** Whether the content is neither a single array nor a cell. */
  public boolean isLarge() {
    return !(content instanceof byte[]) && !isInSlab();
  }

  /**
   * Returns an array whose first {@link #length} bytes are the content. This is the backing array
   * of a small string, which leaves its slab for that, and a copy of a large one.
   */
  public byte[] bytes() {
    leaveSlab();
    return content instanceof byte[] bytes ? bytes : toByteArray();
  }

  /** Like {@link #bytes}, but read-only and valid only until the next use of the table. */
  private byte[] bytesInBuffer() {
    return content instanceof StringSlab slab ? slab.readInBuffer(cell, length) : bytes();
  }

  /**
   * Converts the content to pieces on the heap, which allow access to any byte in constant time.
   * The caller may overwrite bytes, but must not change the length.
   */
  public SplitBytes split() {
    if (content instanceof PagedBytes pages) {
      SplitBytes split = SplitBytes.ofZeros(length);
      byte[] piece = new byte[SplitBytes.PIECE_BYTES];
      for (int at = 0; at < length; at += piece.length) {
        int count = Math.min(piece.length, length - at);
        pages.copyTo(at, piece, 0, count);
        split.write(at, piece, 0, count);
      }
      store(split, length);
    } else if (!isLarge()) {
      store(SplitBytes.copyOf(bytesInBuffer(), 0, length), length);
    }
    return (SplitBytes) content;
  }

  /** A copy of the content. */
  public byte[] toByteArray() {
    return switch (content) {
      case PagedBytes pages -> pages.toByteArray();
      case SplitBytes split -> split.toByteArray();
      default -> Arrays.copyOf(bytesInBuffer(), length);
    };
  }

  /** Releases the off-heap memory. The value must not be used afterwards. */
  public void end() {
    if (content instanceof PagedBytes || isInSlab()) {
      store(NOTHING, 0);
    }
  }

  public int length() {
    return length;
  }

  /** Writes bytes at an offset, padding with zeros if it is beyond the end. */
  public void write(int at, byte[] source, int offset, int count) {
    int end = Math.addExact(at, count);
    leaveSlab();
    if (content instanceof PagedBytes pages && pages.isUnshared()) {
      pages.write(at, source, offset, count);
    } else if (content instanceof byte[] bytes && !SplitBytes.isLarge(end)) {
      if (end > bytes.length) {
        // Add spare capacity only if the string had content: a new one is unlikely to grow again.
        int capacity = length == 0 ? end : Math.min(2 * end, SplitBytes.MAX_UNSPLIT_BYTES);
        content = Arrays.copyOf(bytes, capacity);
      }
      System.arraycopy(source, offset, content, at, count);
    } else if (length == 0) {
      SplitBytes split = SplitBytes.ofZeros(end);
      split.write(at, source, offset, count);
      store(split, end);
    } else {
      split().write(at, source, offset, count);
    }
    length = Math.max(length, end);
  }

  /**
   * Replaces the content.
   *
   * @param updated the new backing array, which must be zero after the content. It is not copied
   *     unless the content is large.
   * @param bytesOfContent the length of the content
   */
  public void replace(byte[] updated, int bytesOfContent) {
    boolean isLarge = SplitBytes.isLarge(bytesOfContent);
    store(isLarge ? SplitBytes.copyOf(updated, 0, bytesOfContent) : updated, bytesOfContent);
  }

  /** Returns the memory that a write at this offset needs for padding or for a private copy. */
  public long bytesToPrepareWrite(int at) {
    if (content instanceof PagedBytes pages) {
      return pages.isUnshared() ? Math.max(0, at - length) : length;
    }
    return 0;
  }

  private void store(Object newContent, int bytesOfContent) {
    if (content instanceof PagedBytes pages) {
      pages.release();
    } else if (content instanceof StringSlab slab) {
      slab.release(cell, length);
    }
    content = newContent;
    length = bytesOfContent;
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
    if (content instanceof StringSlab) {
      return OBJECT_BYTES + Long.BYTES + length;
    }
    if (content instanceof byte[] bytes) {
      return OBJECT_BYTES + HeapLayout.arrayBytes(bytes.length);
    }
    return OBJECT_BYTES
        + (content instanceof PagedBytes pages ? pages.memoryBytes() : split().memoryBytes());
  }

  @Override
  public Value copy() {
    return switch (content) {
      case PagedBytes pages -> new StringValue(pages.retain());
      case SplitBytes split -> new StringValue(split.copy());
      default -> new StringValue(toByteArray(), length);
    };
  }

  @Override
  public void digestInto(EntryDigest digest) {
    digest.mix(bytesInBuffer(), 0, length);
  }

  /**
   * Returns a view for a snapshot. For a small string, it is valid only until the string changes.
   * The view of a {@linkplain #isLarge large} string stays valid.
   */
  @Override
  public ContentHash.Source freezeFor(ContentHash hash) {
    if (!isLarge()) {
      return () -> {
        hash.addBytes(bytesInBuffer(), 0, length);
        return false;
      };
    }
    StringValue view = (StringValue) copy();
    int[] position = {0};
    return () -> {
      byte[] piece = new byte[Math.min(SplitBytes.PIECE_BYTES, view.length - position[0])];
      if (view.content instanceof PagedBytes pages) {
        pages.copyTo(position[0], piece, 0, piece.length);
      } else {
        view.split().copyTo(position[0], piece, 0, piece.length);
      }
      hash.addBytes(piece, 0, piece.length);
      position[0] += piece.length;
      boolean hasMore = position[0] < view.length;
      if (!hasMore) {
        view.end();
      }
      return hasMore;
    };
  }

  @Override
  public FrozenValue freeze() {
    if (content instanceof PagedBytes pages) {
      return new FrozenPages(pages.retain());
    }
    if (content instanceof SplitBytes split) {
      return new FrozenSplitBytes(split);
    }
    return new FrozenValue() {
      @Override
      public int rdbType() {
        return RdbFormat.TYPE_STRING;
      }

      @Override
      public boolean writeSome(RdbWriter out, int budgetBytes) {
        out.writeString(bytesInBuffer(), 0, length);
        return false;
      }
    };
  }
}
