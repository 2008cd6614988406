package io.vedette.node.proxy.client.reply;

import io.vedette.runtime.memory.MemoryLedger;

/**
 * An adaptive limit on the number of commands that one client has in flight. It provides
 * backpressure so that replies do not accumulate: small replies widen the window, and large ones
 * narrow it.
 */
public final class InFlightWindow {
  /** The maximum number of unanswered commands per client. */
  static final int MAX_COMMANDS = 1024;

  /** The initial window, used until reply sizes are known. */
  public static final int FIRST_COMMANDS = 64;

  /** The largest target for the total reply size of the commands in flight. */
  private static final long MAX_EXPECTED_BYTES = 32 << 20;

  /** Replies up to this size never narrow the window. */
  private static final int SMALL_REPLY_BYTES = 256;

  private final MemoryLedger ledger;
  private int commands = FIRST_COMMANDS;

  InFlightWindow(MemoryLedger ledger) {
    this.ledger = ledger;
  }

  int commands() {
    return commands;
  }

  void onReply(int bytes) {
    commands = Math.min(commands + 1, MAX_COMMANDS);
    if (bytes > SMALL_REPLY_BYTES) {
      long expectedBytes = Math.min(MAX_EXPECTED_BYTES, ledger.replyShareBytes());
      commands = Math.clamp(expectedBytes / bytes, 1, commands);
    }
  }
}
