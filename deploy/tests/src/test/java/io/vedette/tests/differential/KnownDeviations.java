package io.vedette.tests.differential;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The replies in which Vedette differs from Redis 8.8 on purpose, as {@code DIFFERENCES.md} lists
 * them.
 */
final class KnownDeviations {
  /** Vedette reports these fields of XINFO only where their feature is in use. */
  private static final Set<String> NEWER_FIELDS =
      Set.of(
          "idmp-duration",
          "idmp-maxsize",
          "pids-tracked",
          "iids-tracked",
          "iids-added",
          "iids-duplicates",
          "nacked-count");

  private KnownDeviations() {}

  /** Returns a reply of Redis in the form that Vedette gives it. */
  static RespReply adjust(RespReply redis) {
    if (redis.isError()) {
      return new RespReply(redis.type(), redis.text().replace('\n', ' '), null);
    }
    if (!redis.isAggregate()) {
      return redis;
    }
    List<RespReply> kept = new ArrayList<>();
    for (Iterator<RespReply> items = redis.items().iterator(); items.hasNext(); ) {
      RespReply item = items.next();
      if (item.text() != null && NEWER_FIELDS.contains(item.text())) {
        items.next();
      } else {
        kept.add(adjust(item));
      }
    }
    return new RespReply(redis.type(), null, kept);
  }

  /** Whether the replies differ in a known way. Mostly, Vedette still accepts what Redis 7 did. */
  static boolean explains(byte[][] command, RespReply redis, RespReply vedette) {
    if (redis.isError()
        && vedette.isError()
        && vedette.text().contains("'")
        && redis.text().startsWith(vedette.text())) {
      // A script cuts an error at the zero byte of a quoted argument.
      return IntStream.range(1, command.length).anyMatch(i -> word(command, i).contains("\0"));
    }
    return switch (word(command, 0)) {
      case "SCAN" -> "ERR invalid cursor".equals(redis.text()) && isOldCursor(word(command, 1));
      case "HSCAN", "SSCAN", "ZSCAN" ->
          "ERR invalid cursor".equals(redis.text()) && isOldCursor(word(command, 2));
      // Vedette looks at the key before the range.
      case "BITCOUNT", "BITPOS" ->
          matches(redis, "-ERR (syntax error|value is not an integer.*)")
              && matches(vedette, ":0|:-1|-WRONGTYPE .*");
      // In Redis 8, the limit for embstr includes the key's length.
      case "OBJECT" -> "raw".equals(redis.text()) && matches(vedette, "\\$\"(embstr|int)\"");
      default -> false;
    };
  }

  private static boolean isOldCursor(String cursor) {
    return cursor.matches("(?s)(-\\d+)?(\\x00.*)?");
  }

  private static boolean matches(RespReply reply, String pattern) {
    return reply.toString().matches(pattern);
  }

  private static String word(byte[][] command, int index) {
    return new String(command[index], StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
  }
}
