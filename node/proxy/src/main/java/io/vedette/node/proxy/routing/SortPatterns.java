package io.vedette.node.proxy.routing;

import io.vedette.node.proxy.client.CommandErrors;
import io.vedette.node.proxy.client.SlotRouting;
import io.vedette.protocol.resp.CommandBatch;

/**
 * Checks whether the BY and GET patterns of a SORT can refer to keys on other shards than the
 * sorted key's. The key names depend on the data, so they can unless there is a single shard or
 * each pattern has a hash tag for that shard before its {@code *}.
 */
final class SortPatterns {
  private static final int KEY = 1;
  private static final int FIRST_OPTION = 2;

  private SortPatterns() {}

  /** Whether a SORT needs a cross-shard transaction. Syntax errors are left to the shard. */
  static boolean mayCrossShards(SlotRouting routing, CommandBatch batch, int command) {
    int count = batch.argumentCount(command);
    for (int i = FIRST_OPTION; i < count && routing.shards() > 1; i++) {
      String word = CommandErrors.text(batch, command, i, 6);
      if (word.equalsIgnoreCase("BY") || word.equalsIgnoreCase("GET")) {
        if (++i < count && !isOnSameShard(routing, batch, command, i)) {
          return true;
        }
      } else if (word.equalsIgnoreCase("LIMIT")) {
        i += 2;
      } else if (word.equalsIgnoreCase("STORE")) {
        i++;
      }
    }
    return false;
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
  private static boolean isOnSameShard(
      SlotRouting routing, CommandBatch batch, int command, int argument) {
    byte[] bytes = batch.bytes();
    int from = batch.offset(command, argument);
    int star = indexOf(bytes, from, from + batch.length(command, argument), '*');
    if (star < 0) {
      return true;
    }
    return routing.shardOfPrefix(bytes, from, star - from)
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
