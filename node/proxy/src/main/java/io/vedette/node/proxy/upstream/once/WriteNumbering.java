package io.vedette.node.proxy.upstream.once;

import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.PendingQueue;
import io.vedette.node.proxy.upstream.queue.UnconfirmedWrites;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.store.reply.NumberedCommands;

/**
 * Numbers the commands of an upstream connection whose replies the master must record: writes, and
 * reads that the same client has followed with a write. Such a read cannot simply be repeated after
 * a failover, because it might then see that write.
 *
 * <p>A command has a number from when it is sent until its reply arrives or {@link InDoubtResolver}
 * learns its outcome. See {@link ProxyCommands#NUMBER}.
 */
public final class WriteNumbering {
  /** A replica buffers a recorded write on its heap, so a larger value is sent without a number. */
  static final int MAX_VALUE_BYTES = 8 * 1024 * 1024;

  private static final byte[] ENABLED_PUSH = push(1);
  private static final byte[] DISABLED_PUSH = push(0);
  private static final byte[] UNCONFIRMED_PUSH =
      ReplyBytes.ascii(
          ">1\r\n$"
              + NumberedCommands.UNCONFIRMED_PUSH.length()
              + "\r\n"
              + NumberedCommands.UNCONFIRMED_PUSH
              + "\r\n");

  private final StringBuilder mask = new StringBuilder();
  private final StringBuilder hints = new StringBuilder();
  private boolean isEnabled;

  /** Whether the master has announced that its next reply replaces an unconfirmed one. */
  private boolean isNextReplyUnconfirmed;

  /** Whether the master has accepted a generation for the current socket. */
  private boolean isResumed;

  private long lastNumber;
  private long acknowledged;

  private static byte[] push(int flag) {
    String name = ProxyCommands.ONCE_PUSH;
    return ReplyBytes.ascii(">2\r\n$" + name.length() + "\r\n" + name + "\r\n:" + flag + "\r\n");
  }

  /** Handles the push frames of exactly-once writes; returns false for any other push frame. */
  public boolean onPush(byte[] bytes, int from, int to) {
    if (ReplyBytes.startsWith(UNCONFIRMED_PUSH, bytes, from, to)) {
      isNextReplyUnconfirmed = true;
      return true;
    }
    boolean enables = ReplyBytes.startsWith(ENABLED_PUSH, bytes, from, to);
    if (!enables && !ReplyBytes.startsWith(DISABLED_PUSH, bytes, from, to)) {
      return false;
    }
    isEnabled = enables;
    return true;
  }

  /** Called for each reply; returns whether the master has marked it as unconfirmed. */
  public boolean takeUnconfirmedMark() {
    boolean isMarked = isNextReplyUnconfirmed;
    isNextReplyUnconfirmed = false;
    return isMarked;
  }

  /**
   * Turns numbering off until the master enables it, which it does in each handshake if the setting
   * is on.
   */
  public void onHandshake() {
    isEnabled = false;
  }

  /** Called when no earlier number is in doubt any longer. */
  void onResumed() {
    isResumed = true;
    acknowledged = lastNumber;
  }

  void onSocketLost() {
    isResumed = false;
    isNextReplyUnconfirmed = false;
  }

  public boolean isEnabled() {
    return isEnabled;
  }

  public boolean isResumed() {
    return isResumed;
  }

  boolean isActive() {
    return isEnabled && isResumed;
  }

  /** Whether a generation must be started before the unsent commands can be numbered. */
  boolean needsResume(PendingQueue queue, int sent) {
    if (isEnabled && !isResumed) {
      for (int i = sent; i < queue.size(); i++) {
        if (queue.get(i).isWrite()) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Whether sending must wait for the reply to a read that the master does not record. If the read
   * had to be repeated, it could see a later write.
   */
  public boolean awaitsRead(PendingQueue queue, int sent) {
    if (isActive()) {
      for (int i = 0; i < sent; i++) {
        PendingCommand pending = queue.get(i);
        if (pending.attempt().number() == 0
            ? isReadBeforeWrite(pending)
            : pending.attempt().isRepeatable() && isBeforeWrite(pending)) {
          return true;
        }
      }
    }
    return false;
  }

  private static boolean isReadBeforeWrite(PendingCommand pending) {
    return pending.kind() == Kind.READ && isBeforeWrite(pending);
  }

  private static boolean isBeforeWrite(PendingCommand pending) {
    return pending.client().written().count() > pending.attempt().writesBefore();
  }

  /**
   * Returns the index at which the next batch ends. A write that is too large to be numbered waits
   * for the replies to its client's earlier commands. The master keeps no record of it, so those
   * commands could otherwise be repeated after it.
   */
  public int batchEnd(PendingQueue queue, int sent) {
    if (isActive()) {
      for (int i = sent; i < queue.size(); i++) {
        if (isOversizedWrite(queue.get(i)) && followsOwnClient(queue, i)) {
          return i;
        }
      }
    }
    return queue.size();
  }

  private static boolean isOversizedWrite(PendingCommand pending) {
    return Math.max(pending.request().largeValueBytes(), pending.request().length())
            > MAX_VALUE_BYTES
        && pending.isWrite();
  }

  private static boolean followsOwnClient(PendingQueue queue, int index) {
    UnconfirmedWrites client = queue.get(index).client().written();
    for (int i = 0; i < index; i++) {
      if (!queue.get(i).isOwn() && queue.get(i).client().written() == client) {
        return true;
      }
    }
    return false;
  }

  /**
   * Numbers the commands from {@code sent} up to {@code end}.
   *
   * @param db the database that the socket has selected
   * @return the command that must precede them; null if none has a number
   */
  public byte[] assign(PendingQueue queue, int sent, int end, int db) {
    if (!isActive()) {
      return null;
    }
    long first = lastNumber + 1;
    mask.setLength(0);
    hints.setLength(0);
    int selected = db;
    for (int i = sent; i < end; i++) {
      PendingCommand pending = queue.get(i);
      boolean isNumbered =
          pending.isWrite() ? !isOversizedWrite(pending) : isReadBeforeWrite(pending);

      mask.repeat(
          '0', pending.request().leadingReplies() + (pending.request().db() == selected ? 0 : 1));
      boolean isRepeatable =
          isNumbered && pending.request().callsScript() && !isBeforeWrite(pending);
      pending.attempt().setNumber(isNumbered ? ++lastNumber : 0, isRepeatable);
      if (isRepeatable) {
        hints.repeat('-', mask.length() - hints.length()).append(NumberedCommands.REPEATABLE);
      }
      mask.append(isNumbered ? '1' : '0');
      selected = pending.request().db();
    }
    if (!hints.isEmpty()) {
      mask.append(NumberedCommands.HINTS).append(hints);
    }
    return lastNumber < first
        ? null
        : CommandText.of(
            ProxyCommands.VEDETTE,
            ProxyCommands.NUMBER,
            Long.toString(acknowledged),
            Long.toString(first),
            mask.toString());
  }

  /** Takes the number from a command whose reply has arrived, and returns it; 0 for none. */
  public long acknowledge(PendingCommand pending) {
    long number = pending.attempt().takeNumber();
    if (number != 0) {
      acknowledged = number;
    }
    return number;
  }
}
