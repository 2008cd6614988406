package io.vedette.node.proxy.client;

import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.ReplyCollector;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.client.OutputBufferLimit;
import io.vedette.store.command.ReplyMode;

/**
 * Directs the replies and push messages of a {@link ProxySession}: to the client through its {@link
 * ReplyOrder}, to the collector of an EXEC, or nowhere after CLIENT REPLY OFF. It disconnects a
 * client that exceeds its output buffer limit.
 */
final class SessionOutput {
  /**
   * Limit on buffered reply bytes, whether they wait for earlier replies or for the client to read
   * them. It is well above the share of one client in {@link io.vedette.transport.OutputMemory}.
   */
  static final long MAX_OUTPUT_BYTES = 256L << 20;

  /** For smaller replies, the {@link InFlightWindow} is enough. */
  private static final int MIN_POSTPONED_BYTES = 8 * 1024;

  private final ProxySession session;
  private final ProxyCore core;
  private final ReplyOrder replies;
  private final ClientOutput output;
  private final OutputBufferLimit.Watch outputWatch = new OutputBufferLimit.Watch();
  private ReplyMode replyMode = ReplyMode.ON;

  /** Receives the reply of the deferred command that is being started; null at all other times. */
  private ReplyCollector capture;

  /** Null while there is memory for all replies. */
  private PostponedReads postponed;

  SessionOutput(ProxySession session, ReplyOrder replies, ClientOutput output) {
    this.session = session;
    this.core = session.core();
    this.replies = replies;
    this.output = output;
  }

  ReplyMode replyMode() {
    return replyMode;
  }

  void replyMode(ReplyMode mode) {
    replyMode = mode;
  }

  /** Suppresses the reply to the next command, unless replies are already off. */
  void skipNextReply() {
    if (replyMode != ReplyMode.OFF) {
      replyMode = ReplyMode.SKIP_NEXT;
    }
  }

  /** Applies CLIENT REPLY SKIP after a command has started. */
  void advanceReplyMode() {
    if (replyMode == ReplyMode.SKIP) {
      replyMode = ReplyMode.ON;
    } else if (replyMode == ReplyMode.SKIP_NEXT) {
      replyMode = ReplyMode.SKIP;
    }
  }

  private boolean isMuted() {
    return replyMode == ReplyMode.OFF || replyMode == ReplyMode.SKIP;
  }

  void runCaptured(Runnable command, ReplyCollector collector) {
    capture = collector;
    try {
      command.run();
    } finally {
      capture = null;
    }
  }

  /** Decides where the reply to a new command goes. */
  void expect(PendingCommand pending) {
    if (capture == null) {
      pending.muted = isMuted();
      replies.expect(pending);
    } else {
      pending.gather = capture;
    }
  }

  void reply(ReplyBuffer reply) {
    if (capture != null) {
      capture.onPart(0, reply.bytes(), 0, reply.size());
    } else if (replies.isEmpty()) {
      if (!isMuted()) {
        replies.append(reply.bytes(), 0, reply.size());
      }
    } else {
      PendingCommand placeholder = session.begin(Kind.READ, 0);
      replies.hold(placeholder, reply.bytes(), 0, reply.size());
      enforceOutputLimit();
    }
    reply.clear();
  }

  void answer(PendingCommand pending, byte[] bytes, int from, int to) {
    onAnswered(pending);
    if (!session.state().deliversReplies()) {
      UndeliveredPops.onDiscarded(session, pending, bytes, from, to);
    } else if (pending.hasBlocked && pending.popSource != null && output.hasClientClosed()) {
      // After a stall, the event loop can handle the master's reply before the client's close.
      UndeliveredPops.onDiscarded(session, pending, bytes, from, to);
      pending.muted = true;
      session.closeAfterReplies();
    }
    try {
      replies.answer(pending, bytes, from, to);
    } catch (RuntimeException | Error e) {
      // The client would wait for this reply for ever.
      session.closeNow();
      throw e;
    }
  }

  void answer(PendingCommand pending, PagedBytes reply) {
    onAnswered(pending);
    try {
      replies.answer(pending, reply);
    } catch (RuntimeException | Error e) {
      session.closeNow();
      throw e;
    }
  }

  /** Discards all buffered and future replies. */
  void close() {
    replies.close(
        held -> UndeliveredPops.onDiscarded(session, held, held.reply, 0, held.reply.length));
  }

  private void onAnswered(PendingCommand pending) {
    if (postponed != null) {
      postponed.onAnswered(pending);
    }
    if (pending.isTimed()) {
      core.replyLatencies().onReply(pending, core.nowNs());
    }
  }

  boolean hasRoomFor(PendingCommand read, long replyBytes) {
    return (postponed == null || !postponed.contains(read))
        && (replyBytes < MIN_POSTPONED_BYTES || output.hasRoomFor(replyBytes));
  }

  boolean tryPostpone(PendingCommand read, long replyBytes, Runnable repeat) {
    if (postponed == null) {
      postponed = new PostponedReads(session, replies, output);
    }
    return postponed.tryPostpone(read, replyBytes, repeat);
  }

  void repeatNextRead() {
    if (postponed != null) {
      postponed.repeatNext();
      postponed = replies.isEmpty() ? null : postponed;
    }
  }

  void push(byte[] bytes, int from, int to) {
    if (session.state().deliversReplies()) {
      output.appendMessage(bytes, from, to);
      output.countMemory();
      if (exceedsPushLimit(output.queuedBytes())) {
        output.close();
      }
    }
  }

  /** Sends a push message after the replies to all earlier commands. Clears the buffer. */
  void pushAfterReplies(ReplyBuffer frame) {
    if (replies.isEmpty()) {
      push(frame.bytes(), 0, frame.size());
    } else {
      PendingCommand placeholder = core.pool().take(session, Kind.READ);
      placeholder.length = 0;
      replies.expect(placeholder);
      replies.hold(placeholder, frame.bytes(), 0, frame.size());
      enforceOutputLimit();
    }
    frame.clear();
  }

  /** Applies {@code client-output-buffer-limit pubsub} to unread messages. */
  boolean exceedsPushLimit(long bytes) {
    return outputWatch.exceeded(core.outputLimits().pubsub(), bytes, 0, core.nowMs());
  }

  void enforceOutputLimit() {
    output.countMemory();
    long bytes = replies.heldBytes() + output.queuedBytes();
    OutputBufferLimit limit = core.outputLimits().normal();
    boolean isExceeded =
        session.isSubscriber()
            ? exceedsPushLimit(bytes)
            : limit.isSet() && outputWatch.exceeded(limit, bytes, 0, core.nowMs())
                || limit.hardBytes() == 0 && bytes > MAX_OUTPUT_BYTES;
    if (isExceeded && session.state().deliversReplies()) {
      output.close();
    }
  }
}
