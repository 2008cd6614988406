package io.vedette.cli.importer.connection;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Converts between binary data and strings that hold one byte per char. */
public final class Latin1 {
  private static final int MAX_SHOWN_BYTES = 100;

  private Latin1() {}

  public static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  public static byte[][] command(List<String> arguments) {
    return arguments.stream().map(Latin1::bytes).toArray(byte[][]::new);
  }

  public static String text(byte[] bytes) {
    return text(bytes, 0, bytes.length);
  }

  public static String text(byte[] bytes, int offset, int length) {
    return new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
  }

  public static String lowerCase(byte[] bytes) {
    return text(bytes).toLowerCase(Locale.ROOT);
  }

  /** Returns a key as it appears in messages. */
  public static String quoted(String key) {
    int length = Math.min(key.length(), MAX_SHOWN_BYTES);
    return "'" + new String(bytes(key), 0, length, StandardCharsets.UTF_8) + "'";
  }
}
