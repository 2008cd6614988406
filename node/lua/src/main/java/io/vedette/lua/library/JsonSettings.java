package io.vedette.lua.library;

/** The {@code cjson} settings, shared by all scripts of an environment. */
final class JsonSettings {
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
}
