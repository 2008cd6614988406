package io.vedette.runtime.config;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Reads a configuration file with one char per byte. It removes a byte-order mark and converts
 * UTF-16 to UTF-8. Other bytes are unchanged, because passwords may be binary.
 */
final class ConfigText {
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private ConfigText() {}

  static String read(Path file) throws IOException {
    return decode(Files.readAllBytes(file));
  }

  static String decode(byte[] bytes) {
    Charset wide = wideCharset(bytes);
    if (wide != null) {
      String text = new String(bytes, wide);
      byte[] plain = text.getBytes(StandardCharsets.UTF_8);
      return decode(plain);
    }
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    String mark = ByteStrings.encode(BYTE_ORDER_MARK);
    return text.startsWith(mark) ? text.substring(mark.length()) : text;
  }

  /** Detects UTF-16 by its byte-order mark or by zero bytes; null for other encodings. */
  private static Charset wideCharset(byte[] bytes) {
    if (bytes.length < 2) {
      return null;
    }
    int first = bytes[0] & 0xFF;
    int second = bytes[1] & 0xFF;
    if (first == 0xFF && second == 0xFE || first != 0 && second == 0) {
      return StandardCharsets.UTF_16LE;
    }
    return first == 0xFE && second == 0xFF || first == 0 && second != 0
        ? StandardCharsets.UTF_16BE
        : null;
  }
}
