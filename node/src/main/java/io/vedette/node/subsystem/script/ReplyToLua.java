package io.vedette.node.subsystem.script;

import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.protocol.resp.Decimal;

/** Turns the reply to a script's command into the values that Lua gets. */
final class ReplyToLua {
  private static final LuaString OK = LuaString.of("ok");
  private static final LuaString ERR = LuaString.of("err");
  private static final LuaString MAP = LuaString.of("map");
  private static final LuaString SET = LuaString.of("set");
  private static final LuaString DOUBLE = LuaString.of("double");
  private static final LuaString BIG_NUMBER = LuaString.of("big_number");
  private static final LuaString VERBATIM = LuaString.of("verbatim_string");
  private static final LuaString STRING = LuaString.of("string");
  private static final LuaString FORMAT = LuaString.of("format");

  /** Marks errors that were counted when the command failed. */
  static final LuaString COUNTED = LuaString.of("ignore_error_stats_update");

  private static final int FORMAT_LENGTH = 4;

  private byte[] bytes;
  private int at;

  /** Converts the reply at the start of an array. */
  Object read(byte[] reply) {
    bytes = reply;
    at = 0;
    Object value = next();
    bytes = null;
    return value;
  }

  private Object next() {
    byte type = bytes[at++];
    return switch (type) {
      case '$' -> bulk();
      case ':' -> (double) number();
      case '*' -> array();
      case '+' -> field(OK, line());
      case '-' -> error();
      case '_' -> {
        at += 2;
        yield null;
      }
      case '#' -> {
        boolean value = bytes[at] == 't';
        at += 3;
        yield value;
      }
      case ',' -> field(DOUBLE, ReplyNumbers.parse(line().toString()));
      case '(' -> field(BIG_NUMBER, line());
      case '%' -> map();
      case '~' -> set();
      case '=' -> verbatim();
      case '|' -> {
        map();
        yield next();
      }
      case '>' -> {
        // Skip out-of-band data, which is not the reply.
        array();
        yield null;
      }
      default -> throw new IllegalStateException("unexpected reply type " + (char) type);
    };
  }

  private static LuaTable field(LuaString name, Object value) {
    LuaTable table = new LuaTable();
    table.set((Object) name, value);
    return table;
  }

  private long number() {
    int from = at;
    while (bytes[at] != '\r') {
      at++;
    }
    long number = Decimal.parse(bytes, from, at - from);
    at += 2;
    return number;
  }

  private LuaString line() {
    int from = at;
    while (bytes[at] != '\r') {
      at++;
    }
    LuaString line = LuaString.copyOf(bytes, from, at);
    at += 2;
    return line;
  }

  private Object bulk() {
    int length = (int) number();
    if (length < 0) {
      return false;
    }
    LuaString value = LuaString.copyOf(bytes, at, at + length);
    at += length + 2;
    return value;
  }

  private Object array() {
    int elements = (int) number();
    if (elements < 0) {
      return false;
    }
    Object[] values = new Object[elements];
    for (int i = 0; i < elements; i++) {
      values[i] = next();
    }
    return LuaTable.ofList(values);
  }

  private LuaTable error() {
    LuaTable table = field(ERR, line());
    table.set((Object) COUNTED, true);
    return table;
  }

  private LuaTable map() {
    int pairs = (int) number();
    LuaTable map = new LuaTable();
    for (int i = 0; i < pairs; i++) {
      Object key = next();
      map.set(key, next());
    }
    return field(MAP, map);
  }

  private LuaTable set() {
    int members = (int) number();
    LuaTable set = new LuaTable();
    for (int i = 0; i < members; i++) {
      set.set(next(), true);
    }
    return field(SET, set);
  }

  private LuaTable verbatim() {
    int length = (int) number();
    LuaTable parts = new LuaTable();
    parts.set((Object) FORMAT, LuaString.copyOf(bytes, at, at + FORMAT_LENGTH - 1));
    parts.set((Object) STRING, LuaString.copyOf(bytes, at + FORMAT_LENGTH, at + length));
    at += length + 2;
    return field(VERBATIM, parts);
  }
}
