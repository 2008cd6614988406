package io.vedette.node.subsystem.cluster;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.slot.SlotKeys;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;

/**
 * Answers queries about the keys in given slots. A query scans the whole keyspace, so it blocks its
 * client and runs in time slices between other clients' commands. Confined to the shard's thread.
 */
final class SlotKeyQueries {
  private record Query(Session session, SlotKeys walk, BiConsumer<SlotKeys, ReplyBuffer> answer) {}

  private final ShardCopyContext copy;
  private final WriteStream stream;
  private final LongSupplier nanoTime;
  private final BackgroundScheduler.Job job;
  private final Queue<Query> paused = new ArrayDeque<>();

  SlotKeyQueries(ShardCopyContext copy, WriteStream stream, LongSupplier nanoTime) {
    this.copy = copy;
    this.stream = stream;
    this.nanoTime = nanoTime;
    this.job = copy.background().newJob(BackgroundScheduler.Kind.SLOT_SCAN, this::slice);
  }

  /** Starts the scan, and has {@code answer} write the reply when it is complete. */
  void answer(Execution x, SlotKeys walk, BiConsumer<SlotKeys, ReplyBuffer> answer) {
    if (walk.run(nanoTime, x.mayBlock() ? BackgroundScheduler.SLICE_NS : Long.MAX_VALUE / 2)) {
      answer.accept(walk, x.reply());
      return;
    }
    Session session = x.session();
    x.server().block(session);
    pause(new Query(session, walk, answer));
  }

  private void pause(Query query) {
    paused.add(query);
    job.request();
  }

  private void slice() {
    resume(paused.remove());
    if (!paused.isEmpty()) {
      job.request();
    }
  }

  private void resume(Query query) {
    Session session = query.session();
    if (!copy.clients().isConnected(session)) {
      return;
    }
    if (!query.walk().run(nanoTime, BackgroundScheduler.SLICE_NS)) {
      pause(query);
      return;
    }
    ReplyBuffer reply = ReplyBuffer.limited();
    reply.protocol(session.protocol());
    query.answer().accept(query.walk(), reply);
    // The scan may have seen any write so far.
    long offset = stream.writtenOffset();
    ConfirmPolicy awaited = copy.held().requiredPolicy(session, false, offset, offset);
    if (awaited == ConfirmPolicy.NO) {
      copy.server().unblock(session, reply.toByteArray());
    } else {
      copy.held().hold(copy.clients().of(session), reply, offset, false, awaited);
      copy.server().unblock(session, new byte[0]);
    }
  }
}
