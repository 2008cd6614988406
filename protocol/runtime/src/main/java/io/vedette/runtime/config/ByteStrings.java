package io.vedette.runtime.config;

import java.nio.charset.StandardCharsets;

/** Converts between text and byte strings, which hold one byte in each char. */
public final class ByteStrings {
  private ByteStrings() {}

  /** Returns the UTF-8 encoding of the text as a byte string. */
  public static String encode(String text) {
    return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
  }

  /** Reads a byte string as UTF-8. */
  public static String decode(String bytes) {
    return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }
}
