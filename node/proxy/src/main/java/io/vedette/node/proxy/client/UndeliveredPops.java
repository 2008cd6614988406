package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.queue.InternalRequester;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.resp.CommandText;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts back the elements of a blocking pop whose reply was never written to its client. */
final class UndeliveredPops {
  private static final Logger LOG = LoggerFactory.getLogger("Proxy");

  private UndeliveredPops() {}

  /** Handles the discarded reply to any command. */
  static void onDiscarded(
      ProxySession session, PendingCommand pending, byte[] reply, int from, int to) {
    if (pending.popSource != null && !pending.muted) {
      pending.popSource.undo(reply, from, to).ifPresent(undo -> send(session, pending.db, undo));
    }
  }

  private static void send(ProxySession session, int db, byte[][] command) {
    ProxyCore core = session.core();
    PendingCommand write =
        core.pool().take(new InternalRequester(session.protocol(), session.written()), Kind.WRITE);
    write.db = db;
    write.gather =
        (_, reply, from, to) -> {
          if (reply[from] == '-') {
            LOG.warn(
                "Could not put back elements that were popped for a disconnected client: {}",
                new String(reply, from + 1, to - from - 3, StandardCharsets.UTF_8));
          }
        };
    byte[] key = command[1];
    byte[] request = CommandText.ofBytes(command);
    session
        .sharedUpstream(core.shard(core.routing().shardOf(key, 0, key.length)))
        .add(write, request, 0, request.length);
  }
}
