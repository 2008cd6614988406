package io.vedette.store.type.string;

import com.dynatrace.hash4j.hashing.Hashing;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * The condition of a compare-and-set command: whether the current string must match, or differ
 * from, what the client expects.
 */
enum StringCondition {
  IFEQ(true, false),
  IFNE(false, false),
  IFDEQ(true, true),
  IFDNE(false, true);

  private static final StringCondition[] ALL = values();
  private static final int DIGEST_CHARACTERS = 16;

  private final boolean wantsEqual;
  private final boolean byDigest;

  StringCondition(boolean wantsEqual, boolean byDigest) {
    this.wantsEqual = wantsEqual;
    this.byDigest = byDigest;
  }

  /** The condition that an option names, or null if there is none. */
  static StringCondition named(Execution x, int argument) {
    for (StringCondition condition : ALL) {
      if (x.is(argument, condition.name())) {
        return condition;
      }
    }
    return null;
  }

  /**
   * Whether the condition holds. A missing key equals nothing.
   *
   * @param entry null if the key is missing
   * @param argument the index of the expected value or digest
   * @throws CommandError if the entry is not a string, or the digest is invalid
   */
  boolean holds(Object entry, Execution x, int argument) {
    return wantsEqual
        == (byDigest
            ? hasDigest(entry, text(x, argument))
            : StringEntry.equalsArgument(entry, x, argument));
  }

  private static String text(Execution x, int argument) {
    return new String(
        x.bytes(), x.offset(argument), x.length(argument), StandardCharsets.ISO_8859_1);
  }

  private static boolean hasDigest(Object entry, String expected) {
    StringEntry.requireString(entry);
    if (entry != null && expected.length() != DIGEST_CHARACTERS) {
      throw new CommandError("ERR must be exactly 16 hexadecimal characters");
    }
    return entry != null && digest(entry).equalsIgnoreCase(expected);
  }

  /** The 64 bits of XXH3 of a string, in hexadecimal. */
  static String digest(Object entry) {
    StringBytes text = StringBytes.of(entry);
    long hash = Hashing.xxh3_64().hashBytesToLong(text.array(), text.offset(), text.length());
    return HexFormat.of().toHexDigits(hash);
  }
}
