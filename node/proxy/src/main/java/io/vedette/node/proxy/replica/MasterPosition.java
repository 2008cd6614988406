package io.vedette.node.proxy.replica;

import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.Requester;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import java.util.function.Consumer;

/** A point in a shard's replication stream. Offsets are comparable only within one epoch. */
record MasterPosition(long epoch, long offset) {
  private static final byte[] REQUEST =
      CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.POSITION);

  /**
   * Asks the master for its position after the requester's earlier commands on this connection.
   *
   * @param receiver gets the position, or null if the master did not report one
   */
  static void request(
      ReplicaPool pool,
      UpstreamConnection master,
      Requester requester,
      int db,
      Consumer<MasterPosition> receiver) {
    PendingCommand pending = pool.context().pool().take(requester, PendingCommand.Kind.READ);
    pending.request().setDb(db);
    pending.replyTo((_, bytes, from, _) -> receiver.accept(parse(bytes, from)));
    pending.submit(master, null, REQUEST, 0, REQUEST.length);
  }

  private static MasterPosition parse(byte[] bytes, int from) {
    if (bytes[from] != '*' || ReplyBytes.isNullArray(bytes, from)) {
      return null;
    }
    int epochAt = ReplyBytes.afterLine(bytes, from);
    int offsetAt = ReplyBytes.afterLine(bytes, epochAt);
    return new MasterPosition(
        ReplyBytes.numberOf(bytes, epochAt), ReplyBytes.numberOf(bytes, offsetAt));
  }
}
