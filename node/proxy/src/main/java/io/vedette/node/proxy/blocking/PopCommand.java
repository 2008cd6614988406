package io.vedette.node.proxy.blocking;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.BlockTimeout;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.PopRequest;
import io.vedette.store.type.list.MultiMove;
import io.vedette.store.type.zset.ZMoveCommands;
import java.util.Set;

/**
 * A parsed blocking pop, from which a request for each shard's subset of the keys can be built. A
 * command that moves an element, such as BLMOVE, blocks only on its source key.
 *
 * @param moves whether the element goes to another key
 * @param timeoutMs the timeout; 0 means no limit
 * @param isPolled whether an element in the source may not be enough for the command to succeed
 */
record PopCommand(
    byte[][] words,
    boolean isListPop,
    boolean moves,
    boolean countsKeys,
    int firstKey,
    int keys,
    long timeoutMs,
    boolean isPolled) {
  private static final Set<String> OF_LISTS =
      Set.of("blpop", "brpop", "blmpop", "blmove", "blmovem", "brpoplpush");

  private static final Set<String> MOVES = Set.of("blmove", "blmovem", "brpoplpush", "bzmove");
  private static final int FIRST_SIDE = 3;
  private static final int LIST_MOVE_TIMEOUT = 5;

  /** The index of the numkeys argument of BLMPOP and BZMPOP. */
  private static final int NUMKEYS = 2;

  /**
   * Parses and validates a command as a shard would, so that no shard rejects it later.
   *
   * @param nowMs Unix milliseconds
   * @throws CommandError with Redis's error text
   */
  static PopCommand parse(CommandBatch batch, int command, CommandSpec spec, long nowMs) {
    Execution arguments = new Execution(null, null, new ReplyBuffer(), _ -> {});
    arguments.begin(batch, command, spec, null, nowMs);
    boolean moves = MOVES.contains(spec.name());
    boolean isListPop = OF_LISTS.contains(spec.name());
    boolean countsKeys = spec.name().endsWith("mpop");
    int count = batch.argumentCount(command);
    int keys = moves ? 1 : count - 2;
    int timeout =
        switch (spec.name()) {
          case "blmpop", "bzmpop" -> 1;
          case "blmovem" -> LIST_MOVE_TIMEOUT;
          case "bzmove" -> ZMoveCommands.TIMEOUT;
          default -> count - 1;
        };
    for (int side = FIRST_SIDE; moves && isListPop && side < timeout; side++) {
      if (!arguments.is(side, "LEFT") && !arguments.is(side, "RIGHT")) {
        throw CommandError.SYNTAX;
      }
    }
    if (countsKeys) {
      keys =
          PopRequest.parse(
                  arguments, NUMKEYS, isListPop ? "LEFT" : "MIN", isListPop ? "RIGHT" : "MAX")
              .keys();
    }
    boolean neverBlocks = spec.name().equals("bzmove") && !ZMoveCommands.mayBlock(arguments);
    long timeoutMs = BlockTimeout.ofSeconds(arguments, timeout);
    boolean isPolled = neverBlocks;
    if (spec.name().equals("blmovem")) {
      MultiMove move = MultiMove.parse(arguments, timeout + 1);
      isPolled = move.isExact() && move.count() > 1;
    }
    byte[][] words = new byte[count][];
    for (int i = 0; i < count; i++) {
      words[i] = batch.copy(command, i, Integer.MAX_VALUE);
    }
    int firstKey = countsKeys ? NUMKEYS + 1 : 1;
    return new PopCommand(
        words, isListPop, moves, countsKeys, firstKey, keys, neverBlocks ? 1 : timeoutMs, isPolled);
  }

  byte[] whole() {
    return CommandText.ofBytes(words);
  }

  /** Returns the key with this index, counted from 0. */
  byte[] key(int place) {
    return words[firstKey + place];
  }

  /** Writes the request for a shard to report when one of these keys has an element. */
  void writeProbe(ReplyBuffer out, long id, int[] which) {
    out.array(4 + which.length);
    out.bulk(ProxyCommands.VEDETTE);
    out.bulk(ProxyCommands.AWAIT);
    out.bulkLong(id);
    out.bulk(isListPop ? "LIST" : "ZSET");
    writeKeys(out, which);
  }

  /** Writes the command for only these keys, to be executed without blocking. */
  void write(ReplyBuffer out, int[] which) {
    int behind = words.length - firstKey - keys;
    out.array(firstKey + which.length + behind);
    out.bulk(words[0]);
    if (countsKeys) {
      out.bulk(words[1]);
      out.bulkLong(which.length);
    }
    writeKeys(out, which);
    for (int i = words.length - behind; i < words.length; i++) {
      out.bulk(words[i]);
    }
  }

  private void writeKeys(ReplyBuffer out, int[] which) {
    for (int place : which) {
      out.bulk(key(place));
    }
  }
}
