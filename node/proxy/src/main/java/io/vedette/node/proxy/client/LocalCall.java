package io.vedette.node.proxy.client;

import io.vedette.auth.login.Request;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ReplyBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A command that the proxy answers itself, with its arguments, session and reply buffer.
 *
 * @param session null if the client is connected to another proxy
 */
public record LocalCall(
    ProxySession session, CommandBatch batch, int command, CommandSpec spec, ReplyBuffer out) {
  /** Returns this call as a request for the handlers that the proxy shares with shard copies. */
  public Request request() {
    return new Request(batch, command, spec, out);
  }

  /** Number of arguments, the name included. */
  public int arguments() {
    return batch.argumentCount(command);
  }

  public byte[] bytes(int argument) {
    int from = batch.offset(command, argument);
    return Arrays.copyOfRange(batch.bytes(), from, from + batch.length(command, argument));
  }

  public String text(int argument) {
    return CommandErrors.text(batch, command, argument, Integer.MAX_VALUE);
  }

  /** Whether an argument equals this word, ignoring case. */
  public boolean is(int argument, String word) {
    return batch.length(command, argument) == word.length()
        && text(argument).equalsIgnoreCase(word);
  }

  public boolean isInteger(int argument) {
    return Decimal.isLong(
        batch.bytes(), batch.offset(command, argument), batch.length(command, argument));
  }

  /** Returns the value of an {@linkplain #isInteger integer} argument. */
  public long integer(int argument) {
    return Decimal.parse(
        batch.bytes(), batch.offset(command, argument), batch.length(command, argument));
  }

  public void bulk(int argument) {
    out.bulk(batch.bytes(), batch.offset(command, argument), batch.length(command, argument));
  }

  public void error(String codeAndText) {
    out.error(codeAndText);
  }

  /** Returns an argument with one char for each byte. */
  public String latin1(int argument) {
    return new String(bytes(argument), StandardCharsets.ISO_8859_1);
  }
}
