package io.vedette.auth.login;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ErrorReply;
import io.vedette.protocol.resp.ReplyBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;

/**
 * A command that a port has to answer, with the place for its reply.
 *
 * @param spec of the subcommand where there is one
 */
public record Request(CommandBatch batch, int command, CommandSpec spec, ReplyBuffer reply) {
  static final ErrorReply SYNTAX = new ErrorReply("ERR syntax error");
  private static final ErrorReply NOT_AN_INTEGER =
      new ErrorReply("ERR value is not an integer or out of range");

  /** Number of arguments, the names included. */
  int argumentCount() {
    return batch.argumentCount(command);
  }

  byte[] copy(int argument) {
    int from = batch.offset(command, argument);
    return Arrays.copyOfRange(batch.bytes(), from, from + batch.length(command, argument));
  }

  /** An argument with one char a byte, as users' names and rules are kept. */
  String latin1(int argument) {
    return new String(copy(argument), StandardCharsets.ISO_8859_1);
  }

  /** An argument as text; bytes that are no UTF-8 are replaced. */
  String text(int argument) {
    return new String(copy(argument), StandardCharsets.UTF_8);
  }

  /** Whether an argument is this word, in any case of letters. */
  boolean is(int argument, String word) {
    return batch.length(command, argument) == word.length()
        && latin1(argument).equalsIgnoreCase(word);
  }

  boolean isInteger(int argument) {
    return Decimal.isLong(
        batch.bytes(), batch.offset(command, argument), batch.length(command, argument));
  }

  /** An argument that must be a number. */
  long integer(int argument) {
    if (!isInteger(argument)) {
      throw NOT_AN_INTEGER;
    }
    return Decimal.parse(
        batch.bytes(), batch.offset(command, argument), batch.length(command, argument));
  }

  /** For arguments that a subcommand has no use for, though their number is not the lowest. */
  ErrorReply subcommandSyntax() {
    String container = spec.container().name().toUpperCase(Locale.ROOT);
    return new ErrorReply(
        "ERR unknown subcommand or wrong number of arguments for '"
            + text(1)
            + "'. Try "
            + container
            + " HELP.");
  }
}
