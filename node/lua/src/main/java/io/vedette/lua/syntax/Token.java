package io.vedette.lua.syntax;

import java.util.HashMap;
import java.util.Map;

/** Kinds of tokens, with the text that messages show for them. */
enum Token {
  AND("and"),
  BREAK("break"),
  DO("do"),
  ELSE("else"),
  ELSEIF("elseif"),
  END("end"),
  FALSE("false"),
  FOR("for"),
  FUNCTION("function"),
  IF("if"),
  IN("in"),
  LOCAL("local"),
  NIL("nil"),
  NOT("not"),
  OR("or"),
  REPEAT("repeat"),
  RETURN("return"),
  THEN("then"),
  TRUE("true"),
  UNTIL("until"),
  WHILE("while"),
  CONCAT(".."),
  DOTS("..."),
  EQUAL("=="),
  GREATER_EQUAL(">="),
  LESS_EQUAL("<="),
  NOT_EQUAL("~="),
  NUMBER("<number>"),
  NAME("<name>"),
  STRING("<string>"),
  END_OF_CHUNK("<eof>"),
  PLUS("+"),
  MINUS("-"),
  STAR("*"),
  SLASH("/"),
  PERCENT("%"),
  CARET("^"),
  HASH("#"),
  LESS("<"),
  GREATER(">"),
  ASSIGN("="),
  OPEN_PARENTHESIS("("),
  CLOSE_PARENTHESIS(")"),
  OPEN_BRACE("{"),
  CLOSE_BRACE("}"),
  OPEN_BRACKET("["),
  CLOSE_BRACKET("]"),
  SEMICOLON(";"),
  COLON(":"),
  COMMA(","),
  DOT("."),
  /** Any other character, which is always a syntax error. */
  OTHER("");

  private static final Map<String, Token> WORDS = new HashMap<>();
  private static final Token[] CHARACTERS = new Token[128];

  static {
    for (Token token : values()) {
      if (token.ordinal() <= WHILE.ordinal()) {
        WORDS.put(token.text, token);
      } else if (token.text.length() == 1) {
        CHARACTERS[token.text.charAt(0)] = token;
      }
    }
  }

  final String text;

  Token(String text) {
    this.text = text;
  }

  /** Returns the token for a reserved word, or the name token for any other word. */
  static Token ofWord(String word) {
    return WORDS.getOrDefault(word, NAME);
  }

  static Token ofCharacter(int character) {
    Token token = character < CHARACTERS.length ? CHARACTERS[character] : null;
    return token == null ? OTHER : token;
  }

  boolean endsBlock() {
    return this == ELSE || this == ELSEIF || this == END || this == UNTIL || this == END_OF_CHUNK;
  }
}
