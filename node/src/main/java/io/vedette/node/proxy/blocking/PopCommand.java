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
import java.util.Set;

/**
 * A parsed blocking pop, from which a request for each shard's subset of the keys can be built. A
 * command that moves an element, such as BLMOVE, blocks only on its source key.
 */
final class PopCommand {
  private static final Set<String> OF_LISTS = Set.of("blpop", "brpop", "blmpop");
  private static final Set<String> OF_SORTED_SETS = Set.of("bzpopmin", "bzpopmax", "bzmpop");

  private static final Set<String> MOVES = Set.of("blmove", "brpoplpush");
  private static final int FIRST_SIDE = 3;

  /** Of those that count their keys. */
  private static final int NUMKEYS = 2;

  private final byte[][] words;
  private final boolean isOfLists;
  private final boolean moves;
  private final boolean countsKeys;
  private final int firstKey;
  private final int keys;
  private final long timeoutMs;

  private PopCommand(
      byte[][] words,
      boolean isOfLists,
      boolean moves,
      boolean countsKeys,
      int firstKey,
      int keys,
      long timeoutMs) {
    this.words = words;
    this.isOfLists = isOfLists;
    this.moves = moves;
    this.countsKeys = countsKeys;
    this.firstKey = firstKey;
    this.keys = keys;
    this.timeoutMs = timeoutMs;
  }

  /** Whether a command is one of these. */
  static boolean is(CommandSpec spec) {
    return OF_LISTS.contains(spec.name())
        || OF_SORTED_SETS.contains(spec.name())
        || MOVES.contains(spec.name());
  }

  /**
   * Reads a command as the shards do, who must find nothing wrong with it later.
   *
   * @param nowMs Unix milliseconds
   * @throws CommandError what is wrong, in Redis's words
   */
  static PopCommand parse(CommandBatch batch, int command, CommandSpec spec, long nowMs) {
    Execution arguments = new Execution(null, null, new ReplyBuffer(), _ -> {});
    arguments.begin(batch, command, spec, null, nowMs);
    boolean moves = MOVES.contains(spec.name());
    boolean isOfLists = moves || OF_LISTS.contains(spec.name());
    boolean countsKeys = spec.name().endsWith("mpop");
    int count = batch.argumentCount(command);
    int keys = moves ? 1 : count - 2;
    for (int side = FIRST_SIDE; moves && side < count - 1; side++) {
      if (!arguments.is(side, "LEFT") && !arguments.is(side, "RIGHT")) {
        throw CommandError.SYNTAX;
      }
    }
    if (countsKeys) {
      keys =
          PopRequest.parse(
                  arguments, NUMKEYS, isOfLists ? "LEFT" : "MIN", isOfLists ? "RIGHT" : "MAX")
              .keys();
    }
    long timeoutMs = BlockTimeout.ofSeconds(arguments, countsKeys ? 1 : count - 1);
    byte[][] words = new byte[count][];
    for (int i = 0; i < count; i++) {
      words[i] = batch.copy(command, i, Integer.MAX_VALUE);
    }
    int firstKey = countsKeys ? NUMKEYS + 1 : 1;
    return new PopCommand(words, isOfLists, moves, countsKeys, firstKey, keys, timeoutMs);
  }

  /** Whether the element goes to another key. */
  boolean moves() {
    return moves;
  }

  /** The whole command. */
  byte[] whole() {
    return CommandText.ofBytes(words);
  }

  int keys() {
    return keys;
  }

  /** The key at a place, from 0. */
  byte[] key(int place) {
    return words[firstKey + place];
  }

  /** 0: for ever. */
  long timeoutMs() {
    return timeoutMs;
  }

  /** Writes what has a shard say when one of these keys has something. */
  void writeLook(ReplyBuffer out, long id, int[] which) {
    out.array(4 + which.length);
    out.bulk(ProxyCommands.VEDETTE);
    out.bulk(ProxyCommands.AWAIT);
    out.bulkLong(id);
    out.bulk(isOfLists ? "LIST" : "ZSET");
    writeKeys(out, which);
  }

  /** Writes the command for these keys alone, to be executed where nothing waits. */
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
