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

  /** The condition that an option names, or null if it is none. */
  static StringCondition named(Execution x, int argument) {
    for (StringCondition condition : ALL) {
      if (x.is(argument, condition.name())) {
        return condition;
      }
    }
    return null;
  }

  /**
   * Whether it holds; of a missing key nothing is equal to anything.
   *
   * @param entry null if there is no such key
   * @param argument what the string is compared with
   * @throws CommandError if the entry is no string, or the argument no digest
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
