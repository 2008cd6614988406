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
  /** The minimum size of an off-heap value. Shorter values are cheaper on the heap. */
  public static final int MIN_BYTES = 64 * 1024;

  /** Extra capacity for the bytes that a socket read returns after the value. */
  static final int SPARE_BYTES = 512;

  /** The initial allocation limit, because the announced bytes may never arrive. */
  private static final int FIRST_BYTES = 256 * 1024;

  /** The maximum spare capacity of a growing value. */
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

  /** The spare capacity to allocate after the content. */
  private int spareBytes = SPARE_BYTES;

  /** Bytes of all extents. */
  private long capacity;

  /** The number of bytes written, including the {@link #surplus}. */
  private long filled;

  @SuppressWarnings("unused") // Accessed through the VarHandle.
  private volatile int references = 1;

  PagedBytes(int length, PageLeakTracker claims) {
    this.length = length;
    this.claim = claims.track(this);
  }

  /** Creates a value to be filled with this many bytes. Memory is allocated as they arrive. */
  public static PagedBytes expecting(int length) {
    return new PagedBytes(length, PageMemory.ofProcess().leakTracker());
  }

  public static PagedBytes copyOf(byte[] source, int offset, int length) {
    PagedBytes made = expecting(length);
    made.fill(source, offset, length);
    return made;
  }

  /** How many bytes it holds, or will hold once it {@linkplain #isComplete is complete}. */
  public int length() {
    return length;
  }

  /** Returns the allocated capacity. */
  public long memoryBytes() {
    return capacity;
  }

  // ---- filling

  /** Returns the number of bytes that have not arrived yet. */
  public int missing() {
    return (int) Math.max(0, length - filled);
  }

  public boolean isComplete() {
    return filled >= length;
  }

  /**
   * Returns the buffer for the next bytes. It may extend beyond the value, so a socket read can
   * also put the following input there.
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

  /** Records that this many bytes were written to the {@link #writeBuffer}. */
  public void filled(int bytes) {
    filled += bytes;
  }

  /** Appends bytes, whose count must not exceed the missing bytes. */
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

  /** Appends the buffer's content, which must not exceed the missing bytes. */
  public void fill(ByteBuffer source) {
    while (source.hasRemaining()) {
      ByteBuffer writeBuffer = writeBuffer();
      int part = Math.min(writeBuffer.capacity(), source.remaining());
      writeBuffer.put(0, source, source.position(), part);
      source.position(source.position() + part);
      filled += part;
    }
  }

  /** Whether there is only one reference, so that its holder may modify the value. */
  public boolean isUnshared() {
    return references == 1;
  }

  /**
   * Writes bytes at an offset, padding with zeros if it is beyond the end. The value must be
   * {@linkplain #isUnshared unshared}.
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

  /** Returns the number of bytes received beyond the end of the value. */
  public int surplus() {
    return (int) Math.max(0, filled - length);
  }

  // ---- reading

  /** Copies a range, which may extend into the {@link #surplus}. */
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

  public byte[] toByteArray() {
    byte[] all = new byte[length];
    copyTo(0, all, 0, length);
    return all;
  }

  /** Visits the buffers that make up a range. The visitor must not modify them. */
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
    // Prevents garbage collection from freeing the memory during the read.
    Reference.reachabilityFence(this);
  }

  // ---- sharing

  /** Increments the reference count and returns this value. */
  public PagedBytes retain() {
    if ((int) REFERENCES.getAndAdd(this, 1) <= 0) {
      REFERENCES.getAndAdd(this, -1);
      throw new IllegalStateException("the bytes have been released");
    }
    return this;
  }

  /** Decrements the reference count, and frees the memory when it reaches zero. */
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
