package io.vedette.store.command;

import io.vedette.protocol.resp.HelpReply;

/** Writes the reply of a HELP subcommand: Redis's heading followed by status lines. */
public final class HelpText {
  private HelpText() {}

  /** Returns a handler that replies with these help lines for its container command. */
  public static CommandHandler handler(String... lines) {
    return x -> reply(x, x.spec().container().name(), lines);
  }

  public static void reply(Execution x, String name, String... lines) {
    HelpReply.write(x.reply(), name, lines);
  }
}
