package io.vedette.store.keyspace.value;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbWriter;

/**
 * A point-in-time view of a large off-heap string. It shares the string's memory until it is
 * written.
 */
final class FrozenPages implements FrozenValue {
  private static final int COPIED_BYTES = 64 * 1024;

  private final PagedBytes pages;
  private int written;

  FrozenPages(PagedBytes pages) {
    this.pages = pages;
  }

  @Override
  public int rdbType() {
    return RdbFormat.TYPE_STRING;
  }

  @Override
  public boolean writeSome(RdbWriter out, int budgetBytes) {
    if (RdbWriter.mayCompress(pages.length())) {
      byte[] content = pages.toByteArray();
      out.writeString(content, 0, content.length);
      written = content.length;
    } else {
      writePart(out, budgetBytes);
    }
    boolean more = written < pages.length();
    if (!more) {
      pages.release();
    }
    return more;
  }

  private void writePart(RdbWriter out, int budgetBytes) {
    if (written == 0) {
      out.length(pages.length());
    }
    int end = (int) Math.min(pages.length(), (long) written + budgetBytes);
    byte[] some = new byte[Math.min(COPIED_BYTES, end - written)];
    while (written < end) {
      int part = Math.min(some.length, end - written);
      pages.copyTo(written, some, 0, part);
      out.writeRaw(some, 0, part);
      written += part;
    }
  }
}
