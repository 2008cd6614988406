package io.vedette.node.proxy;

import io.vedette.node.proxy.client.CommandErrors;
import io.vedette.node.proxy.client.SlotRouting;
import io.vedette.protocol.resp.CommandBatch;

/**
 * Checks that the BY and GET patterns of a SORT can only refer to keys on the shard of the sorted
 * key. The key names depend on the data, so this is certain only if there is a single shard or the
 * pattern has a hash tag for that shard before its {@code *}.
 */
final class SortPatterns {
  private static final int KEY = 1;
  private static final int FIRST_OPTION = 2;

  private SortPatterns() {}

  /** Returns why a SORT cannot be routed, or null. Syntax errors are left to the shard. */
  static String refusal(SlotRouting routing, CommandBatch batch, int command) {
    int count = batch.argumentCount(command);
    if (routing.shards() <= 1) {
      return null;
    }
    for (int i = FIRST_OPTION; i < count; i++) {
      String word = CommandErrors.text(batch, command, i, 6);
      boolean by = word.equalsIgnoreCase("BY");
      if (by || word.equalsIgnoreCase("GET")) {
        i++;
        if (i < count && !isHere(routing, batch, command, i)) {
          return "ERR " + (by ? "BY" : "GET") + " option of SORT denied in Cluster mode.";
        }
      } else if (word.equalsIgnoreCase("LIMIT")) {
        i += 2;
      } else if (word.equalsIgnoreCase("STORE")) {
        i++;
      }
    }
    return null;
  }

  /** Whether the SORT reads other keys through BY or GET patterns. */
  static boolean readsExternalKeys(CommandBatch batch, int command) {
    for (int i = FIRST_OPTION; i < batch.argumentCount(command); i++) {
      String word = CommandErrors.text(batch, command, i, 4);
      if (word.equalsIgnoreCase("BY") || word.equalsIgnoreCase("GET")) {
        return true;
      }
    }
    return false;
  }

  /** Whether a pattern refers to no keys, or only to keys on the sorted key's shard. */
  private static boolean isHere(
      SlotRouting routing, CommandBatch batch, int command, int argument) {
    byte[] bytes = batch.bytes();
    int from = batch.offset(command, argument);
    int star = indexOf(bytes, from, from + batch.length(command, argument), '*');
    if (star < 0) {
      return true;
    }
    int open = indexOf(bytes, from, star, '{');
    int close = open < 0 ? -1 : indexOf(bytes, open, star, '}');
    return close > open + 1
        && routing.shardOf(bytes, from, star - from)
            == routing.shardOf(bytes, batch.offset(command, KEY), batch.length(command, KEY));
  }

  private static int indexOf(byte[] bytes, int from, int until, char wanted) {
    for (int i = from; i < until; i++) {
      if (bytes[i] == wanted) {
        return i;
      }
    }
    return -1;
  }
}
