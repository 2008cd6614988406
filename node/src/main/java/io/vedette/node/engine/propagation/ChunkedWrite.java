package io.vedette.node.engine.propagation;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.ReplyVisitor;

/** Appends a write that contains large values to the replication stream, chunk by chunk. */
public final class ChunkedWrite implements ReplyVisitor {
  private final WriteStream stream;
  private final int database;
  private boolean begun;

  public ChunkedWrite(WriteStream stream, int database) {
    this.stream = stream;
    this.database = database;
  }

  @Override
  public void bytes(byte[] bytes, int offset, int length) {
    if (!begun) {
      stream.append(database, bytes, offset, length);
      begun = true;
    } else if (!stream.isReplica()) {
      stream.log().appendMore(bytes, offset, length);
    }
  }

  @Override
  public void pages(PagedBytes pages, int from, int length) {
    if (!stream.isReplica()) {
      stream.log().appendMore(pages);
    }
  }
}
