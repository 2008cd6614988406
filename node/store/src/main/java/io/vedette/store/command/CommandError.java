package io.vedette.store.command;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.ErrorReply;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.Refusals;
import java.util.Locale;

/** Thrown by a command handler to send an error reply to the client. */
public final class CommandError extends ErrorReply {
  /** SELECT's error for integers of more than 32 bits. */
  public static final String BEYOND_INT =
      "ERR value is out of range, value must between -2147483648 and 2147483647";

  private static final long serialVersionUID = 1L;

  public static final CommandError SYNTAX = new CommandError("ERR syntax error");
  public static final CommandError NOT_AN_INTEGER =
      new CommandError("ERR value is not an integer or out of range");
  public static final CommandError NOT_A_FLOAT = new CommandError("ERR value is not a valid float");
  public static final CommandError WRONG_TYPE =
      new CommandError("WRONGTYPE Operation against a key holding the wrong kind of value");
  public static final CommandError NO_SUCH_KEY = new CommandError("ERR no such key");

  public CommandError(String codeAndText) {
    super(codeAndText);
  }

  public CommandError(Refusal refusal) {
    super(refusal.reply());
  }

  public static CommandError wrongArity(String lowerCaseName) {
    return new CommandError(Refusals.wrongArity(lowerCaseName));
  }

  /** Returns the error for invalid subcommand arguments that pass the arity check. */
  public static CommandError subcommandSyntax(Execution x) {
    CommandSpec spec = x.spec();
    CommandSpec container = spec.container() == null ? spec : spec.container();
    return new CommandError(
        String.format(
            Locale.ROOT,
            "ERR unknown subcommand or wrong number of arguments for '%s'. Try %s HELP.",
            x.text(1),
            container.name().toUpperCase(Locale.ROOT)));
  }
}
