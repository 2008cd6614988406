package io.vedette.store.type.stream.command;

import io.vedette.store.command.BlockTimeout;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;

/**
 * The options of XREAD and XREADGROUP.
 *
 * @param firstKey the argument index of the first key
 * @param streams the number of keys; as many IDs follow
 * @param count the maximum number of entries per stream; 0 for all
 * @param maxCount the maximum number of entries of all streams
 * @param maxBytes the size of the entries of all streams at which the reply ends
 * @param timeoutMs the blocking timeout; 0 for no limit, {@link #NON_BLOCKING} not to block
 * @param timeoutIndex the argument index of the timeout; 0 for none
 * @param group the argument index of the group, which the consumer follows; 0 for none
 * @param noAck whether entries are acknowledged on delivery
 * @param claimIdleMs the idle time after which pending entries are claimed; negative for never
 */
public record ReadOptions(
    int firstKey,
    int streams,
    long count,
    long maxCount,
    long maxBytes,
    long timeoutMs,
    int timeoutIndex,
    int group,
    boolean noAck,
    long claimIdleMs) {
  static final long NON_BLOCKING = -1;

  /**
   * @param grouped whether the command is XREADGROUP
   */
  public static ReadOptions of(Execution x, boolean grouped) {
    long count = 0;
    long maxCount = Long.MAX_VALUE;
    long maxBytes = Long.MAX_VALUE;
    long timeoutMs = NON_BLOCKING;
    int timeoutIndex = 0;
    int group = 0;
    boolean noAck = false;
    long claimIdleMs = -1;
    for (int i = 1; i < x.argumentCount(); i++) {
      int remaining = x.argumentCount() - i - 1;
      if (x.is(i, "BLOCK") && remaining > 0) {
        timeoutIndex = ++i;
        timeoutMs = BlockTimeout.ofMillis(x, timeoutIndex);
      } else if (x.is(i, "COUNT") && remaining > 0) {
        count = Math.max(0, x.integer(++i));
      } else if (x.is(i, "MAXCOUNT") && remaining > 0) {
        maxCount = x.integerAtLeast(++i, 1, "ERR MAXCOUNT must be a positive integer");
      } else if (x.is(i, "MAXSIZE") && remaining > 0) {
        maxBytes = x.integerAtLeast(++i, 1, "ERR MAXSIZE must be a positive integer");
      } else if (x.is(i, "STREAMS") && remaining > 0) {
        requirePairs(remaining, grouped);
        if (grouped && group == 0) {
          throw new CommandError("ERR Missing GROUP option for XREADGROUP");
        }
        if (maxCount < count) {
          throw new CommandError("ERR MAXCOUNT must be greater than or equal to COUNT");
        }
        for (int id = i + 1 + remaining / 2; id < x.argumentCount(); id++) {
          // As in Redis, CLAIM has no effect if any stream is read with an ID other than ">".
          claimIdleMs = is(x, id, '>') ? claimIdleMs : -1;
        }
        return new ReadOptions(
            i + 1,
            remaining / 2,
            count,
            maxCount,
            maxBytes,
            timeoutMs,
            timeoutIndex,
            group,
            noAck,
            claimIdleMs);
      } else if (x.is(i, "GROUP") && remaining > 1) {
        requireGrouped(grouped, "GROUP");
        group = i + 1;
        i += 2;
      } else if (x.is(i, "NOACK")) {
        requireGrouped(grouped, "NOACK");
        noAck = true;
      } else if (x.is(i, "CLAIM") && remaining > 0) {
        requireGrouped(grouped, "CLAIM");
        claimIdleMs =
            x.integerAtLeast(
                ++i, Long.MIN_VALUE, "ERR min-idle-time is not an integer or out of range");
        if (claimIdleMs < 0) {
          throw new CommandError("ERR min-idle-time must be a positive integer");
        }
      } else {
        throw CommandError.SYNTAX;
      }
    }
    throw CommandError.SYNTAX;
  }

  private static void requirePairs(int arguments, boolean grouped) {
    if (arguments % 2 != 0) {
      throw new CommandError(
          "ERR Unbalanced '"
              + (grouped ? "xreadgroup" : "xread")
              + "' list of streams: for each stream key an ID"
              + (grouped ? " or '>'" : ", '+', or '$'")
              + " must be specified.");
    }
  }

  private static void requireGrouped(boolean grouped, String option) {
    if (!grouped) {
      throw new CommandError(
          "ERR The "
              + option
              + " option is only supported by XREADGROUP. You called XREAD instead.");
    }
  }

  /** Whether MAXCOUNT or MAXSIZE makes the result for one stream depend on the earlier ones. */
  public boolean hasBudget() {
    return maxCount != Long.MAX_VALUE || maxBytes != Long.MAX_VALUE;
  }

  /** Returns the argument index of the ID for a stream, counted from 0. */
  public int id(int stream) {
    return firstKey + streams + stream;
  }

  /** Whether an argument is this one character. */
  static boolean is(Execution x, int argument, char character) {
    return x.length(argument) == 1 && x.bytes()[x.offset(argument)] == character;
  }
}
