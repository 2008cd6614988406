package io.vedette.client;

import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A RESP2 or RESP3 reply, as {@link ReplyDecoder} parses it. */
public sealed interface Reply {

  /** A simple or bulk string. */
  record Text(String value) implements Reply {}

  record Number(long value) implements Reply {}

  /** An error; the message begins with its code, as in {@code READONLY You can't ...}. */
  record Failure(String message) implements Reply {
    public Refusal refusal() {
      return Refusal.parse(message);
    }

    /** Returns the error prefix, also one that is not an {@link ErrorCode}. */
    public String code() {
      int space = message.indexOf(' ');
      return space < 0 ? message : message.substring(0, space);
    }
  }

  /** A null bulk string or null array. */
  record Nil() implements Reply {}

  /** An array. */
  record Many(List<Reply> items) implements Reply {}

  /**
   * A value of a type that has no record of its own, such as a RESP3 double or map.
   *
   * @param value its RESP2 form; the keys and values of a map alternate
   */
  record Typed(char type, Reply value) implements Reply {}

  /** The byte that marks the RESP type. Any null is {@code _}, and any error is {@code -}. */
  default char type() {
    return switch (this) {
      case Text _ -> '$';
      case Number _ -> ':';
      case Failure _ -> '-';
      case Nil _ -> '_';
      case Many _ -> '*';
      case Typed typed -> typed.type;
    };
  }

  default boolean isError() {
    return this instanceof Failure;
  }

  /** Whether this is a string with exactly this value. */
  default boolean is(String expected) {
    return this instanceof Text text && text.value().equals(expected);
  }

  /** Whether this is an error with this prefix. */
  default boolean is(ErrorCode code) {
    return this instanceof Failure failure && failure.refusal().is(code);
  }

  /** The value of a string or integer, the message of an error, otherwise an empty string. */
  default String text() {
    return switch (this) {
      case Text text -> text.value();
      case Number number -> Long.toString(number.value());
      case Failure failure -> failure.message();
      case Typed typed -> typed.value().text();
      case Nil _, Many _ -> "";
    };
  }

  /** The items of an aggregate; empty for anything else. */
  default List<Reply> items() {
    return switch (this) {
      case Many many -> many.items();
      case Typed typed -> typed.value().items();
      default -> List.of();
    };
  }

  /** A flat array of names and values as a map. */
  default Map<String, Reply> fields() {
    List<Reply> flat = items();
    Map<String, Reply> fields = new LinkedHashMap<>();
    for (int i = 0; i + 1 < flat.size(); i += 2) {
      fields.put(flat.get(i).text(), flat.get(i + 1));
    }
    return fields;
  }

  /** The fields of an INFO reply by name. */
  default Map<String, String> infoFields() {
    Map<String, String> fields = new HashMap<>();
    for (String line : text().split("\r?\n")) {
      int colon = line.indexOf(':');
      if (colon > 0) {
        fields.put(line.substring(0, colon), line.substring(colon + 1));
      }
    }
    return fields;
  }
}
