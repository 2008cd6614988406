package io.vedette.protocol.command.docs;

import java.util.Locale;

/** The argument types of {@code COMMAND DOCS}. */
public enum ArgumentType {
  STRING,
  INTEGER,
  DOUBLE,
  KEY,
  PATTERN,
  UNIX_TIME,

  /** A literal keyword. */
  PURE_TOKEN,

  /** One of the nested arguments. */
  ONEOF,

  /** All of the nested arguments, in order. */
  BLOCK;

  private final String text = name().toLowerCase(Locale.ROOT).replace('_', '-');

  /** Returns the name in {@code COMMAND DOCS} replies. */
  public String text() {
    return text;
  }
}
