package io.vedette.node.subsystem.script;

import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.type.zset.ScoreText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;

/**
 * Converts a script's return value into the client's reply. It uses an explicit stack, so tables
 * can be nested as deeply as in Redis.
 */
final class LuaToReply {
  /** The size of the Lua stack in Redis, which limits the nesting depth of a reply. */
  private static final int MAX_SLOTS = 8000;

  /** The stack slots in use at the start: the error handler and the script's result. */
  private static final int SLOTS_BELOW = 2;

  private static final int SLOTS_FOR_ONE = 4;
  private static final int SLOTS_OF_MAP = 3;

  private static final LuaString ERR = LuaString.of("err");
  private static final LuaString OK = LuaString.of("ok");
  private static final LuaString DOUBLE = LuaString.of("double");
  private static final LuaString BIG_NUMBER = LuaString.of("big_number");
  private static final LuaString VERBATIM = LuaString.of("verbatim_string");
  private static final LuaString FORMAT = LuaString.of("format");
  private static final LuaString STRING = LuaString.of("string");
  private static final LuaString MAP = LuaString.of("map");
  private static final LuaString SET = LuaString.of("set");

  private enum Kind {
    ARRAY,
    MAP,
    SET
  }

  /** A table whose elements are being written; {@code at} is the last one written. */
  private static final class Open {
    final Kind kind;
    final LuaTable table;
    final int slots;
    int at;
    boolean keyWritten;

    Open(Kind kind, LuaTable table, int slots) {
      this.kind = kind;
      this.table = table;
      this.slots = slots;
    }
  }

  /** Receives the errors that are written to the reply. */
  @FunctionalInterface
  interface Errors {
    void answered(String error, boolean counted);
  }

  private final Errors errors;
  private final ArrayList<Open> open = new ArrayList<>();
  private ReplyBuffer out;
  private boolean resp3;

  LuaToReply(Errors errors) {
    this.errors = errors;
  }

  /**
   * Writes one reply.
   *
   * @param scriptProtocol what the script chose by {@code redis.setresp}
   */
  void write(ReplyBuffer reply, Object value, int scriptProtocol) {
    out = reply;
    resp3 = scriptProtocol == 3;
    one(value, SLOTS_BELOW);
    // A few tables that contain each other can stand for billions of elements.
    while (!open.isEmpty() && !out.isOverfull()) {
      Open top = open.getLast();
      switch (top.kind) {
        case ARRAY -> {
          Object element = top.table.get(++top.at);
          if (element == null) {
            open.removeLast();
          } else {
            one(element, top.slots + 1);
          }
        }
        case MAP -> {
          if (top.keyWritten) {
            top.keyWritten = false;
            one(top.table.valueOf(top.at), top.slots + SLOTS_OF_MAP);
          } else if (advance(top)) {
            top.keyWritten = true;
            one(top.table.keyOf(top.at), top.slots + SLOTS_OF_MAP + 1);
          }
        }
        case SET -> {
          if (advance(top)) {
            one(top.table.keyOf(top.at), top.slots + SLOTS_OF_MAP);
          }
        }
      }
    }
    open.clear();
    out = null;
  }

  private boolean advance(Open top) {
    int next = top.table.next(top.at);
    if (next < 0) {
      open.removeLast();
      return false;
    }
    top.at = next;
    return true;
  }

  private void one(Object value, int slots) {
    if (slots + SLOTS_FOR_ONE > MAX_SLOTS) {
      out.error("ERR reached lua stack limit");
      return;
    }
    switch (value) {
      case LuaString text -> out.bulk(text.bytes());
      case Double number -> out.integer(ReplyNumbers.whole(number));
      case Boolean bool -> {
        if (resp3) {
          out.bool(bool);
        } else if (bool) {
          out.integer(1);
        } else {
          out.nullBulk();
        }
      }
      case LuaTable table -> table(table, slots);
      case null, default -> out.nullBulk();
    }
  }

  private void table(LuaTable table, int slots) {
    if (table.get(ERR) instanceof LuaString error) {
      error(error, Boolean.TRUE.equals(table.get(ReplyToLua.COUNTED)));
    } else if (table.get(OK) instanceof LuaString status) {
      line('+', status);
    } else if (table.get(DOUBLE) instanceof Double number) {
      if (number.isNaN()) {
        out.doubleText("nan");
      } else {
        ScoreText.reply(out, number);
      }
    } else if (table.get(BIG_NUMBER) instanceof LuaString number) {
      if (out.protocol() == 3) {
        line('(', number);
      } else {
        out.bulk(singleLine(number.bytes(), 0, number.length()));
      }
    } else if (table.get(VERBATIM) instanceof LuaTable parts
        && parts.get(FORMAT) instanceof LuaString format
        && parts.get(STRING) instanceof LuaString string) {
      out.verbatim(format.toString(), string.bytes());
    } else if (table.get(MAP) instanceof LuaTable map) {
      out.map(pairs(map));
      open.add(new Open(Kind.MAP, map, slots));
    } else if (table.get(SET) instanceof LuaTable set) {
      out.set(pairs(set));
      open.add(new Open(Kind.SET, set, slots));
    } else {
      int elements = 0;
      while (table.get(elements + 1) != null) {
        elements++;
      }
      out.array(elements);
      open.add(new Open(Kind.ARRAY, table, slots));
    }
  }

  private static int pairs(LuaTable table) {
    int pairs = 0;
    for (int at = table.next(0); at >= 0; at = table.next(at)) {
      pairs++;
    }
    return pairs;
  }

  private void error(LuaString text, boolean counted) {
    byte[] line = errorLine(text.bytes());
    out.line('-', line);
    errors.answered(new String(line, StandardCharsets.ISO_8859_1), counted);
  }

  /** Converts an error to one line: trims line breaks and replaces inner ones with spaces. */
  static byte[] errorLine(byte[] text) {
    byte[] line = trimmed(Arrays.copyOf(text, cEnd(text)));
    return singleLine(line, 0, line.length);
  }

  /** Removes leading and trailing line breaks. */
  static byte[] trimmed(byte[] text) {
    int from = 0;
    int to = text.length;
    while (from < to && isLineEnd(text[from])) {
      from++;
    }
    while (to > from && isLineEnd(text[to - 1])) {
      to--;
    }
    return Arrays.copyOfRange(text, from, to);
  }

  private void line(char type, LuaString text) {
    int end = type == '+' ? cEnd(text.bytes()) : text.length();
    out.line(type, singleLine(text.bytes(), 0, end));
  }

  /** Returns the length up to the first NUL byte, like C's {@code strlen}. */
  private static int cEnd(byte[] text) {
    int end = 0;
    while (end < text.length && text[end] != 0) {
      end++;
    }
    return end;
  }

  private static boolean isLineEnd(byte b) {
    return b == '\r' || b == '\n';
  }

  private static byte[] singleLine(byte[] text, int from, int to) {
    byte[] line = new byte[to - from];
    for (int i = from; i < to; i++) {
      line[i - from] = isLineEnd(text[i]) ? (byte) ' ' : text[i];
    }
    return line;
  }
}
