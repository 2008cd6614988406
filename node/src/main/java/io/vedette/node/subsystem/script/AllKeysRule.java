package io.vedette.node.subsystem.script;

import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.node.engine.admission.CopyState;
import io.vedette.node.subsystem.transaction.KeyQuery;
import io.vedette.node.subsystem.transaction.SpeculativeExecution;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.KeyPosition;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.slot.Slots;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.ScanOptions;
import io.vedette.store.keyspace.KeyCursor;
import java.util.Locale;

/**
 * Handles commands over all keys, such as {@code KEYS} and {@code FLUSHDB}, in a script that came
 * through a proxy. It tells the transaction what to request from the other shards, whose keys the
 * script would otherwise miss.
 */
final class AllKeysRule {
  private static final String GLOB_CHARACTERS = "*?[\\";

  /**
   * The error for resuming a SCAN from an earlier script call. A cursor is valid on one shard only,
   * and the next call may have another coordinator.
   */
  private static final String FOREIGN_CURSOR =
      "ERR With several shards, SCAN in a script must start at cursor 0, so the script was not"
          + " executed. Run the whole iteration in one script, or run SCAN outside the script.";

  private final CopyState copy;
  private final SpeculativeExecution speculation;
  private boolean hasStartedScan;

  /** Whether the latest SCAN covers the keys of other shards. */
  private boolean scansAllShards;

  AllKeysRule(CopyState copy, SpeculativeExecution speculation) {
    this.copy = copy;
    this.speculation = speculation;
  }

  void onScriptStarted() {
    hasStartedScan = false;
    scansAllShards = false;
  }

  /**
   * Checks that the batch's first command will give the same result as on a single server. If not,
   * marks the script's run as failed or as needing data from the other shards.
   */
  void check(CommandSpec spec, CommandBatch words, int database) {
    if (!speculation.isRetryable() || copy.ownsAllSlots() || !spec.isForAllKeys()) {
      return;
    }
    switch (spec.name()) {
      case "keys" -> {
        if (!matchesOwnKeysOnly(argument(words, 1))) {
          speculation.require(new KeyQuery(database, argument(words, 1)));
        }
      }
      case "scan" -> checkScan(words, database);
      // A flush needs only the locks on all shards. Counting keys is the cheapest query that
      // acquires them.
      case "dbsize", "flushdb", "flushall" -> speculation.require(new KeyQuery(database, null));
      default ->
          speculation.fail(
              "ERR "
                  + spec.name().toUpperCase(Locale.ROOT)
                  + " in a script is not supported with several shards, so the script was not"
                  + " executed. Send the command outside the script.");
    }
  }

  private void checkScan(CommandBatch words, int database) {
    String pattern = "*";
    for (int i = 2; i + 1 < words.argumentCount(0); i += 2) {
      pattern = KeyPosition.isWord(words, 0, i, "MATCH") ? argument(words, i + 1) : pattern;
    }
    String cursor = argument(words, 1);
    scansAllShards = !matchesOwnKeysOnly(pattern);
    hasStartedScan |= scansAllShards && cursor.equals("0");
    if (!hasStartedScan && (scansAllShards || isMarked(cursor))) {
      speculation.fail(FOREIGN_CURSOR);
    } else if (scansAllShards) {
      speculation.require(new KeyQuery(database, pattern));
    }
  }

  private static boolean isMarked(String cursor) {
    try {
      return KeyCursor.isMarked(ScanOptions.cursor(cursor));
    } catch (CommandError _) {
      // SCAN itself reports an invalid cursor.
      return false;
    }
  }

  /**
   * Adjusts a command's reply for several shards. DBSIZE is increased by the other shards' keys.
   * The cursor of a SCAN over all shards is marked, so that it cannot be continued as a scan of
   * only the shard that owns a pattern's hash tag.
   */
  Object complete(CommandSpec spec, int database, Object reply) {
    if (!speculation.hasAllShards()) {
      return reply;
    }
    if (spec.name().equals("dbsize") && reply instanceof Double own) {
      return own + speculation.uncountedKeys(database);
    }
    if (spec.name().equals("scan")
        && scansAllShards
        && reply instanceof LuaTable page
        && page.get(1) instanceof LuaString cursor) {
      long marked = KeyCursor.marked(Long.parseLong(cursor.toString()));
      page.set(1, LuaString.of(Long.toString(marked)));
    }
    return reply;
  }

  private static String argument(CommandBatch words, int index) {
    return RespArrayBuilder.text(words.bytes(), words.offset(0, index), words.length(0, index));
  }

  /** A hash tag before the first wildcard confines a pattern to one slot. */
  private boolean matchesOwnKeysOnly(String pattern) {
    int literal = 0;
    while (literal < pattern.length() && GLOB_CHARACTERS.indexOf(pattern.charAt(literal)) < 0) {
      literal++;
    }
    int open = pattern.indexOf('{');
    int close = open < 0 ? -1 : pattern.indexOf('}', open);
    boolean isTagged = close > open + 1 && close < literal;
    return isTagged && copy.owns(Slots.slotOf(RespArrayBuilder.bytes(pattern), 0, literal));
  }
}
