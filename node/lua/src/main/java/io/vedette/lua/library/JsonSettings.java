package io.vedette.lua.library;

import io.vedette.lua.runtime.LuaTable;

/** The {@code cjson} settings, shared by all scripts of an environment. */
final class JsonSettings {
  /** The metatable field that makes a table an array, even if it is empty. */
  static final String ARRAY_MARK = "__is_cjson_array";

  /** How NaN and infinity are handled. */
  enum InvalidNumbers {
    OFF,
    ON,
    NULL
  }

  boolean convertsSparseLists;
  int sparseRatio = 2;
  int sparseSafe = 10;
  int maxEncodeLevels = 1000;
  int maxDecodeLevels = 1000;
  int numberPrecision = 14;
  boolean keepsBuffer = true;
  InvalidNumbers encodeInvalidNumbers = InvalidNumbers.OFF;
  boolean decodesInvalidNumbers = true;

  /** The metatable for decoded arrays; null for none. */
  LuaTable arrayMetatable;
}
