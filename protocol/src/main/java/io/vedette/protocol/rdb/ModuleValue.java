package io.vedette.protocol.rdb;

import io.vedette.protocol.rdb.error.RdbException;

/** Skips module values in an RDB, which are self-describing sequences of typed items. */
public final class ModuleValue {
  static final int END = 0;
  static final int SIGNED = 1;
  static final int UNSIGNED = 2;
  static final int FLOAT = 3;
  static final int DOUBLE = 4;
  static final int STRING = 5;

  private static final String NAME_CHARACTERS =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
  private static final int NAME_LENGTH = 9;
  private static final int VERSION_BITS = 10;

  /** The size of a key metadata id, which encodes four characters, a version and flags. */
  static final int METADATA_ID_BYTES = 4;

  private static final int METADATA_NAME_LENGTH = 4;
  private static final int METADATA_VERSION_BITS = 8;
  private static final int MAY_BE_IGNORED = 1;

  private ModuleValue() {}

  /** The name in a module's id: nine characters of six bits each, then the encoding's version. */
  public static String name(long moduleId) {
    return name(moduleId >>> VERSION_BITS, NAME_LENGTH);
  }

  /** Decodes the name in a key metadata id. */
  static String metadataName(long id) {
    return name(id >>> METADATA_VERSION_BITS, METADATA_NAME_LENGTH);
  }

  /** Whether a key may be loaded without this module metadata. */
  static boolean mayBeIgnored(long id) {
    return (id & MAY_BE_IGNORED) != 0;
  }

  private static String name(long characters, int length) {
    StringBuilder name = new StringBuilder();
    for (int i = length - 1; i >= 0; i--) {
      name.append(NAME_CHARACTERS.charAt((int) (characters >>> 6 * i) & 0x3F));
    }
    return name.toString();
  }

  /** Skips the items and their end marker. {@code scratch} is used for strings. */
  public static void skip(RdbInput in, Slice scratch) throws RdbException, RdbInput.Underflow {
    while (true) {
      long opcode = in.unsigned64();
      if (opcode == END) {
        return;
      }
      if (opcode == SIGNED || opcode == UNSIGNED) {
        in.unsigned64();
      } else if (opcode == FLOAT) {
        in.littleEndian(4);
      } else if (opcode == DOUBLE) {
        in.littleEndian(8);
      } else if (opcode == STRING) {
        in.string(scratch);
      } else {
        throw new RdbException("Unknown opcode " + opcode + " in a module value");
      }
    }
  }
}
