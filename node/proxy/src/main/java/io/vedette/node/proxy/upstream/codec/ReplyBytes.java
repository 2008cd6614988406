package io.vedette.node.proxy.upstream.codec;

import io.vedette.protocol.resp.Decimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Helpers for reading the elements of a complete RESP reply in place. */
public final class ReplyBytes {
  private static final byte[] NULL_ARRAY_2 = ascii("*-1\r\n");
  private static final byte[] NULL_3 = ascii("_\r\n");

  private ReplyBytes() {}

  /** Returns the null that stands for an array. The bytes are shared and must not be changed. */
  public static byte[] nullArray(int protocol) {
    return protocol == 3 ? NULL_3 : NULL_ARRAY_2;
  }

  public static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  public static boolean startsWith(byte[] head, byte[] bytes, int from, int to) {
    return to - from >= head.length
        && Arrays.equals(head, 0, head.length, bytes, from, from + head.length);
  }

  /** Whether a reply is a null in place of an array, in either version of the protocol. */
  public static boolean isNullArray(byte[] bytes, int from) {
    return bytes[from] == '_' || bytes[from] == '*' && bytes[from + 1] == '-';
  }

  /** Returns the number in an integer reply or a length header; 0 if it is invalid. */
  public static long numberOf(byte[] bytes, int from) {
    int end = from + 1;
    while (bytes[end] != '\r') {
      end++;
    }
    return Decimal.isLong(bytes, from + 1, end - from - 1)
        ? Decimal.parse(bytes, from + 1, end - from - 1)
        : 0;
  }

  /** Index after the line that starts at {@code from}. */
  public static int afterLine(byte[] bytes, int from) {
    int end = from;
    while (bytes[end] != '\n') {
      end++;
    }
    return end + 1;
  }

  /** Returns the bulk string that starts at {@code from}, with one char for each byte. */
  public static String textOf(byte[] bytes, int from) {
    return new String(
        bytes, afterLine(bytes, from), (int) numberOf(bytes, from), StandardCharsets.ISO_8859_1);
  }
}
