package io.vedette.node.proxy.upstream.codec;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Where a blocking pop takes its elements from, and therefore how they are put back. */
public enum PopSource {
  LIST_HEAD,
  LIST_TAIL,
  SORTED_SET;

  /** Returns null for a command whose elements stay in the database, such as BLMOVE. */
  public static PopSource of(CommandSpec spec, CommandBatch batch, int command) {
    return switch (spec.name()) {
      case "blpop" -> LIST_HEAD;
      case "brpop" -> LIST_TAIL;
      case "blmpop" -> sideOf(batch, command);
      case "bzpopmin", "bzpopmax", "bzmpop" -> SORTED_SET;
      default -> null;
    };
  }

  /** A valid BLMPOP ends with LEFT or RIGHT, or with one of them, COUNT and a number. */
  private static PopSource sideOf(CommandBatch batch, int command) {
    int last = batch.argumentCount(command) - 1;
    int side = Character.isDigit(initial(batch, command, last)) ? last - 2 : last;
    return Character.toUpperCase(initial(batch, command, side)) == 'L' ? LIST_HEAD : LIST_TAIL;
  }

  private static char initial(CommandBatch batch, int command, int argument) {
    return (char) batch.bytes()[batch.offset(command, argument)];
  }

  /** Returns the command that undoes a pop with this reply; empty if nothing was popped. */
  public Optional<byte[][]> undo(byte[] reply, int from, int to) {
    if (reply[from] != '*' || ReplyBytes.isNullArray(reply, from)) {
      return Optional.empty();
    }
    List<byte[]> values = flatten(reply, from, to);
    List<byte[]> command = new ArrayList<>();
    command.add(
        ReplyBytes.ascii(
            switch (this) {
              case LIST_HEAD -> "LPUSH";
              case LIST_TAIL -> "RPUSH";
              case SORTED_SET -> "ZADD";
            }));
    command.add(values.removeFirst());
    if (this == SORTED_SET) {
      // A member that was added again keeps its newer score.
      command.add(ReplyBytes.ascii("NX"));
    }
    // Reversing restores the order of a list, and puts each score before its member.
    command.addAll(values.reversed());
    return Optional.of(command.toArray(byte[][]::new));
  }

  /** Returns the strings and doubles in nested arrays. */
  private static List<byte[]> flatten(byte[] reply, int from, int to) {
    List<byte[]> values = new ArrayList<>();
    for (int at = from, next; at < to; at = next) {
      next = ReplyBytes.afterLine(reply, at);
      if (reply[at] == '$') {
        int end = next + (int) ReplyBytes.numberOf(reply, at);
        values.add(Arrays.copyOfRange(reply, next, end));
        next = end + 2;
      } else if (reply[at] == ',') {
        values.add(Arrays.copyOfRange(reply, at + 1, next - 2));
      }
    }
    return values;
  }
}
