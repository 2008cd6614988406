package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.ForwardingPush;
import java.util.ArrayDeque;
import java.util.Arrays;

/**
 * Holds the replies of transactions and scripts until the channels' shard has published their
 * messages, so that no message which is sent after the reply overtakes them. Waiting here instead
 * of on the master keeps the connection free for other clients. Confined to its event loop.
 */
final class ForwardingWaits {
  private record HeldReply(PendingCommand command, byte[] reply, long number, long sinceMs) {}

  private final UpstreamContext core;
  private final ArrayDeque<HeldReply> held = new ArrayDeque<>();
  private long queuedNumber = ForwardingPush.NO_MESSAGE;
  private long publishedNumber = ForwardingPush.NO_MESSAGE;

  ForwardingWaits(UpstreamContext core) {
    this.core = core;
  }

  /** Handles a {@link ForwardingPush}; returns false for any other frame. */
  boolean onPush(byte[] bytes, int from, int to) {
    long queued = ForwardingPush.QUEUED.numberIn(bytes, from, to);
    long published = ForwardingPush.PUBLISHED.numberIn(bytes, from, to);
    queuedNumber = Math.max(queuedNumber, queued);
    publishedNumber = Math.max(publishedNumber, published);
    releaseDue();
    return Math.max(queued, published) != ForwardingPush.NO_MESSAGE;
  }

  /** Whether the next reply belongs to a command that has queued messages. */
  boolean concernsNextReply() {
    return queuedNumber != ForwardingPush.NO_MESSAGE;
  }

  /** Takes the reply for which {@link #concernsNextReply} holds. */
  void onReply(PendingCommand command, byte[] bytes, int from, int to) {
    long number = queuedNumber;
    queuedNumber = ForwardingPush.NO_MESSAGE;
    if (ShardError.of(bytes, from, to) == ShardError.UNCONFIRMED) {
      // The messages await the confirmation that has just timed out.
      command.answer(bytes, from, to);
      return;
    }
    if (command.request().callsScript() || command.route().mayUseAnyKey()) {
      core.scripts().markForwarding(command.request().commands());
    }
    command.onExecuted();
    held.add(new HeldReply(command, Arrays.copyOfRange(bytes, from, to), number, core.nowMs()));
    core.scheduleTick();
    releaseDue();
  }

  boolean isEmpty() {
    return held.isEmpty();
  }

  /** A timeout releases the true reply too, because the writes are committed. */
  void releaseDue() {
    while (held.peek() instanceof HeldReply first
        && (first.number <= publishedNumber
            || core.bufferLimit().remainingMs(first.sinceMs, core.nowMs()) <= 0)) {
      releaseFirst();
    }
  }

  void onSocketLost() {
    queuedNumber = ForwardingPush.NO_MESSAGE;
    publishedNumber = ForwardingPush.NO_MESSAGE;
    while (!held.isEmpty()) {
      releaseFirst();
    }
  }

  private void releaseFirst() {
    HeldReply first = held.remove();
    first.command.answer(first.reply);
  }
}
