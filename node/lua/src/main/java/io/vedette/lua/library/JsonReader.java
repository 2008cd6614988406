package io.vedette.lua.library;

import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaPointer;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;

/** Implements {@code cjson.decode}. */
final class JsonReader {
  private static final int MAX_DEPTH = 2000;

  /** Names of tokens, as messages show them. */
  private static final String OBJECT_BEGIN = "T_OBJ_BEGIN";

  private static final String OBJECT_END = "T_OBJ_END";
  private static final String LIST_BEGIN = "T_ARR_BEGIN";
  private static final String LIST_END = "T_ARR_END";
  private static final String STRING = "T_STRING";
  private static final String NUMBER = "T_NUMBER";
  private static final String BOOLEAN = "T_BOOLEAN";
  private static final String NULL = "T_NULL";
  private static final String COLON = "T_COLON";
  private static final String COMMA = "T_COMMA";
  private static final String END = "T_END";

  private final byte[] text;
  private final JsonSettings settings;
  private int at;
  private int level;

  /** The current token: one of the names above, or an error message. */
  private String token;

  private int tokenAt;
  private Object value;
  private LuaBytes unescaped;

  JsonReader(LuaString text, JsonSettings settings) {
    this.text = text.bytes();
    this.settings = settings;
  }

  Object read() {
    if (text.length >= 2 && (text[0] == 0 || text[1] == 0)) {
      throw LuaError.here("JSON parser does not support UTF-16 or UTF-32");
    }
    next();
    Object result = readValue();
    next();
    if (token != END) {
      throw expected("the end");
    }
    return result;
  }

  private LuaError expected(String what) {
    return LuaError.here(
        "Expected " + what + " but found " + token + " at character " + (tokenAt + 1));
  }

  private int peek(int place) {
    return place < text.length ? text[place] & 0xff : 0;
  }

  private Object readValue() {
    if (token == STRING || token == NUMBER || token == BOOLEAN || token == NULL) {
      return value;
    }
    if (token == OBJECT_BEGIN) {
      return readObject();
    }
    if (token == LIST_BEGIN) {
      return readList();
    }
    throw expected("value");
  }

  private void descend() {
    level++;
    if (level > settings.maxDecodeLevels || level > MAX_DEPTH) {
      throw LuaError.here(
          "Found too many nested data structures (" + level + ") at character " + at);
    }
  }

  private LuaTable readObject() {
    descend();
    LuaTable object = new LuaTable();
    next();
    while (token != OBJECT_END) {
      if (token != STRING) {
        throw expected("object key string");
      }
      Object key = value;
      next();
      if (token != COLON) {
        throw expected("colon");
      }
      next();
      object.set(key, readValue());
      next();
      if (token == OBJECT_END) {
        break;
      }
      if (token != COMMA) {
        throw expected("comma or object end");
      }
      next();
      if (token == OBJECT_END) {
        throw expected("object key string");
      }
    }
    level--;
    return object;
  }

  private LuaTable readList() {
    descend();
    LuaTable list = new LuaTable();
    list.setMetatable(settings.arrayMetatable);
    next();
    for (int i = 1; token != LIST_END; i++) {
      list.set(i, readValue());
      next();
      if (token == LIST_END) {
        break;
      }
      if (token != COMMA) {
        throw expected("comma or array end");
      }
      next();
      if (token == LIST_END) {
        throw expected("value");
      }
    }
    level--;
    return list;
  }

  private void next() {
    int c = peek(at);
    while (c == ' ' || c == '\n' || c == '\t' || c == '\r') {
      c = peek(++at);
    }
    tokenAt = at;
    switch (c) {
      case 0 -> token = END;
      case '{' -> single(OBJECT_BEGIN);
      case '}' -> single(OBJECT_END);
      case '[' -> single(LIST_BEGIN);
      case ']' -> single(LIST_END);
      case ',' -> single(COMMA);
      case ':' -> single(COLON);
      case '"' -> string();
      case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> {
        if (!settings.decodesInvalidNumbers && isInvalidNumber()) {
          token = "invalid number";
        } else {
          number();
        }
      }
      case 't', 'f', 'n', 'N', 'i', 'I', '+' -> word();
      default -> token = "invalid token";
    }
  }

