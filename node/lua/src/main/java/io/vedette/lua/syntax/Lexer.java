package io.vedette.lua.syntax;

import io.vedette.lua.runtime.ChunkDebugInfo;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaNumber;
import io.vedette.lua.runtime.LuaString;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Splits Lua source into tokens. The fields describe the current token. */
final class Lexer {
  private static final int END = -1;

  private final byte[] source;
  private final String chunkName;
  private final ByteArrayOutputStream text = new ByteArrayOutputStream();
  private int at;
  private int character;

  /** The line up to which the source was read. */
  int line = 1;

  /** The line where the token before the current one ended. */
  int lastLine = 1;

  Token token;

  /** The value of a name or string token. */
  LuaString string;

  /** The value of a number token. */
  double number;

  /** The source text of a name, string or number token. */
  private String raw;

  private int otherCharacter;

  private boolean ahead;
  private Token aheadToken;
  private LuaString aheadString;
  private double aheadNumber;
  private int aheadOther;

  Lexer(byte[] source, String chunkName) {
    this.source = source;
    this.chunkName = chunkName;
    character = source.length == 0 ? END : source[0] & 0xff;
  }

  void advance() {
    lastLine = line;
    if (ahead) {
      ahead = false;
      token = aheadToken;
      string = aheadString;
      number = aheadNumber;
      otherCharacter = aheadOther;
    } else {
      token = scan();
    }
  }

  /** Returns the next token without advancing. */
  Token peek() {
    Token current = token;
    LuaString currentString = string;
    double currentNumber = number;
    int currentOther = otherCharacter;
    aheadToken = scan();
    aheadString = string;
    aheadNumber = number;
    aheadOther = otherCharacter;
    ahead = true;
    token = current;
    string = currentString;
    number = currentNumber;
    otherCharacter = currentOther;
    return aheadToken;
  }

  LuaError errorAtToken(String message) {
    return error(message, token);
  }

  private LuaError error(String message, Token near) {
    String shown =
        switch (near) {
          case NAME, STRING, NUMBER -> raw;
          case OTHER ->
              otherCharacter < 32 || otherCharacter == 127
                  ? "char(" + otherCharacter + ")"
                  : String.valueOf((char) otherCharacter);
          default -> near.text;
        };
    return error(message + " near '" + shown + "'");
  }

  /** An error that names no token. */
  LuaError error(String message) {
    String text = ChunkDebugInfo.displayName(chunkName) + ":" + line + ": " + message;
    return LuaError.at(chunkName, line, LuaString.of(text));
  }

  private LuaError errorInText(String message, Token near) {
    raw = bufferedText();
    return error(message, near);
  }

  /** Truncates at the first zero byte, as C does. */
  private String bufferedText() {
    String all = text.toString(StandardCharsets.ISO_8859_1);
    int end = all.indexOf(0);
    return end < 0 ? all : all.substring(0, end);
  }

  private void next() {
    at++;
    character = at < source.length ? source[at] & 0xff : END;
  }

  private void keep() {
    text.write(character);
    next();
  }

  private boolean atNewline() {
    return character == '\n' || character == '\r';
  }

  /** Skips a line break of one or two characters. */
  private void newline() {
    int first = character;
    next();
    if (atNewline() && character != first) {
      next();
    }
    line++;
  }

  private Token scan() {
    text.reset();
    while (true) {
      switch (character) {
        case '\n', '\r' -> newline();
        case ' ', '\t', 0x0b, '\f' -> next();
        case '-' -> {
          next();
          if (character != '-') {
            return Token.MINUS;
          }
          next();
          comment();
        }
        case '[' -> {
          int level = longBracket();
          if (level >= 0) {
            longText(level, true);
            return Token.STRING;
          }
          if (level == -1) {
            return Token.OPEN_BRACKET;
          }
          throw errorInText("invalid long string delimiter", Token.STRING);
        }
        case '=' -> {
          return orWithEquals(Token.ASSIGN, Token.EQUAL);
        }
        case '<' -> {
          return orWithEquals(Token.LESS, Token.LESS_EQUAL);
        }
        case '>' -> {
          return orWithEquals(Token.GREATER, Token.GREATER_EQUAL);
        }
        case '~' -> {
          otherCharacter = '~';
          return orWithEquals(Token.OTHER, Token.NOT_EQUAL);
        }
        case '"', '\'' -> {
          quoted(character);
          return Token.STRING;
        }
        case '.' -> {
          keep();
          if (character == '.') {
            next();
            if (character == '.') {
              next();
              return Token.DOTS;
            }
            return Token.CONCAT;
          }
          if (!isDigit(character)) {
            return Token.DOT;
          }
          numeral();
          return Token.NUMBER;
        }
        case END -> {
          return Token.END_OF_CHUNK;
        }
        default -> {
          return scanWord();
        }
      }
    }
  }

