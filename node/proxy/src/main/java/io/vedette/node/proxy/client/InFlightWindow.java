package io.vedette.node.proxy.client;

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

  /** The target for the total reply size of the commands in flight. Several clients must fit. */
  private static final int EXPECTED_BYTES =
      (int) Math.min(32 << 20, MemoryLedger.ofProcess().budgets().outputBytes() / 8);

  private static final int SMALL_REPLY_BYTES = EXPECTED_BYTES / MAX_COMMANDS;

  private int commands = FIRST_COMMANDS;

  int commands() {
    return commands;
  }

  void onReply(int bytes) {
    if (bytes > SMALL_REPLY_BYTES) {
      commands = Math.min(commands, Math.max(1, EXPECTED_BYTES / bytes));
    } else if (commands < MAX_COMMANDS) {
      commands++;
    }
  }
}
