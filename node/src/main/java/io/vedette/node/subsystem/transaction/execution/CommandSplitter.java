package io.vedette.node.subsystem.transaction.execution;

import io.vedette.node.subsystem.transaction.isolation.TransactionCommand;
import io.vedette.node.subsystem.transaction.message.Call;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ReplyScanner;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.Execution;
import io.vedette.store.type.stream.command.ReadBudget;
import io.vedette.store.type.stream.command.ReadOptions;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Splits a command that treats its keys independently, and merges the replies of the pieces. */
public final class CommandSplitter {
  private static final int STREAMS_KEY_AND_ID = 3;
  private static final String PAIR_HEADER = "*2\r\n";

  private CommandSplitter() {}

  /** Whether {@link #split} accepts a command, as it does MSET, DEL, MGET and XREAD. */
  static boolean isSplittable(TransactionCommand command) {
    CommandSpec spec = command.spec();
    return isStreamRead(spec)
        || spec.requestPolicy().equals("multi_shard")
            && (command.call().words().size() - spec.firstKey()) % spec.keyStep() == 0;
  }

  private static boolean isStreamRead(CommandSpec spec) {
    return spec.name().equals("xread") || spec.name().equals("xreadgroup");
  }

  /**
   * Returns pieces that each have the keys of one shard.
   *
   * @throws CommandError if the options are invalid
   */
  static List<TransactionCommand> split(TransactionCommand command, UnaryOperator<String> ownerOf) {
    if (isStreamRead(command.spec())) {
      return splitStreamRead(command);
    }
    CommandSpec spec = command.spec();
    List<byte[]> words = command.call().words();
    // The reply of MGET is in the order of the keys, so only neighbors can share a piece.
    boolean keepsOrder = spec.name().equals("mget");
    List<TransactionCommand> pieces = new ArrayList<>();
    Map<String, TransactionCommand> open = new HashMap<>();
    for (int i = 0; i < command.keys().size(); i++) {
      String shard = ownerOf.apply(command.keys().get(i));
      if (!open.containsKey(shard)) {
        if (keepsOrder) {
          open.clear();
        }
        Call call = command.call().withArguments(new ArrayList<>(words.subList(0, 1)));
        pieces.add(new TransactionCommand(call, spec, new ArrayList<>()));
        open.put(shard, pieces.getLast());
      }
      int first = spec.firstKey() + i * spec.keyStep();
      open.get(shard).call().words().addAll(words.subList(first, first + spec.keyStep()));
      open.get(shard).keys().add(command.keys().get(i));
    }
    return pieces;
  }

  /** Returns the options of a valid XREAD or XREADGROUP; null for any other command. */
  static ReadOptions readOptions(TransactionCommand command) {
    return isStreamRead(command.spec())
        ? ReadOptions.of(command.toExecution(), command.spec().isWrite())
        : null;
  }

  /** Limits the read of one stream to the rest of a budget. The last of repeated options counts. */
  static TransactionCommand withBudget(
      TransactionCommand piece, ReadOptions options, ReadBudget budget) {
    List<byte[]> words = new ArrayList<>(piece.call().words());
    long count = Math.min(options.count(), budget.entriesLeft());
    words.addAll(
        words.size() - STREAMS_KEY_AND_ID,
        Stream.of("COUNT", count, "MAXCOUNT", budget.entriesLeft(), "MAXSIZE", budget.bytesLeft())
            .map(word -> RespArrayBuilder.bytes(word.toString()))
            .toList());
    return new TransactionCommand(piece.call().withArguments(words), piece.spec(), piece.keys());
  }

  /** Deducts the entries in the reply to the read of one stream. */
  static void spend(ReadBudget budget, byte[] reply) {
    if (reply[0] != '-' && !isNull(reply)) {
      int afterHeader = lineEnd(reply) + 2;
      int key = reply[0] == '%' ? afterHeader : afterHeader + PAIR_HEADER.length();
      budget.take(reply, ReplyScanner.endOf(reply, key));
    }
  }

  private static List<TransactionCommand> splitStreamRead(TransactionCommand command) {
    Execution x = command.toExecution();
    ReadOptions options = ReadOptions.of(x, command.spec().isWrite());
    List<byte[]> all = command.call().words();
    List<TransactionCommand> pieces = new ArrayList<>();
    for (int stream = 0; stream < options.streams(); stream++) {
      List<byte[]> words = new ArrayList<>();
      for (int i = 0; i < options.firstKey(); i++) {
        boolean isName = i == options.group() || i == options.group() + 1;
        if (options.claimIdleMs() < 0 && !isName && x.is(i, "CLAIM")) {
          i++;
        } else {
          words.add(all.get(i));
        }
      }
      int key = options.firstKey() + stream;
      words.add(all.get(key));
      words.add(all.get(options.id(stream)));
      pieces.add(
          new TransactionCommand(
              command.call().withArguments(words),
              command.spec(),
              List.of(command.call().text(key))));
    }
    return pieces;
  }

  /**
   * Merges replies. An error wins, nulls are left out, integers add up, arrays and maps
   * concatenate, and anything else is the same everywhere.
   */
  public static byte[] merge(List<byte[]> all) {
    List<byte[]> parts = all.stream().filter(part -> !isNull(part)).toList();
    if (parts.isEmpty()) {
      return all.getFirst();
    }
    byte[] first = parts.getFirst();
    for (byte[] part : parts) {
      first = first[0] != '-' && part[0] == '-' ? part : first;
    }
    if (parts.size() == 1 || first[0] != ':' && first[0] != '*' && first[0] != '%') {
      return first;
    }
    long sum = 0;
    for (byte[] part : parts) {
      sum += Decimal.parse(part, 1, lineEnd(part) - 1);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.write(first[0]);
    out.writeBytes(RespArrayBuilder.bytes(sum + "\r\n"));
    for (byte[] part : parts) {
      int elements = lineEnd(part) + 2;
      out.write(part, elements, part.length - elements);
    }

    return out.toByteArray();
  }

  static boolean isNull(byte[] reply) {
    return reply[0] == '_' || reply[1] == '-' && (reply[0] == '*' || reply[0] == '$');
  }

  private static int lineEnd(byte[] reply) {
    int end = 1;
    while (reply[end] != '\r') {
      end++;
    }
    return end;
  }
}
