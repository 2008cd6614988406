package io.vedette.lua.runtime;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A Lua string, which can contain any bytes. Conversions from and to Java strings ({@link #of},
 * {@link #toString}) use one char per byte, so they are lossless.
 */
public final class LuaString implements Comparable<LuaString> {
  public static final LuaString EMPTY = new LuaString(new byte[0]);
  private static final LuaString[] SINGLE = new LuaString[256];

  static {
    for (int i = 0; i < SINGLE.length; i++) {
      SINGLE[i] = new LuaString(new byte[] {(byte) i});
    }
  }

  private final byte[] bytes;

  /** Computed lazily; 0 until then. */
  private int hash;

  private LuaString(byte[] bytes) {
    this.bytes = bytes;
  }

  /** Wraps the array without copying it. It must not be modified afterward. */
  public static LuaString wrap(byte[] bytes) {
    return switch (bytes.length) {
      case 0 -> EMPTY;
      case 1 -> SINGLE[bytes[0] & 0xff];
      default -> new LuaString(bytes);
    };
  }

  /** One byte for each char, which must be below 256. */
  public static LuaString of(String text) {
    return wrap(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  public static LuaString copyOf(byte[] bytes, int from, int to) {
    return to - from == 1
        ? SINGLE[bytes[from] & 0xff]
        : to == from ? EMPTY : new LuaString(Arrays.copyOfRange(bytes, from, to));
  }

  /** Returns the backing array, which must not be modified. */
  public byte[] bytes() {
    return bytes;
  }

  public int length() {
    return bytes.length;
  }

  /** The byte at an index from 0, as 0..255. */
  public int at(int index) {
    return bytes[index] & 0xff;
  }

  public LuaString substring(int from, int to) {
    return from == 0 && to == bytes.length ? this : copyOf(bytes, from, to);
  }

  /**
   * Computes the same hash as C Lua 5.1, because it determines the order of {@code pairs} and
   * therefore of fields in replies. It samples at most 32 bytes of a long string.
   */
  @Override
  public int hashCode() {
    int h = hash;
    if (h == 0) {
      int length = bytes.length;
      int step = (length >> 5) + 1;
      h = length;
      for (int at = length; at >= step; at -= step) {
        h ^= (h << 5) + (h >>> 2) + (bytes[at - 1] & 0xff);
      }
      hash = h;
    }
    return h;
  }

  @Override
  public boolean equals(Object other) {
    return other == this || other instanceof LuaString string && same(string);
  }

  /** Whether another string has the same bytes. */
  public boolean same(LuaString other) {
    return other == this
        || other.bytes.length == bytes.length
            && other.hashCode() == hashCode()
            && Arrays.equals(other.bytes, bytes);
  }

  @Override
  public int compareTo(LuaString other) {
    return Arrays.compareUnsigned(bytes, other.bytes);
  }

  @Override
  public String toString() {
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }
}
