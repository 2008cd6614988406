package io.vedette.protocol.resp;

import io.vedette.offheap.PagedBytes;

/** Receives the contents of a {@link ReplyBuffer} in order. */
public interface ReplyVisitor {
  void bytes(byte[] bytes, int offset, int length);

  /** A part of a long value; to be retained by who keeps it. */
  void pages(PagedBytes pages, int from, int length);
}
