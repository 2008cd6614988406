package io.vedette.node.subsystem.script;

import io.vedette.node.engine.CopyState;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.KeyPosition;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.slot.Slots;
import java.util.Locale;

/**
 * Refuses {@code KEYS}, {@code FLUSHDB} and the like in a script that came through a proxy. The
 * script runs on one shard and would silently miss the keys of the others.
 */
final class AllKeysRule {
  private static final String GLOB_CHARACTERS = "*?[\\";

  private AllKeysRule() {}

  /** Returns the error for the first command of the batch, or null if it may run. */
  static String refusal(CopyState copy, CommandSpec spec, CommandBatch words) {
    if (copy.ownsAllSlots() || !spec.isForAllKeys() || matchesOwnKeysOnly(copy, spec, words)) {
      return null;
    }
    return "ERR "
        + spec.name().toUpperCase(Locale.ROOT)
        + " in a script would see only one of the database's shards, so the script had no effect."
        + " Send the command outside the script.";
  }

  /** A hash tag before the first wildcard confines a pattern to one slot. */
  private static boolean matchesOwnKeysOnly(CopyState copy, CommandSpec spec, CommandBatch words) {
    int argument = spec.name().equals("keys") ? 1 : 0;
    for (int i = 2; spec.name().equals("scan") && i + 1 < words.argumentCount(0); i += 2) {
      argument = KeyPosition.isWord(words, 0, i, "MATCH") ? i + 1 : argument;
    }
    if (argument == 0) {
      return false;
    }
    int offset = words.offset(0, argument);
    String pattern = RespArrayBuilder.text(words.bytes(), offset, words.length(0, argument));
    int literal = 0;
    while (literal < pattern.length() && GLOB_CHARACTERS.indexOf(pattern.charAt(literal)) < 0) {
      literal++;
    }
    int open = pattern.indexOf('{');
    int close = open < 0 ? -1 : pattern.indexOf('}', open);
    boolean isTagged = close > open + 1 && close < literal;
    return isTagged && copy.owns(Slots.slotOf(words.bytes(), offset, literal));
  }
}
