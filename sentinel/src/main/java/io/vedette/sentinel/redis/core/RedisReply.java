package io.vedette.sentinel.redis.core;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A RESP2 reply, with one char per byte.
 *
 * @param type the first byte of the reply
 * @param text content of a line or bulk string; null for a null reply
 * @param items elements of an array; otherwise empty
 */
public record RedisReply(char type, String text, List<RedisReply> items) {
  private static final int MAX_DEPTH = 8;

  /** Parses a complete reply. */
  public static RedisReply read(byte[] bytes, int from) {
    return new Reader(bytes, from).next(0);
  }

  boolean isError() {
    return type == '-';
  }

  boolean beginsWith(String word) {
    return text != null && text.startsWith(word);
  }

  /** Returns an array element as a number; 0 if it is missing or not numeric. */
  long number(int item) {
    try {
      return item < items.size() ? Long.parseLong(items.get(item).text) : 0;
    } catch (NumberFormatException e) {
      return 0;
    }
  }

  private static final class Reader {
    private final byte[] bytes;
    private int at;

    Reader(byte[] bytes, int from) {
      this.bytes = bytes;
      this.at = from;
    }

    RedisReply next(int depth) {
      char type = (char) bytes[at++];
      String line = line();
      if (type != '$' && type != '*') {
        return new RedisReply(type, line, List.of());
      }
      int length = Integer.parseInt(line);
      if (length < 0) {
        return new RedisReply(type, null, List.of());
      }
      if (type == '$') {
        String text = new String(bytes, at, length, StandardCharsets.ISO_8859_1);
        at += length + 2;
        return new RedisReply(type, text, List.of());
      }
      if (depth == MAX_DEPTH) {
        throw new IllegalArgumentException("the reply is nested deeper than " + MAX_DEPTH);
      }
      List<RedisReply> items = new ArrayList<>();
      for (int i = 0; i < length; i++) {
        items.add(next(depth + 1));
      }
      return new RedisReply(type, null, items);
    }

    private String line() {
      int begin = at;
      while (bytes[at] != '\r') {
        at++;
      }
      at += 2;
      return new String(bytes, begin, at - 2 - begin, StandardCharsets.ISO_8859_1);
    }
  }
}
