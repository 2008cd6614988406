package io.vedette.protocol.resp;

import io.vedette.offheap.PagedBytes;

/** Is shown what a {@link ReplyBuffer} holds, in order. */
public interface ReplyVisitor {
  void bytes(byte[] bytes, int offset, int length);

  /** A part of a long value; to be retained by who keeps it. */
  void pages(PagedBytes pages, int from, int length);
}
