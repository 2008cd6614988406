package io.vedette.lua.library;

import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;

/** Reads MessagePack into Lua values. */
final class MessagePackReader {
  private static final int MAX_LEVELS = 1000;

  private final LuaString data;
  private int at;

  MessagePackReader(LuaString data, int at) {
    this.data = data;
    this.at = at;
  }

  int at() {
    return at;
  }

  private void need(long bytes) {
    if (bytes > data.length() - at) {
      throw LuaError.here("Missing bytes in input.");
    }
  }

  private long bits(int bytes) {
    need(bytes);
    long bits = 0;
    for (int i = 0; i < bytes; i++) {
      bits = bits << 8 | data.at(at++);
    }
    return bits;
  }

  Object read(int level) {
    int head = (int) bits(1);
    if (head < 0x80) {
      return (double) head;
    }
    if (head >= 0xe0) {
      return (double) (byte) head;
    }
    if (head < 0x90) {
      return readMap(head & 15, level);
    }
    if (head < 0xa0) {
      return readList(head & 15, level);
    }
    if (head < 0xc0) {
      return readString(head & 31);
    }
    return switch (head) {
      case 0xc0 -> null;
      case 0xc2 -> false;
      case 0xc3 -> true;
      case 0xca -> (double) Float.intBitsToFloat((int) bits(4));
      case 0xcb -> Double.longBitsToDouble(bits(8));
      case 0xcc -> (double) bits(1);
      case 0xcd -> (double) bits(2);
      case 0xce -> (double) bits(4);
      case 0xcf -> (double) bits(8);
      case 0xd0 -> (double) (byte) bits(1);
      case 0xd1 -> (double) (short) bits(2);
      case 0xd2 -> (double) (int) bits(4);
      case 0xd3 -> (double) bits(8);
      case 0xd9 -> readString(bits(1));
      case 0xda -> readString(bits(2));
      case 0xdb -> readString(bits(4));
      case 0xdc -> readList(bits(2), level);
      case 0xdd -> readList(bits(4), level);
      case 0xde -> readMap(bits(2), level);
      case 0xdf -> readMap(bits(4), level);
      default -> throw LuaError.here("Bad data format in input.");
    };
  }

  private LuaString readString(long length) {
    need(length);
    at += (int) length;
    return data.substring(at - (int) length, at);
  }

  private LuaTable readList(long count, int level) {
    checkLevel(level);
    LuaTable list = new LuaTable();
    for (int i = 1; i <= count; i++) {
      list.set(i, read(level + 1));
    }
    return list;
  }

  private LuaTable readMap(long count, int level) {
    checkLevel(level);
    LuaTable map = new LuaTable();
    for (long i = 0; i < count; i++) {
      Object key = read(level + 1);
      Object value = read(level + 1);
      if (key == null || key instanceof Double number && number.isNaN()) {
        throw LuaError.here("table index is " + (key == null ? "nil" : "NaN"));
      }
      map.set(key, value);
    }
    return map;
  }

  private static void checkLevel(int level) {
    if (level > MAX_LEVELS) {
      throw LuaError.here("stack overflow (too many nested tables)");
    }
  }
}
