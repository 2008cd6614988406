package io.vedette.cli.lostwrites;

import io.vedette.client.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Determines whether the effect of a lost write is missing, from the reply to one read command.
 * Does no I/O.
 *
 * @param readCommand a read-only command
 * @param replyClassifier interprets the reply, which may be an error, for example for a key of
 *     another type
 */
record LostWriteCheck(List<String> readCommand, Function<Reply, Finding> replyClassifier) {
  /**
   * The result of a check.
   *
   * @param value the current value if it is a single value; otherwise empty
   */
  record Finding(LostWriteStatus today, String value) {
    Finding(LostWriteStatus today) {
      this(today, "");
    }
  }

  /** The write must have keys and enough arguments. */
  static LostWriteCheck of(LostWrite write) {
    List<String> words = write.arguments();
    String key = words.get(1);
    return switch (name(write)) {
      case "SET", "SETNX", "GETSET" -> value(words.get(2), "GET", key);
      case "SETEX", "PSETEX" -> value(words.get(3), "GET", key);
      case "MSET", "MSETNX" -> values(every(words, 2, 2), ask(every(words, 1, 2), "MGET"));
      case "HSET", "HMSET", "HSETNX" ->
          values(every(words, 3, 2), ask(every(words, 2, 2), "HMGET", key));
      case "DEL", "UNLINK", "GETDEL" -> nothing(ask(write.keys(), "EXISTS"));
      case "HDEL" -> nothing(ask(every(words, 2, 1), "HMGET", key));
      case "SADD" -> members(ask(every(words, 2, 1), "SMISMEMBER", key));
      case "SREM" -> nothing(ask(every(words, 2, 1), "SMISMEMBER", key));
      case "ZADD" -> scores(key, words);
      case "ZREM" -> nothing(ask(every(words, 2, 1), "ZMSCORE", key));
      case "RPUSH", "LPUSH", "RPUSHX", "LPUSHX" ->
          new LostWriteCheck(
              List.of("LPOS", key, words.get(2)),
              reply ->
                  new Finding(
                      reply instanceof Reply.Nil ? LostWriteStatus.GONE : LostWriteStatus.UNSURE));
      case "XADD" -> entry(key, words);
      case "INCR", "DECR", "INCRBY", "DECRBY", "INCRBYFLOAT", "APPEND" -> adds("GET", key);
      case "HINCRBY", "HINCRBYFLOAT" -> adds("HGET", key, words.get(2));
      case "ZINCRBY" -> adds("ZSCORE", key, words.get(3));
      case "PEXPIREAT" -> expiry(words.get(2), key);
      case "PERSIST" -> expiry("-1", key);
      default ->
          new LostWriteCheck(
              ask(write.keys(), "EXISTS"),
              reply ->
                  new Finding(
                      reply.text().equals("0") ? LostWriteStatus.GONE : LostWriteStatus.UNSURE));
    };
  }

  static String name(LostWrite write) {
    return write.arguments().getFirst().toUpperCase(Locale.ROOT);
  }

  /** Returns whether the write overwrites or deletes its keys entirely. */
  static boolean replacesAll(LostWrite write) {
    return switch (name(write)) {
      case "SET", "GETSET", "SETEX", "PSETEX", "MSET", "DEL", "UNLINK", "GETDEL" -> true;
      default -> false;
    };
  }

  /** Returns whether the write sets or clears the TTL of its keys. */
  static boolean setsExpiry(LostWrite write) {
    return replacesAll(write) || name(write).equals("PEXPIREAT") || name(write).equals("PERSIST");
  }

  /** Returns the Unix expiration time that the write sets; {@code Long.MAX_VALUE} if none. */
  static long expiresAtMs(LostWrite write) {
    List<String> words = write.arguments();
    int at =
        switch (name(write)) {
          case "PEXPIREAT" -> 2;
          case "SET" -> {
            int option = 3;
            while (option < words.size() && !words.get(option).equalsIgnoreCase("PXAT")) {
              option++;
            }
            yield option + 1;
          }
          default -> words.size();
        };
    return at < words.size() && words.get(at).matches("\\d{1,18}")
        ? Long.parseLong(words.get(at))
        : Long.MAX_VALUE;
  }

  private static List<String> every(List<String> words, int from, int step) {
    List<String> some = new ArrayList<>();
    for (int i = from; i < words.size(); i += step) {
      some.add(words.get(i));
    }
    return some;
  }

  private static List<String> ask(List<String> rest, String... begin) {
    return Stream.concat(Stream.of(begin), rest.stream()).toList();
  }

  private static LostWriteCheck value(String lost, String... readCommand) {
    return new LostWriteCheck(
        List.of(readCommand),
        reply -> new Finding(same(lost, reply), reply instanceof Reply.Text t ? t.value() : ""));
  }

  private static LostWriteStatus same(String lost, Reply today) {
    return today instanceof Reply.Nil
        ? LostWriteStatus.GONE
        : today.is(lost) ? LostWriteStatus.SAME : LostWriteStatus.DIFFERS;
  }

  /** Checks a write of several values, some of which may be present. */
  private static LostWriteCheck values(List<String> lost, List<String> readCommand) {
    return new LostWriteCheck(
        readCommand,
        reply -> {
          List<Reply> items = reply.items();
          if (items.size() != lost.size()) {
            return new Finding(LostWriteStatus.DIFFERS);
          }
          List<LostWriteStatus> each = new ArrayList<>();
          for (int i = 0; i < lost.size(); i++) {
            each.add(same(lost.get(i), items.get(i)));
          }
          return new Finding(all(each));
        });
  }

