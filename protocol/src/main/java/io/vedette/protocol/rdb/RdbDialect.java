package io.vedette.protocol.rdb;

import java.util.Locale;

/**
 * Distinguishes the Redis and Valkey variants of the RDB format. They are identical up to version
 * 11; later versions use the same type numbers for different types. A file's dialect follows from
 * its magic bytes, and a DUMP payload's from its version.
 */
public enum RdbDialect {
  REDIS,
  VALKEY;

  /** Valkey's type 22, a hash with field expiration, offset to distinguish it from Redis's. */
  public static final int VALKEY_HASH = 0x116;

  private static final int VALKEY_TYPE = 0x100;
  private static final int FIRST_DIVERGENT_TYPE = 22;

  /** The dialect of a file that begins with these bytes. */
  static RdbDialect of(byte[] header) {
    return header[0] == RdbFormat.VALKEY_MAGIC[0] ? VALKEY : REDIS;
  }

  /** The dialect of a payload of this version. */
  static RdbDialect of(int version) {
    return version >= RdbFormat.VALKEY_VERSION ? VALKEY : REDIS;
  }

  /** Returns the length of the magic string that precedes the version. */
  int magicBytes() {
    return this == VALKEY ? RdbFormat.VALKEY_MAGIC.length : RdbFormat.MAGIC.length;
  }

  /** Whether a version is newer than all whose encodings are known. */
  boolean isUnknown(int version) {
    return version > (this == VALKEY ? RdbFormat.VALKEY_VERSION : RdbFormat.NEWEST_KNOWN_VERSION);
  }

  /**
   * Returns the version for a payload that is cut from a file of this version. A payload has no
   * magic bytes, so its version must lie in this dialect's range.
   */
  int payloadVersion(int fileVersion) {
    return this == VALKEY
        ? Math.max(fileVersion, RdbFormat.VALKEY_VERSION)
        : Math.min(fileVersion, RdbFormat.VALKEY_VERSION - 1);
  }

  /** Names a version in an error message. */
  String describe(int version) {
    return (this == VALKEY ? "Valkey" : "Redis") + " RDB version " + version;
  }

  /** Maps a type byte to a type. Valkey-specific types are offset by {@code 0x100}. */
  public int type(int typeByte) {
    return this == VALKEY && typeByte >= FIRST_DIVERGENT_TYPE ? VALKEY_TYPE | typeByte : typeByte;
  }

  /** Translates a Redis type to the type byte of this dialect. */
  int writtenByte(int type) {
    return this == VALKEY && RdbFormat.hasExpiringFields(type) ? VALKEY_HASH - VALKEY_TYPE : type;
  }

  /** Returns the file header: the magic string and the version. */
  String header(int version) {
    return String.format(Locale.ROOT, this == VALKEY ? "VALKEY%03d" : "REDIS%04d", version);
  }
}
