package io.vedette.lua.proof;

import java.util.Optional;

/** The predefined tables and functions whose effects the analysis models. They are read-only. */
enum Builtin implements AbstractValue {
  REDIS,
  CALL,
  REGISTER_FUNCTION,
  TABLE,
  INSERT,
  REMOVE,
  UNPACK,
  PAIRS,
  NEXT,
  PCALL,
  /** A function that neither changes, calls nor returns its arguments. */
  INSPECT;

  /** Returns a global; empty if it can load code, set a metatable or reach other globals. */
  static Optional<AbstractValue> global(String name) {
    return Optional.ofNullable(
        switch (name) {
          case "redis", "server" -> REDIS;
          case "table" -> TABLE;
          case "unpack" -> UNPACK;
          case "pairs", "ipairs" -> PAIRS;
          case "next" -> NEXT;
          case "pcall" -> PCALL;
          case "tonumber", "tostring", "type" -> INSPECT;
          case "assert",
              "bit",
              "cjson",
              "cmsgpack",
              "error",
              "math",
              "select",
              "string",
              "struct" ->
              Operand.UNKNOWN;
          default -> null;
        });
  }

  AbstractValue field(String name) {
    return switch (this) {
      case REDIS ->
          switch (name) {
            case "call", "pcall" -> CALL;
            case "register_function" -> REGISTER_FUNCTION;
            default -> Operand.UNKNOWN;
          };
      case TABLE ->
          switch (name) {
            case "insert" -> INSERT;
            case "remove" -> REMOVE;
            case "concat", "getn" -> INSPECT;
            default -> Operand.UNKNOWN;
          };
      default -> Operand.UNKNOWN;
    };
  }

  /** Whether the analysis must see every use of this value. */
  boolean leadsToCommands() {
    return this == REDIS || this == CALL || this == REGISTER_FUNCTION;
  }
}
