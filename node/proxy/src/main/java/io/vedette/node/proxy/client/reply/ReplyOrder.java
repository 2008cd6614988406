package io.vedette.node.proxy.client.reply;

import io.vedette.node.proxy.upstream.queue.CommandPool;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.offheap.PagedBytes;
import io.vedette.runtime.memory.MemoryLedger;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.Consumer;

/**
 * Returns one client's replies in the order of its commands. A reply that arrives early is buffered
 * until the earlier ones have been sent. Confined to its event loop.
 */
public final class ReplyOrder {
  /** The request bytes in flight at which a client's next command must wait. */
  static final long MAX_IN_FLIGHT_BYTES = 4L << 20;

  /** A Pub/Sub message that follows the reply to a command. */
  private record HeldMessage(PendingCommand after, byte[] frame, long sinceMs) {}

  private final CommandPool pool;
  private final ClientOutput output;
  private final InFlightWindow window;
  private PendingCommand head;
  private PendingCommand tail;
  private int inFlight;
  private long inFlightBytes;
  private long heldBytes;
  private boolean closed;

  /** The newest unanswered command that may publish to its own client, or null. */
  private PendingCommand lastPublisher;

  private final ArrayDeque<HeldMessage> heldMessages = new ArrayDeque<>(0);

  public ReplyOrder(CommandPool pool, ClientOutput output, MemoryLedger ledger) {
    this.pool = pool;
    this.output = output;
    this.window = new InFlightWindow(ledger);
  }

  /** Whether every command is answered. */
  public boolean isEmpty() {
    return head == null;
  }

  /** Returns the oldest command whose reply has not been sent to the client, or null. */
  public PendingCommand first() {
    return head;
  }

  /** Returns the newest command whose reply has not been sent to the client, or null. */
  public PendingCommand last() {
    return tail;
  }

  /** Whether some command must be answered before the next one starts. */
  public boolean isFull() {
    return inFlight >= window.commands() || inFlightBytes >= MAX_IN_FLIGHT_BYTES;
  }

  public int inFlightCount() {
    return inFlight;
  }

  public long inFlightBytes() {
    return inFlightBytes;
  }

  /** Bytes of replies and messages that wait for earlier replies. */
  public long heldBytes() {
    return heldBytes;
  }

  /** Appends a started command to the reply order. */
  public void expect(PendingCommand pending) {
    if (tail == null) {
      head = pending;
    } else {
      tail.slot().setNext(pending);
    }
    tail = pending;
    inFlight++;
    inFlightBytes += pending.slot().requestBytes();
  }

  /** Makes Pub/Sub messages wait for the replies to the commands that have started so far. */
  public void holdMessagesUntilAnswered() {
    lastPublisher = tail;
  }

  /** Buffers a Pub/Sub message; returns false if it need not wait for a reply. */
  public boolean tryHoldMessage(byte[] bytes, int from, int to, long nowMs) {
    if (lastPublisher == null || closed) {
      return false;
    }
    heldMessages.add(new HeldMessage(lastPublisher, Arrays.copyOfRange(bytes, from, to), nowMs));
    heldBytes += to - from;
    return true;
  }

  /** Whether a message has been waiting since this time. */
  public boolean holdsMessageSince(long timeMs) {
    return !heldMessages.isEmpty() && heldMessages.peek().sinceMs <= timeMs;
  }

  /** Sends the held messages, and holds no more for the commands that have started. */
  public void releaseMessages() {
    lastPublisher = null;
    while (!heldMessages.isEmpty()) {
      releaseMessagesAfter(heldMessages.peek().after);
    }
  }

  private void releaseMessagesAfter(PendingCommand answered) {
    if (lastPublisher == answered) {
      lastPublisher = null;
    }
    while (!heldMessages.isEmpty() && heldMessages.peek().after == answered) {
      byte[] frame = heldMessages.remove().frame;
      heldBytes -= frame.length;
      append(frame, 0, frame.length);
    }
  }

  /** Writes bytes directly to the client, bypassing the reply order. */
  public void append(byte[] bytes, int from, int to) {
    if (!closed) {
      output.append(bytes, from, to);
    }
  }

  /** Sends a reply and those buffered after it, or buffers it if earlier ones are missing. */
  public void answer(PendingCommand pending, byte[] bytes, int from, int to) {
    window.onReply(to - from);
    if (pending != head) {
      hold(pending, bytes, from, to);
      return;
    }
    if (!pending.slot().isMuted()) {
      append(bytes, from, to);
    }
    releaseWithSuccessors();
  }

  /** Sends or buffers a large reply. */
  public void answer(PendingCommand pending, PagedBytes reply) {
    window.onReply(reply.length());
    if (pending != head) {
      pending.slot().markFilled();
      if (!pending.slot().isMuted() && !closed) {
        pending.slot().keep(reply);
        heldBytes += reply.length();
      }
      return;
    }
    if (!pending.slot().isMuted() && !closed) {
      output.append(reply);
    }
    releaseWithSuccessors();
  }

  private void releaseWithSuccessors() {
    // After an exception from here on, the reply must not count as undelivered.
    head.slot().markFilled();
    leave();
    while (head != null && head.slot().isFilled()) {
      if (head.slot().largeReply() instanceof PagedBytes pages) {
        heldBytes -= pages.length();
        output.append(pages);
      } else if (head.slot().reply() instanceof byte[] reply) {
        heldBytes -= reply.length;
        append(reply, 0, reply.length);
      }
      leave();
    }
  }

  /** Buffers a reply until all earlier commands are answered. */
  public void hold(PendingCommand pending, byte[] bytes, int from, int to) {
    if (!pending.slot().isMuted() && !closed) {
      pending.slot().keep(bytes, from, to);
      heldBytes += to - from;
    }
    pending.slot().markFilled();
  }

  private void leave() {
    PendingCommand done = head;
    head = done.slot().next();
    if (head == null) {
      tail = null;
    }
    inFlight--;
    inFlightBytes -= done.slot().requestBytes();
    if (lastPublisher != null) {
      releaseMessagesAfter(done);
    }
    pool.give(done);
  }

  /**
   * Discards all buffered and future replies. The listener gets each command with a buffered one.
   */
  public void close(Consumer<PendingCommand> onDiscarded) {
    closed = true;
    for (PendingCommand pending = head; pending != null; pending = pending.slot().next()) {
      if (pending.slot().reply() != null) {
        onDiscarded.accept(pending);
      }
      pending.slot().discardReply();
    }
    heldMessages.clear();
    heldBytes = 0;
  }
}
