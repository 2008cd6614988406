package io.vedette.offheap;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.ref.Reference;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/**
 * A large, reference-counted byte string stored off-heap. It is filled from start to end and does
 * not change while it is shared.
 *
 * <p>The creator holds the first reference. Every other holder calls {@link #retain}, and each
 * holder calls {@link #release} when it is done. The last release frees the memory immediately. A
 * holder that cannot know when it is done may drop its reference instead; the memory is then freed
 * after garbage collection. A reader must hold a reference, or know that another holder keeps one
 * during the read.
 */
public final class PagedBytes {
  /** Shorter values are better off on the heap. */
  public static final int MIN_BYTES = 64 * 1024;

  /** Room behind the content, for what a socket holds behind a value. */
  static final int SPARE_BYTES = 512;

  /** The least that is taken while it is not certain that the announced bytes will come. */
  private static final int FIRST_BYTES = 256 * 1024;

  /** Room that one which grows takes at most. */
  private static final int MAX_SPARE_BYTES = 1024 * 1024;

  private static final byte[] ZEROS = new byte[16 * 1024];
  private static final VarHandle REFERENCES;

  static {
    try {
      REFERENCES = MethodHandles.lookup().findVarHandle(PagedBytes.class, "references", int.class);
    } catch (ReflectiveOperationException e) {
      throw new ExceptionInInitializerError(e);
    }
  }

  private final PageLeakTracker.Claim claim;
  private int length;

  /** Room to be taken behind the content with it. */
  private int spareBytes = SPARE_BYTES;

  /** Bytes of all extents. */
  private long capacity;

  /** How many bytes are there, those behind the content included. */
  private long filled;

  @SuppressWarnings("unused") // Through the handle.
  private volatile int references = 1;

  PagedBytes(int length, PageLeakTracker claims) {
    this.length = length;
    this.claim = claims.track(this);
  }

  /** One that is to be filled with so many bytes; takes memory only as they come. */
  public static PagedBytes expecting(int length) {
    return new PagedBytes(length, PageMemory.ofProcess().leakTracker());
  }

  /** A copy of bytes of an array. */
  public static PagedBytes copyOf(byte[] source, int offset, int length) {
    PagedBytes made = expecting(length);
    made.fill(source, offset, length);
    return made;
  }

  /** How many bytes it holds, or will hold once it {@linkplain #isComplete is complete}. */
  public int length() {
    return length;
  }

  /** Memory that is taken for it. */
  public long memoryBytes() {
    return capacity;
  }

  // ---- filling

  /** How many bytes are still to come. */
  public int missing() {
    return (int) Math.max(0, length - filled);
  }

  public boolean isComplete() {
    return filled >= length;
  }

  /**
   * Where the next bytes are to be put. There may be room for more than are missing: who reads from
   * a socket finds what follows the value there.
   */
  public ByteBuffer writeBuffer() {
    if (filled == capacity) {
      long wanted = Math.max(FIRST_BYTES, filled);
      long missing = (long) length + spareBytes - filled;
      int pages =
          (int)
              ((Math.min(wanted, missing) + BuddyAllocator.PAGE_BYTES - 1)
                  / BuddyAllocator.PAGE_BYTES);
      capacity += claim.grow(pages).memory().capacity();
    }
    ByteBuffer last = claim.extent(claim.count() - 1).memory();
    int at = (int) (last.capacity() - (capacity - filled));
    return last.slice(at, last.capacity() - at);
  }

  /** Says that so many bytes were put into the {@link #writeBuffer}. */
  public void filled(int bytes) {
    filled += bytes;
  }

  /** Appends bytes; no more than are missing. */
  public void fill(byte[] source, int offset, int count) {
    int done = 0;
    while (done < count) {
      ByteBuffer writeBuffer = writeBuffer();
      int part = Math.min(count - done, writeBuffer.capacity());
      writeBuffer.put(0, source, offset + done, part);
      filled += part;
      done += part;
    }
  }

  /** Appends what a buffer holds; no more than is missing. */
  public void fill(ByteBuffer source) {
    while (source.hasRemaining()) {
      ByteBuffer writeBuffer = writeBuffer();
      int part = Math.min(writeBuffer.capacity(), source.remaining());
      writeBuffer.put(0, source, source.position(), part);
      source.position(source.position() + part);
      filled += part;
    }
  }

  /** Whether only its owner keeps it, who may change it then. */
  public boolean isUnshared() {
    return references == 1;
  }

  /**
   * Puts bytes at a place, which may lie beyond the end: the gap is filled with zero bytes. For an
   * owner with whom nobody {@linkplain #isUnshared shares} it.
   */
  public void write(int at, byte[] source, int offset, int count) {
    int end = Math.addExact(at, count);
    int within = Math.clamp((long) length - at, 0, count);
    int[] taken = {offset};
    visit(
        Math.min(at, length),
        within,
        part -> {
          part.put(0, source, taken[0], part.capacity());
          taken[0] += part.capacity();
        });
    if (end > length) {
      filled = length;
      length = end;
      spareBytes = Math.min(end, MAX_SPARE_BYTES);
      while (filled < at) {
        fill(ZEROS, 0, (int) Math.min(ZEROS.length, at - filled));
      }
      fill(source, taken[0], count - within);
    }
  }

  /** How many bytes came behind the content: they are no part of it. */
  public int surplus() {
    return (int) Math.max(0, filled - length);
  }

  // ---- reading

  /** Copies bytes; those of the {@link #surplus} stand behind the content. */
  public void copyTo(int from, byte[] target, int at, int count) {
    int[] put = {at};
    visit(
        from,
        count,
        part -> {
          part.get(0, target, put[0], part.capacity());
          put[0] += part.capacity();
        });
  }

  /** The whole content as an array. */
  public byte[] toByteArray() {
    byte[] all = new byte[length];
    copyTo(0, all, 0, length);
    return all;
  }

  /** Shows a range in its pieces, which are not to be written to. */
  public void visit(int from, int count, Consumer<ByteBuffer> visitor) {
    long start = 0;
    long end = (long) from + count;
    if (from < 0 || count < 0 || end > filled) {
      throw new IndexOutOfBoundsException(from + " to " + end + " of " + filled);
    }
    requireAlive();
    for (int i = 0; i < claim.count() && start < end; i++) {
      ByteBuffer memory = claim.extent(i).memory();
      int first = (int) Math.max(0, from - start);
      int last = (int) Math.min(memory.capacity(), end - start);
      if (first < last) {
        visitor.accept(memory.slice(first, last - first));
      }
      start += memory.capacity();
    }
    // Or the collector could think it unused while its memory is being read.
    Reference.reachabilityFence(this);
  }

  // ---- sharing

  /** Keeps it until one more {@link #release}; returns it. */
  public PagedBytes retain() {
    if ((int) REFERENCES.getAndAdd(this, 1) <= 0) {
      REFERENCES.getAndAdd(this, -1);
      throw new IllegalStateException("the bytes have been released");
    }
    return this;
  }

  /** Is done with it. */
  public void release() {
    int before = (int) REFERENCES.getAndAdd(this, -1);
    if (before == 1) {
      claim.release();
    } else if (before < 1) {
      REFERENCES.getAndAdd(this, 1);
      throw new IllegalStateException("the bytes have already been released");
    }
  }

  private void requireAlive() {
    if (references <= 0) {
      throw new IllegalStateException("the bytes have been released");
    }
  }
}
