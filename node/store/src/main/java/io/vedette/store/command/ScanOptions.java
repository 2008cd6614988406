package io.vedette.store.command;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.glob.Glob;
import java.util.Locale;
import java.util.function.IntPredicate;

/**
 * The options of the SCAN family.
 *
 * @param count the approximate number of elements to visit
 * @param pattern the MATCH pattern; null for all elements
 * @param type the TYPE filter in lower case; null for all types
 * @param namesOnly whether to omit the values of HSCAN or the scores of ZSCAN
 */
public record ScanOptions(long count, byte[] pattern, String type, boolean namesOnly) {
  public static final int DEFAULT_COUNT = 10;

  /**
   * Parses a cursor like C's {@code strtoul}: it ends at a zero byte, empty text is 0, and a minus
   * sign negates.
   *
   * @throws CommandError if the cursor is invalid
   */
  public static long cursor(Execution x, int argument) {
    return cursor(x.text(argument));
  }

  public static long cursor(String text) {
    int end = text.indexOf(0);
    String number = end < 0 ? text : text.substring(0, end);
    // Only a number may have leading spaces.
    number = number.isBlank() ? number : number.stripLeading();
    if (number.isEmpty()) {
      return 0;
    }
    try {
      return number.startsWith("-")
          ? -Long.parseUnsignedLong(number, 1, number.length(), 10)
          : Long.parseUnsignedLong(number);
    } catch (NumberFormatException e) {
      throw new CommandError("ERR invalid cursor");
    }
  }

  /** Parses COUNT and MATCH, starting at the given argument. */
  public static ScanOptions parse(Execution x, int first) {
    return parse(x, first, false, _ -> false);
  }

  /** Parses COUNT, MATCH and TYPE, starting at the given argument. */
  public static ScanOptions parseWithType(Execution x, int first) {
    return parseWithType(x, first, _ -> false);
  }

  /** Also offers other name-value options to {@code takes}, which returns true to accept one. */
  public static ScanOptions parseWithType(Execution x, int first, IntPredicate takes) {
    return parse(x, first, true, takes);
  }

  private static ScanOptions parse(
      Execution x, int first, boolean typeAllowed, IntPredicate takes) {
    long count = DEFAULT_COUNT;
    byte[] pattern = null;
    String type = null;
    boolean namesOnly = false;
    for (int i = first; i < x.argumentCount(); i++) {
      if (isFlag(x, i, "NOVALUES", "HSCAN") || isFlag(x, i, "NOSCORES", "ZSCAN")) {
        namesOnly = true;
        continue;
      }
      if (i + 1 == x.argumentCount()) {
        throw CommandError.SYNTAX;
      }
      if (x.is(i, "COUNT")) {
        count = x.integer(++i);
        if (count < 1) {
          throw CommandError.SYNTAX;
        }
      } else if (x.is(i, "MATCH")) {
        pattern = x.copy(++i);
      } else if (typeAllowed && x.is(i, "TYPE")) {
        type = x.text(++i).toLowerCase(Locale.ROOT);
      } else if (!takes.test(i++)) {
        throw CommandError.SYNTAX;
      }
    }
    boolean everything = pattern != null && pattern.length == 1 && pattern[0] == '*';
    return new ScanOptions(count, everything ? null : pattern, type, namesOnly);
  }

  /** Whether an argument is a flag that only one command accepts; other commands get an error. */
  private static boolean isFlag(Execution x, int argument, String flag, String command) {
    if (!x.is(argument, flag)) {
      return false;
    }
    if (!x.spec().name().equalsIgnoreCase(command)) {
      throw new CommandError("ERR " + flag + " option can only be used in " + command);
    }
    return true;
  }

  /** Whether an element passes the MATCH filter. */
  public boolean matches(byte[] text, int offset, int length) {
    return pattern == null || Glob.matches(pattern, 0, pattern.length, text, offset, length, false);
  }

  /** Writes an empty scan result. */
  public static void replyEmpty(ReplyBuffer reply) {
    reply.array(2);
    reply.bulkLong(0);
    reply.array(0);
  }

  /** Writes a scan result whose elements are already encoded in {@code found}. */
  public static void reply(ReplyBuffer reply, long nextCursor, int elements, ReplyBuffer found) {
    reply.array(2);
    reply.bulkLong(nextCursor);
    reply.array(elements);
    reply.raw(found.bytes(), 0, found.size());
  }
}
