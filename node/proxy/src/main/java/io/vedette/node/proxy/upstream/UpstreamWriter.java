package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.codec.SelectRequest;
import io.vedette.node.proxy.upstream.link.UpstreamSocket;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingQueue;
import io.vedette.node.proxy.upstream.queue.ResendBuffer;

/** Writes the queued commands of an upstream connection to its socket, adding SELECT as needed. */
final class UpstreamWriter {
  private UpstreamWriter() {}

  /**
   * Writes the commands from {@code sent} up to {@code end}, merging those that are adjacent in
   * memory. A SELECT precedes each command that needs another database.
   *
   * @param db the database that the connection has selected
   * @return the database that it has selected afterwards
   */
  static int write(
      PendingQueue queue, int sent, int end, int db, UpstreamSocket socket, ShardState shard) {
    int selected = db;
    ResendBuffer.Chunk chunk = null;
    int from = 0;
    int to = 0;
    for (int i = sent; i < end; i++) {
      PendingCommand pending = queue.get(i);
      pending.skip = pending.blockReplies;
      boolean selects = pending.db != selected;
      if (selects || pending.chunk != chunk || pending.offset != to) {
        if (chunk != null) {
          socket.write(chunk.bytes, from, to);
        }
        chunk = pending.chunk;
        from = pending.offset;
      }
      if (selects) {
        byte[] select = SelectRequest.of(pending.db);
        socket.write(select, 0, select.length);
        selected = pending.db;
        pending.skip++;
      }
      if (pending.pages != null) {
        int at = pending.offset + pending.pagesAt;
        socket.write(chunk.bytes, from, at);
        socket.write(pending.pages);
        from = at;
      }
      to = pending.offset + pending.length;
      if (pending.isWrite()) {
        pending.client.written().sent(shard);
      }
    }
    socket.write(chunk.bytes, from, to);
    return selected;
  }
}