  private Token scanWord() {
    if (isDigit(character)) {
      numeral();
      return Token.NUMBER;
    }
    if (isLetter(character)) {
      int from = at;
      while (isLetter(character) || isDigit(character)) {
        next();
      }
      string = LuaString.copyOf(source, from, at);
      raw = string.toString();
      return Token.ofWord(raw);
    }
    int single = character;
    next();
    otherCharacter = single;
    return Token.ofCharacter(single);
  }

  private Token orWithEquals(Token alone, Token withEquals) {
    next();
    if (character != '=') {
      return alone;
    }
    next();
    return withEquals;
  }

  private void comment() {
    if (character == '[') {
      int level = longBracket();
      text.reset();
      if (level >= 0) {
        longText(level, false);
        text.reset();
        return;
      }
    }
    while (!atNewline() && character != END) {
      next();
    }
  }

  /**
   * Reads {@code [==} or {@code ]==}. Returns the number of equals signs if a second bracket
   * follows; otherwise a negative number.
   */
  private int longBracket() {
    int bracket = character;
    keep();
    int level = 0;
    while (character == '=') {
      keep();
      level++;
    }
    return character == bracket ? level : -level - 1;
  }

  private void longText(int level, boolean isString) {
    keep();
    if (atNewline()) {
      newline();
    }
    while (true) {
      switch (character) {
        case END ->
            throw errorInText(
                isString ? "unfinished long string" : "unfinished long comment",
                Token.END_OF_CHUNK);
        case '[' -> {
          if (longBracket() == level) {
            keep();
            if (level == 0) {
              throw error("nesting of [[...]] is deprecated", Token.OPEN_BRACKET);
            }
          }
        }
        case ']' -> {
          if (longBracket() == level) {
            keep();
            byte[] all = text.toByteArray();
            string = LuaString.copyOf(all, level + 2, all.length - level - 2);
            raw = bufferedText();
            return;
          }
        }
        case '\n', '\r' -> {
          text.write('\n');
          newline();
        }
        default -> keep();
      }
    }
  }

  private void quoted(int quote) {
    keep();
    while (character != quote) {
      switch (character) {
        case END -> throw errorInText("unfinished string", Token.END_OF_CHUNK);
        case '\n', '\r' -> throw errorInText("unfinished string", Token.STRING);
        case '\\' -> {
          next();
          escape();
        }
        default -> keep();
      }
    }
    keep();
    byte[] all = text.toByteArray();
    string = LuaString.copyOf(all, 1, all.length - 1);
    raw = bufferedText();
  }

  private void escape() {
    int named = "abfnrtv".indexOf(character);
    if (named >= 0 && character != END) {
      text.write("\u0007\b\f\n\r\t\u000b".charAt(named));
      next();
    } else if (atNewline()) {
      text.write('\n');
      newline();
    } else if (isDigit(character)) {
      int code = 0;
      for (int digits = 0; digits < 3 && isDigit(character); digits++) {
        code = 10 * code + character - '0';
        next();
      }
      if (code > 255) {
        throw errorInText("escape sequence too large", Token.STRING);
      }
      text.write(code);
    } else if (character != END) {
      keep();
    }
  }

  private void numeral() {
    while (isDigit(character) || character == '.') {
      keep();
    }
    if (character == 'E' || character == 'e') {
      keep();
      if (character == '+' || character == '-') {
        keep();
      }
    }
    while (isLetter(character) || isDigit(character)) {
      keep();
    }
    Double parsed = LuaNumber.parse(text.toByteArray());
    if (parsed == null) {
      throw errorInText("malformed number", Token.NUMBER);
    }
    raw = bufferedText();
    number = parsed;
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }

  private static boolean isLetter(int c) {
    return c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c == '_';
  }
}
