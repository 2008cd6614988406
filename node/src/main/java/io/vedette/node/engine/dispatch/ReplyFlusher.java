package io.vedette.node.engine.dispatch;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.execution.CommandInvoker;
import io.vedette.node.engine.execution.CommandPipeline;
import io.vedette.node.engine.execution.ReplyRecorder;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.reply.HeldReplies;
import io.vedette.node.engine.reply.PushMessages;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Session;
import java.nio.charset.StandardCharsets;

/**
 * Decides when a client's buffered replies leave, and whether they must first wait for the disk or
 * the replicas. Confined to the shard's thread.
 */
final class ReplyFlusher {
  /**
   * Buffered replies are flushed at this size, or at eight times this size including large values.
   */
  private static final int FLUSH_BYTES = 64 * 1024;

  private static final byte[] NOT_CONFIRMED =
      ("-" + ProxyCommands.BEHIND + " The reply would show an unconfirmed write\r\n")
          .getBytes(StandardCharsets.US_ASCII);

  private final ReplyBuffer reply;
  private final CopyState copy;
  private final HeldReplies held;
  private final PushMessages pushes;
  private final CommandInvoker invoker;
  private final ReplyRecorder replyRecorder;
  private final WriteStream stream;

  /** The reply bytes produced since {@link #begin}. */
  private long sentBytes;

  private boolean hasDiskError;

  /** The number of writes whose replies are in the buffer. */
  private int writes;

  ReplyFlusher(
      ShardCopyContext of, CommandPipeline pipeline, WriteStream stream, ReplyBuffer reply) {
    this.reply = reply;
    this.copy = of.state();
    this.held = of.held();
    this.pushes = of.pushes();
    this.invoker = pipeline.invoker();
    this.replyRecorder = pipeline.replyRecorder();
    this.stream = stream;
  }

  /** Prepares for the replies to a client's pending input. */
  void begin(Session session) {
    reply.protocol(session.protocol());
    sentBytes = 0;
    hasDiskError = copy.diskRefusal() != null;
  }

  /**
   * Flushes the replies if many are buffered. Returns whether the client must read its replies
   * before more commands run (backpressure).
   */
  boolean applyBackpressure(ClientInputQueue client) {
    if (reply.size() >= FLUSH_BYTES || reply.totalBytes() >= 8 * FLUSH_BYTES) {
      flush(client);
    }
    return reply.isEmpty() && !client.session().socket().hasOutputCapacity();
  }

  /**
   * Whether the buffered replies may need another confirmation policy than those after a command.
   * After a disk error, each reply is flushed alone, so that one that cannot be confirmed fails no
   * others.
   */
  boolean mustFlushBefore(Session session, CommandSpec spec) {
    return ((hasDiskError || spec != null && spec.changesClient()) && held.isConfirming()
            || refusesHeldReplies(session))
        && !reply.isEmpty();
  }

  private static boolean refusesHeldReplies(Session session) {
    return session.proxy() != null && session.proxy().refusesHeldReplies();
  }

  void countWrite() {
    writes++;
  }

  void flush(ClientInputQueue client) {
    replyRecorder.endBatch();
    int flushedWrites = writes;
    writes = 0;
    boolean wrote = invoker.getAndClearDirty();
    long written = stream.writtenOffset();
    long exposed = invoker.takeExposedOffset();
    if (reply.isEmpty()) {
      return;
    }
    Session session = client.session();
    ConfirmPolicy awaited = held.requiredPolicy(session, wrote, exposed, written);
    boolean unconfirmed = awaited != ConfirmPolicy.NO;
    sentBytes += reply.size();
    if (pushes.isOverLimit(session, sentBytes)) {
      // As in Redis, which sends nothing until all commands from one read have been executed.
      session.closeAfterReply(true);
      session.socket().abort();
    } else if (reply.isOverfull() || (wrote || unconfirmed) && !copy.mayAcknowledge()) {
      // Either there is no memory even for an error, or the process was paused between execution
      // and reply, and these writes must not be acknowledged.
      session.closeAfterReply(true);
    } else if (unconfirmed || wrote && copy.holdsReplies() && !held.isStored(written)) {
      // A write that was rolled back adds nothing to the log, so no disk task would release it.
      boolean awaitsDisk = wrote && (copy.holdsReplies() || awaited.wantsDisk());
      if (refusesHeldReplies(session)) {
        session.socket().send(NOT_CONFIRMED, 0, NOT_CONFIRMED.length);
      } else {
        if (wrote && session.proxy() != null) {
          reportGroupCommit(session);
        }
        held.hold(client, reply, HeldReplies.offset(wrote, exposed, written), awaitsDisk, awaited);
        held.addWrites(session.proxy() == null ? 0 : Math.max(0, flushedWrites - 1));
      }
    } else if (reply.hasLargeValues()) {
      session.socket().send(reply);
    } else {
      session.socket().send(reply.bytes(), 0, reply.size());
    }
    reply.clear();
  }

  private void reportGroupCommit(Session proxy) {
    if (proxy.proxy().updateGroupCommit(copy.awaitsFsync())) {
      ReplyBuffer frame = new ReplyBuffer();
      frame.pushFrame(2);
      frame.bulk(ProxyCommands.GROUP_COMMIT_PUSH);
      frame.integer(copy.awaitsFsync() ? 1 : 0);
      proxy.socket().send(frame.bytes(), 0, frame.size());
    }
  }
}
