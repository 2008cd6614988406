package io.vedette.protocol.resp;

import io.vedette.offheap.PagedBytes;
import java.util.Arrays;

/**
 * References to large off-heap values that are logically inserted into a byte buffer without being
 * copied. Each value is retained until it is removed.
 */
final class LargeValueRefs {
  private record Part(int at, PagedBytes pages, int from, int length) {}

  private Part[] parts = new Part[2];
  private int count;
  private long bytes;

  /** Inserts a reference to a range of a value at buffer offset {@code at}. */
  void add(int at, PagedBytes pages, int from, int length) {
    if (count == parts.length) {
      parts = Arrays.copyOf(parts, 2 * count);
    }
    parts[count++] = new Part(at, pages.retain(), from, length);
    bytes += length;
  }

  /** Returns the total length of the referenced ranges. */
  long bytes() {
    return bytes;
  }

  /** Releases the references at offsets greater than {@code toSize}. */
  void truncate(int toSize) {
    while (count > 0 && parts[count - 1].at > toSize) {
      Part last = parts[--count];
      parts[count] = null;
      bytes -= last.length;
      last.pages.release();
    }
  }

  /** Moves the references at offsets greater than {@code behind}, after an insertion. */
  void shift(int behind, int by) {
    for (int i = 0; i < count; i++) {
      Part part = parts[i];
      if (part.at > behind) {
        parts[i] = new Part(part.at + by, part.pages, part.from, part.length);
      }
    }
  }

  /** Copies the last bytes of the buffer and the referenced values into one array. */
  byte[] joined(byte[] buffer, int size, int lastBytes) {
    byte[] all = new byte[lastBytes];
    visit(
        buffer,
        size,
        new ReplyVisitor() {
          private long at = lastBytes - size - bytes;

          @Override
          public void bytes(byte[] some, int offset, int length) {
            int skipped = Math.clamp(-at, 0, length);
            System.arraycopy(some, offset + skipped, all, (int) Math.max(0, at), length - skipped);
            at += length;
          }

          @Override
          public void pages(PagedBytes pages, int from, int length) {
            int skipped = Math.clamp(-at, 0, length);
            if (skipped < length) {
              pages.copyTo(from + skipped, all, (int) Math.max(0, at), length - skipped);
            }
            at += length;
          }
        });
    return all;
  }

  /** Passes the buffer's bytes and the referenced values to the visitor, in order. */
  void visit(byte[] buffer, int size, ReplyVisitor visitor) {
    int shown = 0;
    for (int i = 0; i < count; i++) {
      Part part = parts[i];
      visitor.bytes(buffer, shown, part.at - shown);
      visitor.pages(part.pages, part.from, part.length);
      shown = part.at;
    }
    if (size > shown) {
      visitor.bytes(buffer, shown, size - shown);
    }
  }
}
