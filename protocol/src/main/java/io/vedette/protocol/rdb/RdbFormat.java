package io.vedette.protocol.rdb;

import java.util.Arrays;

/** Constants of the RDB format. */
public final class RdbFormat {
  /** The version that we write: the newest that Redis 7.0 loads. */
  public static final int WRITTEN_VERSION = 10;

  /** The version written for hashes with field expiration, which Redis 7.4 introduced. */
  public static final int WRITTEN_VERSION_FIELD_EXPIRY = 12;

  /** The version of a payload with idempotent stream producers, which Redis 8.6 introduced. */
  private static final int WRITTEN_VERSION_PRODUCERS = 13;

  private static final int TYPE_STREAM_WITH_PRODUCERS = 26;

  /** The newest Redis version whose encodings are known (Redis 8.10). Newer ones are read too. */
  static final int NEWEST_KNOWN_VERSION = 15;

  /** The version of Valkey 9.0, and the first in which types from 22 on differ from Redis's. */
  static final int VALKEY_VERSION = 80;

  /** The type of module values. */
  public static final int TYPE_MODULE = 7;

  /** Value type of strings, the only one whose value has no structure of its own. */
  public static final int TYPE_STRING = 0;

  /** Longest string that is accepted, Redis's {@code proto-max-bulk-len} default. */
  public static final int MAX_STRING_BYTES = 512 * 1024 * 1024;

  /** Absent expiry. */
  public static final long NO_EXPIRY = -1;

  /** The number of bytes needed to recognize an RDB. */
  public static final int MAGIC_BYTES = 5;

  /** Name of the auxiliary fields that hold scripts. */
  public static final String SCRIPT = "lua";

  static final byte[] MAGIC = {'R', 'E', 'D', 'I', 'S'};
  static final byte[] VALKEY_MAGIC = {'V', 'A', 'L', 'K', 'E', 'Y'};

  /** Magic and version together. */
  static final int HEADER_BYTES = 9;

  static final int CHECKSUM_BYTES = 8;

  /** The first version that ends with a checksum. */
  static final int FIRST_VERSION_WITH_CHECKSUM = 5;

  /** In Redis, the definition of a hash template. */
  static final int OPCODE_HASH_TEMPLATE = 0xF2;

  /** In Redis, a module's key metadata. In Valkey, the state of a slot import. */
  static final int OPCODE_KEY_METADATA = 0xF3;

  static final int OPCODE_SLOT = 0xF4;
  static final int OPCODE_FUNCTION = 0xF5;
  static final int OPCODE_FUNCTION_EARLY = 0xF6;
  static final int OPCODE_MODULE_AUX = 0xF7;
  static final int OPCODE_IDLE = 0xF8;
  static final int OPCODE_FREQUENCY = 0xF9;
  static final int OPCODE_AUX = 0xFA;
  static final int OPCODE_RESIZE_DB = 0xFB;
  static final int OPCODE_EXPIRE_MS = 0xFC;
  static final int OPCODE_EXPIRE_SECONDS = 0xFD;
  static final int OPCODE_SELECT_DB = 0xFE;
  public static final int OPCODE_EOF = 0xFF;

  /** Types are numbered up from 0 and opcodes down from 255, so the middle tells them apart. */
  static final int FIRST_OPCODE = 0x80;

  /** Length forms: the top two bits of the first byte. */
  static final int LENGTH_6_BITS = 0;

  static final int LENGTH_14_BITS = 1;
  static final int LENGTH_ENCODED = 3;
  static final int LENGTH_32_BITS_MARK = 0x80;
  static final int LENGTH_64_BITS_MARK = 0x81;

  /** Encoded strings: the low six bits where the top two say "encoded". */
  static final int ENCODED_INT8 = 0;

  static final int ENCODED_INT16 = 1;
  static final int ENCODED_INT32 = 2;
  static final int ENCODED_LZF = 3;

  private static final int FIRST_EXPIRING_HASH = 22;
  private static final int LAST_EXPIRING_HASH = 25;

  private RdbFormat() {}

  /** Whether the bytes start with an RDB magic string. Needs at least {@link #MAGIC_BYTES}. */
  public static boolean begins(byte[] bytes, int length) {
    return length >= MAGIC_BYTES
        && (Arrays.equals(bytes, 0, MAGIC_BYTES, MAGIC, 0, MAGIC_BYTES)
            || Arrays.equals(bytes, 0, MAGIC_BYTES, VALKEY_MAGIC, 0, MAGIC_BYTES));
  }

  /** Returns the RDB version to write for a file or payload that contains this type. */
  public static int writtenVersion(int type) {
    if (type == TYPE_STREAM_WITH_PRODUCERS) {
      return WRITTEN_VERSION_PRODUCERS;
    }
    return hasExpiringFields(type) ? WRITTEN_VERSION_FIELD_EXPIRY : WRITTEN_VERSION;
  }

  /** Names the byte that starts an item, in an error message. */
  static String describeType(int typeByte) {
    return (typeByte >= FIRST_OPCODE ? "RDB opcode " : "RDB type ") + typeByte;
  }

  /** Whether the type is a hash with field expiration. */
  public static boolean hasExpiringFields(int type) {
    return type >= FIRST_EXPIRING_HASH && type <= LAST_EXPIRING_HASH
        || type == RdbDialect.VALKEY_HASH;
  }
}