  private void single(String name) {
    token = name;
    at++;
  }

  private void word() {
    if (!accept("true", BOOLEAN, true)
        && !accept("false", BOOLEAN, false)
        && !accept("null", NULL, LuaPointer.NULL)) {
      if (settings.decodesInvalidNumbers && isInvalidNumber()) {
        number();
      } else {
        token = "invalid token";
      }
    }
  }

  private boolean accept(String word, String name, Object meaning) {
    for (int i = 0; i < word.length(); i++) {
      if (peek(at + i) != word.charAt(i)) {
        return false;
      }
    }
    at += word.length();
    token = name;
    value = meaning;
    return true;
  }

  /** Returns whether the number is valid in C but not in JSON. */
  private boolean isInvalidNumber() {
    int first = at;
    if (peek(first) == '+') {
      return true;
    }
    if (peek(first) == '-') {
      first++;
    }
    int c = peek(first);
    if (c == '0') {
      int second = peek(first + 1);
      return (second | 0x20) == 'x' || second >= '0' && second <= '9';
    }
    return NumberText.isWord(text, first, "inf") || NumberText.isWord(text, first, "nan");
  }

  private void number() {
    int end = NumberText.end(text, at);
    if (end == at) {
      token = "invalid number";
      return;
    }
    value = NumberText.parse(text, at, end);
    token = NUMBER;
    at = end;
  }

  private void fail(String problem) {
    token = problem;
    tokenAt = at;
  }

  private void string() {
    int first = ++at;
    while (true) {
      int c = peek(at);
      if (c == '"') {
        value = LuaString.copyOf(text, first, at);
        token = STRING;
        at++;
        return;
      }
      if (c == 0) {
        fail("unexpected end of string");
        return;
      }
      if (c == '\\') {
        stringWithEscapes(first);
        return;
      }
      at++;
    }
  }

  private void stringWithEscapes(int first) {
    if (unescaped == null) {
      unescaped = new LuaBytes();
    }
    unescaped.length = 0;
    unescaped.add(text, first, at);
    for (int c = peek(at); c != '"'; c = peek(at)) {
      if (c == 0) {
        fail("unexpected end of string");
        return;
      }
      if (c == '\\') {
        int escape = peek(at + 1);
        if (escape == 'u') {
          if (!unicode()) {
            fail("invalid unicode escape code");
            return;
          }
          continue;
        }
        int which = "\"\\/bfnrt".indexOf(escape);
        if (which < 0 || escape == 0) {
          fail("invalid escape code");
          return;
        }
        c = "\"\\/\b\f\n\r\t".charAt(which);
        at++;
      }
      unescaped.add(c);
      at++;
    }
    value = unescaped.toLuaString();
    token = STRING;
    at++;
  }

  /** Parses a {@code \\uXXXX} escape or a surrogate pair. */
  private boolean unicode() {
    int code = hex(at + 2);
    int length = 6;
    if (code < 0 || code >= 0xdc00 && code < 0xe000) {
      return false;
    }
    if (code >= 0xd800 && code < 0xdc00) {
      int low = peek(at + 6) == '\\' && peek(at + 7) == 'u' ? hex(at + 8) : -1;
      if (low < 0xdc00 || low >= 0xe000) {
        return false;
      }
      code = 0x10000 + (code - 0xd800 << 10) + low - 0xdc00;
      length = 12;
    }
    if (code < 0x80) {
      unescaped.add(code);
    } else if (code < 0x800) {
      unescaped.add(0xc0 | code >> 6);
      unescaped.add(0x80 | code & 0x3f);
    } else {
      if (code < 0x10000) {
        unescaped.add(0xe0 | code >> 12);
      } else {
        unescaped.add(0xf0 | code >> 18);
        unescaped.add(0x80 | code >> 12 & 0x3f);
      }
      unescaped.add(0x80 | code >> 6 & 0x3f);
      unescaped.add(0x80 | code & 0x3f);
    }
    at += length;
    return true;
  }

  private int hex(int from) {
    int code = 0;
    for (int i = from; i < from + 4; i++) {
      int digit = Character.digit(peek(i), 16);
      if (digit < 0) {
        return -1;
      }
      code = code << 4 | digit;
    }
    return code;
  }
}
