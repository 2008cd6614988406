package io.vedette.lua.library;

import io.vedette.lua.runtime.LuaNumber;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.ScriptMemoryLimit;
import java.util.Arrays;

/** A growable byte buffer for building Lua strings within the script's memory limit. */
final class LuaBytes {
  byte[] array = new byte[64];
  int length;

  /** Ensures capacity for {@code more} additional bytes. */
  void ensure(int more) {
    if (array.length - length < more) {
      long size = Math.max((long) length + more, 2L * array.length);
      ScriptMemoryLimit.checkLarge(size);
      array = Arrays.copyOf(array, (int) size);
    }
  }

  void add(int b) {
    if (length == array.length) {
      ensure(1);
    }
    array[length++] = (byte) b;
  }

  void add(LuaString string) {
    add(string.bytes(), 0, string.length());
  }

  void add(byte[] from, int start, int end) {
    ensure(end - start);
    System.arraycopy(from, start, array, length, end - start);
    length += end - start;
  }

  /** Appends a number as text. */
  void add(double number) {
    if (LuaNumber.isPlain(number)) {
      ensure(LuaNumber.MAX_PLAIN_LENGTH);
      length = LuaNumber.write((long) number, array, length);
    } else {
      add(LuaNumber.text(number));
    }
  }

  /** Appends text, with one byte for each char. */
  void add(String text) {
    int count = text.length();
    ensure(count);
    for (int i = 0; i < count; i++) {
      array[length++] = (byte) text.charAt(i);
    }
  }

  LuaString toLuaString() {
    return LuaString.copyOf(array, 0, length);
  }
}
