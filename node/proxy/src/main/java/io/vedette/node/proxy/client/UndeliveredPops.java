package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.queue.InternalRequester;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.wait.UpstreamWaits;
import io.vedette.protocol.resp.CommandText;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts back the elements of a blocking pop whose reply did not reach its client. */
final class UndeliveredPops {
  private static final Logger LOG = LoggerFactory.getLogger("Proxy");

  /** Longer than the round trip to a client. */
  private static final long RESET_WAIT_MS = 100;

  private UndeliveredPops() {}

  /**
   * Handles the reply to a pop, which is about to be written to a client that has closed or
   * half-closed its socket.
   */
  static void onClientClosed(
      ProxySession session, PendingCommand pop, byte[] reply, int from, int to) {
    if (pop.hasBlocked()) {
      // As in Redis, the end of the input ends a wait.
      onDiscarded(session, pop, reply, from, to);
      pop.slot().setMuted(true);
      session.closeAfterReplies();
    } else if (!pop.slot().isMuted() && !session.input.isPaused()) {
      pop.popSource()
          .undo(reply, from, to)
          .ifPresent(undo -> sendIfReset(session, pop.request().db(), undo));
      // An exception during the delivery must not put the elements back a second time.
      pop.setPopSource(null);
    }
  }

  /**
   * A half-closed client reads its reply. A closed one resets the connection, which stays open to
   * show that.
   */
  private static void sendIfReset(ProxySession session, int db, byte[][] undo) {
    PendingCommand placeholder = session.begin(Kind.READ, 0);
    placeholder.slot().setMuted(true);
    session
        .core()
        .after(
            RESET_WAIT_MS,
            () -> {
              if (session.socket.isReset()) {
                send(session, db, undo);
              }
              placeholder.answer(UpstreamWaits.NONE);
            });
  }

  /** Handles the discarded reply to any command. */
  static void onDiscarded(
      ProxySession session, PendingCommand pending, byte[] reply, int from, int to) {
    if (pending.popSource() != null && !pending.slot().isMuted()) {
      pending
          .popSource()
          .undo(reply, from, to)
          .ifPresent(undo -> send(session, pending.request().db(), undo));
    }
  }

  private static void send(ProxySession session, int db, byte[][] command) {
    ProxyCore core = session.core();
    PendingCommand write =
        core.pool()
            .take(new InternalRequester(core, session.protocol(), session.written()), Kind.WRITE);
    write.request().setDb(db);
    write.replyTo((_, reply, from, to) -> {
      if (reply[from] == '-') {
        LOG.warn(
            "Could not put back elements that were popped for a disconnected client: {}",
            new String(reply, from + 1, to - from - 3, StandardCharsets.UTF_8));
      }
    });
    byte[] key = command[1];
    byte[] request = CommandText.ofBytes(command);
    write.submit(
        session.sharedUpstream(core.shard(core.routing().shardOf(key, 0, key.length))),
        request,
        0,
        request.length);
  }
}
