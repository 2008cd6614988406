package io.vedette.node.proxy.upstream.codec;

import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.Arrays;
import java.util.Map;

/** Parses the buffered bytes of an upstream request back into commands. */
public final class BufferedRequest {
  private static final byte[] LEFT_OUT = {};

  private BufferedRequest() {}

  /**
   * Parses complete commands.
   *
   * @param gap the position of an omitted large value, which is parsed as empty; negative if there
   *     is none
   */
  public static CommandBatch parse(byte[] bytes, int from, int to, int gap) {
    CommandBatch commands = new CommandBatch();
    commands.reserve(to - from);
    int at = from;
    while (at < to) {
      int arguments = (int) ReplyBytes.numberOf(bytes, at);
      at = afterLine(bytes, at);
      for (int i = 0; i < arguments; i++) {
        int length = (int) ReplyBytes.numberOf(bytes, at);
        at = afterLine(bytes, at);
        boolean isOmitted = at == gap;
        commands.add(isOmitted ? LEFT_OUT : Arrays.copyOfRange(bytes, at, at + length));
        at += (isOmitted ? 0 : length) + 2;
      }
      commands.complete();
    }
    return commands;
  }

  /** Returns the request with some arguments of its last command replaced, by index. */
  public static byte[] replaceArguments(CommandBatch commands, Map<Integer, String> replacements) {
    ReplyBuffer out = new ReplyBuffer();
    for (int i = 0; i < commands.size(); i++) {
      out.array(commands.argumentCount(i));
      for (int j = 0; j < commands.argumentCount(i); j++) {
        if (i == commands.size() - 1 && replacements.containsKey(j)) {
          out.bulk(replacements.get(j));
        } else {
          out.bulk(commands, i, j);
        }
      }
    }
    return out.toByteArray();
  }

  /** Like {@link io.vedette.protocol.resp.RequestParser}, accepts any byte after the CR. */
  public static int afterLine(byte[] bytes, int from) {
    int end = from;
    while (bytes[end] != '\r') {
      end++;
    }
    return end + 2;
  }

  /** Whether one of these commands publishes a message. */
  public static boolean publishes(CommandBatch batch) {
    for (int i = 0; i < batch.size(); i++) {
      byte[] name = batch.copy(i, 0, Integer.MAX_VALUE);
      CommandSpec spec = CommandTable.standard().find(name, 0, name.length);
      if (spec != null && spec.has(CommandFlag.PUBLISHES)) {
        return true;
      }
    }
    return false;
  }
}