  private static LostWriteStatus all(List<LostWriteStatus> each) {
    return each.contains(LostWriteStatus.DIFFERS)
        ? LostWriteStatus.DIFFERS
        : each.contains(LostWriteStatus.GONE) ? LostWriteStatus.GONE : LostWriteStatus.SAME;
  }

  /** Checks that deleted data is absent. */
  private static LostWriteCheck nothing(List<String> readCommand) {
    return new LostWriteCheck(
        readCommand,
        reply -> {
          boolean isThere =
              (reply instanceof Reply.Many ? reply.items() : List.of(reply))
                  .stream().anyMatch(one -> !(one instanceof Reply.Nil) && !one.text().equals("0"));
          return new Finding(isThere ? LostWriteStatus.DIFFERS : LostWriteStatus.SAME);
        });
  }

  private static LostWriteCheck members(List<String> readCommand) {
    return new LostWriteCheck(
        readCommand,
        reply -> {
          if (!(reply instanceof Reply.Many)) {
            return new Finding(LostWriteStatus.DIFFERS);
          }
          boolean all = reply.items().stream().allMatch(one -> one.text().equals("1"));
          return new Finding(all ? LostWriteStatus.SAME : LostWriteStatus.GONE);
        });
  }

  private static LostWriteCheck scores(String key, List<String> words) {
    int first = 2;
    while (first < words.size() && words.get(first).matches("(?i)nx|xx|gt|lt|ch")) {
      first++;
    }
    if (first < words.size() && words.get(first).equalsIgnoreCase("incr")) {
      return adds("ZSCORE", key, words.getLast());
    }
    List<String> lost = every(words, first, 2);
    LostWriteCheck exact = values(lost, ask(every(words, first + 1, 2), "ZMSCORE", key));
    return new LostWriteCheck(
        exact.readCommand(),
        reply ->
            exact.replyClassifier.apply(
                reply instanceof Reply.Many
                    ? new Reply.Many(normalizeScores(lost, reply.items()))
                    : reply));
  }

  /** Normalizes scores, because equal scores can be formatted differently. */
  private static List<Reply> normalizeScores(List<String> lost, List<Reply> today) {
    List<Reply> spelled = new ArrayList<>(today);
    for (int i = 0; i < Math.min(lost.size(), today.size()); i++) {
      if (today.get(i) instanceof Reply.Text text && isEqual(lost.get(i), text.value())) {
        spelled.set(i, new Reply.Text(lost.get(i)));
      }
    }
    return spelled;
  }

  private static boolean isEqual(String one, String other) {
    try {
      return Double.parseDouble(one) == Double.parseDouble(other);
    } catch (NumberFormatException _) {
      return one.replace("+", "").equalsIgnoreCase(other.replace("+", ""));
    }
  }

  private static LostWriteCheck adds(String... readCommand) {
    return new LostWriteCheck(
        List.of(readCommand),
        reply ->
            new Finding(
                LostWriteStatus.ADDS, reply instanceof Reply.Text text ? text.value() : ""));
  }

  private static LostWriteCheck expiry(String lost, String key) {
    return new LostWriteCheck(
        List.of("PEXPIRETIME", key),
        reply ->
            new Finding(
                reply.text().equals("-2")
                    ? LostWriteStatus.GONE
                    : reply.text().equals(lost) ? LostWriteStatus.SAME : LostWriteStatus.DIFFERS));
  }

  private static LostWriteCheck entry(String key, List<String> words) {
    int id = entryId(words);
    if (id >= words.size()) {
      return adds("EXISTS", key);
    }
    if (words.get(id).equals("*")) {
      // The retry of an idempotent producer, which added nothing.
      return new LostWriteCheck(List.of("EXISTS", key), _ -> new Finding(LostWriteStatus.SAME));
    }
    List<String> fields = words.subList(id + 1, words.size());
    return new LostWriteCheck(
        List.of("XRANGE", key, words.get(id), words.get(id)),
        reply -> {
          if (reply instanceof Reply.Many(List<Reply> found) && found.isEmpty()) {
            return new Finding(LostWriteStatus.GONE);
          }
          boolean same =
              !reply.items().isEmpty()
                  && reply.items().getFirst().items().getLast().items().stream()
                      .map(Reply::text)
                      .toList()
                      .equals(fields);
          return new Finding(same ? LostWriteStatus.SAME : LostWriteStatus.DIFFERS);
        });
  }

  /** Returns the index of the ID argument of an XADD. */
  private static int entryId(List<String> words) {
    int id = 2;
    while (is(words, id, "nomkstream|keepref|delref|acked|limit|idmpauto|idmp|maxlen|minid")) {
      if (is(words, id, "maxlen|minid")) {
        id += is(words, id + 1, "[=~]") ? 3 : 2;
      } else {
        id += is(words, id, "idmp") ? 3 : is(words, id, "limit|idmpauto") ? 2 : 1;
      }
    }
    return id;
  }

  /**
   * Returns the command that replays a write. XADD loses its trim option, which would now delete
   * different entries.
   */
  static List<String> again(LostWrite write) {
    List<String> words = write.arguments();
    if (!name(write).equals("XADD") || entryId(words) >= words.size()) {
      return words;
    }
    return ask(words.subList(entryId(words), words.size()), words.get(0), words.get(1));
  }

  private static boolean is(List<String> words, int index, String pattern) {
    return index < words.size() && words.get(index).matches("(?i)" + pattern);
  }
}
