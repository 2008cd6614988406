package io.vedette.protocol.slot;

import java.nio.charset.StandardCharsets;

/** Reduces a key to a short name that placement rules treat like the key. */
public final class SampledName {
  private static final int MAX_PREFIX_BYTES = 200;

  private SampledName() {}

  /**
   * Returns the key's hash tag, or else the key, with one char for each byte. The end of a long
   * name is replaced by its hash, so that different names stay different.
   */
  public static String of(byte[] data, int offset, int length) {
    int from = offset;
    int to = offset + length;
    if (Slots.hasHashTag(data, offset, length)) {
      from = Slots.indexOf('{', data, from, to) + 1;
      to = Slots.indexOf('}', data, from, to);
    }
    int kept = Math.min(to - from, MAX_PREFIX_BYTES);
    String prefix = new String(data, from, kept, StandardCharsets.ISO_8859_1);
    return from + kept == to ? prefix : prefix + Slots.hash(data, from + kept, to);
  }
}
