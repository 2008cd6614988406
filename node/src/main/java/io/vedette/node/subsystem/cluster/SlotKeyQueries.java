package io.vedette.node.subsystem.cluster;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.SlotKeys;
import java.util.function.BiConsumer;

/**
 * Answers queries about the keys in given slots. A query scans the whole keyspace, so it blocks its
 * client and runs in time slices between other clients' commands. Confined to the shard's thread.
 */
final class SlotKeyQueries {
  private static final long SLICE_NS = 500_000;
  private static final long PAUSE_MS = 1;

  private final ShardCopyContext copy;

  SlotKeyQueries(ShardCopyContext copy) {
    this.copy = copy;
  }

  /** Answers by a function when the walk has ended, which is begun here. */
  void answer(Execution x, SlotKeys walk, BiConsumer<SlotKeys, ReplyBuffer> answer) {
    if (walk.run(copy.clock()::monotonicNs, x.mayBlock() ? SLICE_NS : Long.MAX_VALUE / 2)) {
      answer.accept(walk, x.reply());
      return;
    }
    Session session = x.session();
    x.server().block(session);
    later(session, walk, answer);
  }

  private void later(Session session, SlotKeys walk, BiConsumer<SlotKeys, ReplyBuffer> answer) {
    copy.ports().timer().after(PAUSE_MS, () -> goOn(session, walk, answer));
  }

  private void goOn(Session session, SlotKeys walk, BiConsumer<SlotKeys, ReplyBuffer> answer) {
    if (!copy.clients().isConnected(session)) {
      return;
    }
    if (!walk.run(copy.clock()::monotonicNs, SLICE_NS)) {
      later(session, walk, answer);
      return;
    }
    ReplyBuffer reply = ReplyBuffer.limited();
    reply.protocol(session.protocol());
    answer.accept(walk, reply);
    copy.server().unblock(session, reply.toByteArray());
  }
}
