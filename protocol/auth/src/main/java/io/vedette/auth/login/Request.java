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
 * A received command and the buffer for its reply.
 *
 * @param spec the spec of the subcommand, if there is one
 */
public record Request(CommandBatch batch, int command, CommandSpec spec, ReplyBuffer reply) {
  static final ErrorReply SYNTAX = new ErrorReply("ERR syntax error");
  private static final ErrorReply NOT_AN_INTEGER =
      new ErrorReply("ERR value is not an integer or out of range");

  /** Returns the same command with another buffer, for a reply that is sent later. */
  public Request replyingTo(ReplyBuffer other) {
    return new Request(batch, command, spec, other);
  }

  /** Returns the number of arguments, including the command and subcommand names. */
  int argumentCount() {
    return batch.argumentCount(command);
  }

  byte[] copy(int argument) {
    int from = batch.offset(command, argument);
    return Arrays.copyOfRange(batch.bytes(), from, from + batch.length(command, argument));
  }

  /** Returns an argument with one char per byte, as user names and rules are stored. */
  String latin1(int argument) {
    return new String(copy(argument), StandardCharsets.ISO_8859_1);
  }

  /** Returns an argument as text. Invalid UTF-8 bytes are replaced. */
  String text(int argument) {
    return new String(copy(argument), StandardCharsets.UTF_8);
  }

  /** Whether an argument equals this keyword, ignoring case. */
  boolean is(int argument, String word) {
    return batch.length(command, argument) == word.length()
        && latin1(argument).equalsIgnoreCase(word);
  }

  boolean isInteger(int argument) {
    return Decimal.isLong(
        batch.bytes(), batch.offset(command, argument), batch.length(command, argument));
  }

  /** Parses an argument that must be an integer. */
  long integer(int argument) {
    if (!isInteger(argument)) {
      throw NOT_AN_INTEGER;
    }
    return Decimal.parse(
        batch.bytes(), batch.offset(command, argument), batch.length(command, argument));
  }

  /** Returns the error for invalid subcommand arguments that pass the arity check. */
  public ErrorReply subcommandSyntax() {
    String container = spec.container().name().toUpperCase(Locale.ROOT);
    return new ErrorReply(
        "ERR unknown subcommand or wrong number of arguments for '"
            + text(1)
            + "'. Try "
            + container
            + " HELP.");
  }
}
