package io.vedette.lua.library;

import io.vedette.lua.library.JsonSettings.InvalidNumbers;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaNumber;
import io.vedette.lua.runtime.LuaPointer;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.LuaType;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Implements {@code cjson.encode}. */
final class JsonWriter {
  private static final int MAX_DEPTH = 2000;
  private static final byte[][] ESCAPES = new byte[256][];

  static {
    for (int c = 0; c < 32; c++) {
      escape(c, String.format(Locale.ROOT, "\\u%04x", c));
    }
    escape(127, "\\u007f");
    escape('\b', "\\b");
    escape('\t', "\\t");
    escape('\n', "\\n");
    escape('\f', "\\f");
    escape('\r', "\\r");
    escape('"', "\\\"");
    escape('\\', "\\\\");
    escape('/', "\\/");
  }

  private final JsonSettings settings;
  private final LuaBytes out = new LuaBytes();

  JsonWriter(JsonSettings settings) {
    this.settings = settings;
  }

  private static void escape(int c, String as) {
    ESCAPES[c] = as.getBytes(StandardCharsets.US_ASCII);
  }

  LuaString write(Object value) {
    write(value, 0);
    return out.toLuaString();
  }

  private void write(Object value, int level) {
    if (value instanceof LuaString string) {
      write(string);
    } else if (value instanceof Double number) {
      write(number.doubleValue());
    } else if (value instanceof LuaTable table) {
      write(table, level + 1);
    } else if (value instanceof Boolean bool) {
      out.add(bool ? "true" : "false");
    } else if (value == null || value instanceof LuaPointer) {
      out.add("null");
    } else {
      throw error(value, "type not supported");
    }
  }

  private static LuaError error(Object value, String reason) {
    return LuaError.here("Cannot serialise " + LuaType.of(value) + ": " + reason);
  }

  private void write(LuaString string) {
    byte[] bytes = string.bytes();
    out.add('"');
    int plainFrom = 0;
    for (int i = 0; i < bytes.length; i++) {
      byte[] escape = ESCAPES[bytes[i] & 0xff];
      if (escape != null) {
        out.add(bytes, plainFrom, i);
        out.add(escape, 0, escape.length);
        plainFrom = i + 1;
      }
    }
    out.add(bytes, plainFrom, bytes.length);
    out.add('"');
  }

  private void write(double number) {
    if (Double.isNaN(number) || Double.isInfinite(number)) {
      if (settings.encodeInvalidNumbers == InvalidNumbers.OFF) {
        throw error(number, "must not be NaN or Inf");
      }
      if (settings.encodeInvalidNumbers == InvalidNumbers.NULL) {
        out.add("null");
      } else {
        out.add(Double.isNaN(number) ? "nan" : LuaNumber.text(number));
      }
      return;
    }
    if (settings.numberPrecision == 14) {
      out.add(number);
    } else {
      out.add(new Printf("", 0, settings.numberPrecision).real(number, 'g'));
    }
  }

  private void write(LuaTable table, int level) {
    if (level > settings.maxEncodeLevels || level > MAX_DEPTH) {
      throw LuaError.here("Cannot serialise, excessive nesting (" + level + ")");
    }
    Object mark = table.metatable() == null ? null : table.metatable().get(JsonSettings.ARRAY_MARK);
    boolean isMarked = mark != null && !Boolean.FALSE.equals(mark);
    int length = isMarked ? table.length() : listLength(table);
    if (isMarked || length > 0) {
      out.add('[');
      for (int i = 1; i <= length; i++) {
        if (i > 1) {
          out.add(',');
        }
        write(table.get(i), level);
      }
      out.add(']');
      return;
    }
    out.add('{');
    boolean isFirst = true;
    for (int at = table.next(0); at >= 0; at = table.next(at)) {
      if (!isFirst) {
        out.add(',');
      }
      isFirst = false;
      Object key = table.keyOf(at);
      if (key instanceof LuaString name) {
        write(name);
      } else if (key instanceof Double number) {
        out.add('"');
        write(number.doubleValue());
        out.add('"');
      } else {
        throw error(key, "table key must be a number or string");
      }
      out.add(':');
      write(table.valueOf(at), level);
    }
    out.add('}');
  }

  /** Returns the highest index of an array-like table; 0 for an empty or any other table. */
  private int listLength(LuaTable table) {
    double highest = 0;
    int count = 0;
    for (int at = table.next(0); at >= 0; at = table.next(at)) {
      double key = table.numberKeyOf(at);
      if (!(key >= 1) || key != Math.rint(key)) {
        return 0;
      }
      highest = Math.max(highest, key);
      count++;
    }
    int ratio = settings.sparseRatio;
    if (ratio > 0 && highest > (double) count * ratio && highest > settings.sparseSafe) {
      if (!settings.convertsSparseLists) {
        throw error(table, "excessively sparse array");
      }
      return 0;
    }
    return (int) highest;
  }
}
