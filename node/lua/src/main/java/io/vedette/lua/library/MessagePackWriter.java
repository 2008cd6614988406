package io.vedette.lua.library;

import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;

/** Writes Lua values as MessagePack. */
final class MessagePackWriter {
  /** Tables nested deeper than this are written as nil. */
  private static final int MAX_LEVELS = 16;

  private final LuaBytes out = new LuaBytes();

  LuaString toLuaString() {
    return out.toLuaString();
  }

  void write(Object value, int level) {
    if (value instanceof LuaString string) {
      writeSize(string.length(), 0xa0, 31, 0xd9, 0xda, 0xdb);
      out.add(string);
    } else if (value instanceof Double number) {
      write(number.doubleValue());
    } else if (value instanceof LuaTable table && level < MAX_LEVELS) {
      write(table, level);
    } else if (value instanceof Boolean bool) {
      out.add(bool ? 0xc3 : 0xc2);
    } else {
      out.add(0xc0);
    }
  }

  /**
   * @param head8 0 if the type has no format with a one-byte size
   */
  private void writeSize(int size, int small, int maxSmall, int head8, int head16, int head32) {
    if (size <= maxSmall) {
      out.add(small | size);
    } else if (size <= 0xff && head8 != 0) {
      out.add(head8);
      writeBytes(size, 1);
    } else if (size <= 0xffff) {
      out.add(head16);
      writeBytes(size, 2);
    } else {
      out.add(head32);
      writeBytes(size, 4);
    }
  }

  private void writeBytes(long bits, int count) {
    for (int i = count - 1; i >= 0; i--) {
      out.add((int) (bits >>> 8 * i));
    }
  }

  private void write(double number) {
    long whole = (long) number;
    if (whole != number || whole == Long.MAX_VALUE) {
      float small = (float) number;
      if (small == number) {
        out.add(0xca);
        writeBytes(Float.floatToRawIntBits(small), 4);
      } else {
        out.add(0xcb);
        writeBytes(Double.doubleToRawLongBits(number), 8);
      }
    } else if (whole >= -32 && whole <= 127) {
      out.add((int) whole);
    } else if (whole >= 0) {
      int bytes = whole <= 0xff ? 1 : whole <= 0xffff ? 2 : whole <= 0xffffffffL ? 4 : 8;
      out.add(bytes == 1 ? 0xcc : bytes == 2 ? 0xcd : bytes == 4 ? 0xce : 0xcf);
      writeBytes(whole, bytes);
    } else {
      int bytes =
          whole >= Byte.MIN_VALUE
              ? 1
              : whole >= Short.MIN_VALUE ? 2 : whole >= Integer.MIN_VALUE ? 4 : 8;
      out.add(bytes == 1 ? 0xd0 : bytes == 2 ? 0xd1 : bytes == 4 ? 0xd2 : 0xd3);
      writeBytes(whole, bytes);
    }
  }

  private void write(LuaTable table, int level) {
    int count = 0;
    double highest = 0;
    boolean isList = true;
    for (int at = table.next(0); at >= 0; at = table.next(at)) {
      count++;
      if (table.keyOf(at) instanceof Double key && key >= 1 && key == Math.rint(key)) {
        highest = Math.max(highest, key);
      } else {
        isList = false;
      }
    }
    if (isList && highest == count) {
      writeSize(count, 0x90, 15, 0, 0xdc, 0xdd);
      for (int i = 1; i <= count; i++) {
        write(table.get(i), level + 1);
      }
      return;
    }
    writeSize(count, 0x80, 15, 0, 0xde, 0xdf);
    for (int at = table.next(0); at >= 0; at = table.next(at)) {
      write(table.keyOf(at), level + 1);
      write(table.valueOf(at), level + 1);
    }
  }
}
