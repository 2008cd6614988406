package io.vedette.protocol.resp;

import io.vedette.offheap.PagedBytes;

/** Receives the contents of a {@link ReplyBuffer} in order. */
public interface ReplyVisitor {
  void bytes(byte[] bytes, int offset, int length);

  /** Receives a range of a large value. The visitor must retain the value to keep it. */
  void pages(PagedBytes pages, int from, int length);
}
