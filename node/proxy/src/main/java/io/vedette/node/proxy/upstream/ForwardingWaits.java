package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.queue.Carrier;
import io.vedette.node.proxy.upstream.queue.MessageGate;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ForwardingPush;
import io.vedette.protocol.resp.ProxyCommands;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/**
 * Holds the replies of transactions and scripts until the channels' shard has published their
 * messages, so that no message which is sent after the reply overtakes them. Waiting here instead
 * of on the master keeps the connection free for other clients.
 *
 * <p>A reply waits at most {@link MessageGate#MAX_WRITE_DELAY_MS}, and not at all while that shard
 * is overdue. A {@link MessageGate} then keeps the order of the client's own messages. Confined to
 * its event loop.
 */
final class ForwardingWaits {
  private record HeldReply(PendingCommand command, byte[] reply, long number, long sinceMs) {}

  private record OverdueMessage(MessageGate gate, long number, long sinceMs) {}

  private final UpstreamContext core;
  private final Carrier carrier;
  private final ArrayDeque<HeldReply> held = new ArrayDeque<>();
  private final ArrayDeque<OverdueMessage> overdue = new ArrayDeque<>();

  /** The gates for which this socket has paused the master's forwarding. */
  private final Set<MessageGate> pauses = new HashSet<>();

  private long queuedNumber = ForwardingPush.NO_MESSAGE;
  private long publishedNumber = ForwardingPush.NO_MESSAGE;

  ForwardingWaits(UpstreamContext core, Carrier carrier) {
    this.core = core;
    this.carrier = carrier;
  }

  /** Handles a {@link ForwardingPush}; returns false for any other frame. */
  boolean onPush(byte[] bytes, int from, int to) {
    long queued = ForwardingPush.QUEUED.numberIn(bytes, from, to);
    long published = ForwardingPush.PUBLISHED.numberIn(bytes, from, to);
    queuedNumber = Math.max(queuedNumber, queued);
    publishedNumber = Math.max(publishedNumber, published);
    if (published != ForwardingPush.NO_MESSAGE) {
      core.setChannelShardOverdue(false);
    }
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
    return held.isEmpty() && overdue.isEmpty();
  }

  /** Returns the gate that opens last; null if no message is overdue. */
  MessageGate lastGate() {
    return overdue.isEmpty() ? null : overdue.getLast().gate;
  }

  /** A timeout releases the true reply too, because the writes are committed. */
  void releaseDue() {
    while (overdue.peek() instanceof OverdueMessage first
        && (first.number <= publishedNumber
            || core.bufferLimit().remainingMs(first.sinceMs, core.nowMs()) <= 0)) {
      overdue.remove().gate.open();
    }
    while (held.peek() instanceof HeldReply first) {
      if (first.number > publishedNumber) {
        if (!core.isChannelShardOverdue()
            && core.nowMs() - first.sinceMs < MessageGate.MAX_WRITE_DELAY_MS) {
          return;
        }
        markOverdue(first);
      }
      releaseFirst();
    }
  }

  private void markOverdue(HeldReply reply) {
    core.setChannelShardOverdue(true);
    MessageGate gate = new MessageGate();
    overdue.add(new OverdueMessage(gate, reply.number, reply.sinceMs));
    reply.command.queue().messageGates().followMessage(gate, carrier);
  }

  void pauseUntil(MessageGate gate) {
    if (!pauses.add(gate)) {
      return;
    }
    String id = Long.toString(core.nextWaitId());
    String timeoutMs = Long.toString(core.bufferLimit().timeoutMs());
    carrier.addInternal(
        Kind.UNBLOCK,
        CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.PAUSE_FORWARDING, id, timeoutMs));
    gate.afterOpen(() -> {
      pauses.remove(gate);
      if (!carrier.isRetired()) {
        carrier.addInternal(
            Kind.UNBLOCK,
            CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.RESUME_FORWARDING, id));
      }
    });
  }

  /** Called when the connection drops its own requests, whether or not it has sent them. */
  void forgetPauses() {
    pauses.clear();
  }

  void onSocketLost() {
    queuedNumber = ForwardingPush.NO_MESSAGE;
    publishedNumber = ForwardingPush.NO_MESSAGE;
    while (!overdue.isEmpty()) {
      // The report that would end this state is lost with the socket.
      core.setChannelShardOverdue(false);
      overdue.remove().gate.open();
    }
    while (!held.isEmpty()) {
      releaseFirst();
    }
  }

  private void releaseFirst() {
    HeldReply first = held.remove();
    first.command.answer(first.reply);
  }
}
