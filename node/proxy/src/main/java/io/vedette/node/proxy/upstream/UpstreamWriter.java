package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.codec.SelectRequest;
import io.vedette.node.proxy.upstream.link.UpstreamSocket;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingQueue;
import io.vedette.node.proxy.upstream.queue.StoredRequest;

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
    byte[] array = null;
    int from = 0;
    int to = 0;
    for (int i = sent; i < end; i++) {
      PendingCommand command = queue.get(i);
      StoredRequest request = command.request();
      boolean selects = request.db() != selected;
      command.onSent(request.leadingReplies() + (selects ? 1 : 0));
      if (selects || request.array() != array || request.offset() != to) {
        if (array != null) {
          socket.write(array, from, to);
        }
        array = request.array();
        from = request.offset();
      }
      if (selects) {
        selected = request.db();
        byte[] select = SelectRequest.of(selected);
        socket.write(select, 0, select.length);
      }
      if (request.pages() != null) {
        int at = request.offset() + request.pagesAt();
        socket.write(array, from, at);
        socket.write(request.pages());
        from = at;
      }
      to = request.offset() + request.length();
      if (command.isWrite()) {
        command.client().written().sent(shard);
      }
    }
    socket.write(array, from, to);
    return selected;
  }
}
