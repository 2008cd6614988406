package io.vedette.node.proxy.client;

import io.vedette.node.proxy.client.reply.ClientOutput;
import io.vedette.node.proxy.client.reply.ReplyOrder;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Slows a client whose replies arrive faster than it reads them. A shared upstream connection
 * cannot wait, so a reply without memory is dropped, and its read is repeated later. The client's
 * later reads are repeated too, one at a time, so that none returns older data than an earlier one.
 */
final class PostponedReads {

  private final ProxySession session;
  private final ReplyOrder replies;
  private final ClientOutput output;

  /** The reads to repeat, with the size of the first reply; null until that has arrived. */
  private final Map<PendingCommand, Long> postponed = new IdentityHashMap<>();

  /** The read that waits for memory or for its second reply, or null. */
  private PendingCommand repeating;

  /** An unanswered command that cannot be repeated, or null. Saves searching for it again. */
  private PendingCommand obstacle;

  PostponedReads(ProxySession session, ReplyOrder replies, ClientOutput output) {
    this.session = session;
    this.replies = replies;
    this.output = output;
  }

  boolean contains(PendingCommand read) {
    return postponed.containsKey(read);
  }

  /** Returns false if the reply must be delivered. */
  boolean tryPostpone(PendingCommand read, long replyBytes) {
    boolean isWaitingForMemory = false;
    if (read == repeating || obstacle != null && !contains(read)) {
      return false;
    }
    if (!contains(read)) {
      if (!session.state().deliversReplies() || !checkRepeatableAfter(read)) {
        return false;
      }
      if (hasTurn(read)) {
        if (output.reserveReply(replyBytes)) {
          return false;
        }
        isWaitingForMemory = true;
      }
      for (PendingCommand later = read.slot().next(); later != null; later = later.slot().next()) {
        if (!later.slot().isFilled()) {
          postponed.putIfAbsent(later, null);
        }
      }
      session.pauseUntilAnswered();
    }
    postponed.put(read, replyBytes);
    read.queue().onReplyDropped(read);
    if (isWaitingForMemory) {
      repeat(read, replyBytes);
    }
    repeatNext();
    return true;
  }

  private boolean hasTurn(PendingCommand read) {
    return read == replies.first() && output.hasOutputCapacity();
  }

  /** Whether nothing depends on when and where this read and all later commands run. */
  private boolean checkRepeatableAfter(PendingCommand read) {
    if (session.reads() != null || !session.transaction.isIdle() || session.info().isTracking()) {
      return false;
    }
    for (PendingCommand later = read.slot().next(); later != null; later = later.slot().next()) {
      // An answered command ran on another shard or in the proxy.
      if (!later.slot().isFilled() && !contains(later) && !isRepeatable(later)) {
        obstacle = later;
        return false;
      }
    }
    return true;
  }

  /**
   * A slot migration can turn a read of several keys into a transaction, whose reply is never
   * dropped.
   */
  private boolean isRepeatable(PendingCommand command) {
    return command.kind() == Kind.READ
        && command.request().isStored()
        && command.request().leadingReplies() == 0
        && !command.request().callsScript()
        && hasOneKey(command.request().commands());
  }

  private boolean hasOneKey(CommandBatch request) {
    CommandSpec spec =
        CommandTable.standard().find(request.bytes(), request.offset(0, 0), request.length(0, 0));
    return spec != null
        && spec.has(CommandFlag.READONLY)
        && !spec.hasUndeclaredKeys()
        && session.core().shardResolver().keysOf(request).size() == 1;
  }

  /** Must be called before a command's reply is delivered. */
  void onAnswered(PendingCommand command) {
    postponed.remove(command);
    obstacle = command == obstacle ? null : obstacle;
    if (command == repeating) {

      repeating = null;
      output.releaseReply();
    }
  }

  /** Repeats the oldest read, if the client has taken enough of the earlier replies. */
  void repeatNext() {
    PendingCommand read = replies.first();
    if (repeating == null && postponed.get(read) instanceof Long replyBytes && hasTurn(read)) {
      repeat(read, replyBytes);
    }
  }

  private void repeat(PendingCommand read, long replyBytes) {
    repeating = read;
    output.awaitReplyMemory(replyBytes, () -> read.queue().onMemoryAvailable(read));
  }
}
