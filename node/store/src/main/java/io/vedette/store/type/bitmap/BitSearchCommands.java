package io.vedette.store.type.bitmap;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.type.string.StringPieces;

/** BITCOUNT and BITPOS. */
final class BitSearchCommands {
  private static final int KEY = 1;

  private BitSearchCommands() {}

  static void register(Commands commands) {
    commands
        .register("bitcount", BitSearchCommands::bitCount)
        .register("bitpos", BitSearchCommands::bitPos);
  }

  /** Implements BITCOUNT. As in Redis, the range is not validated if the key is missing. */
  static void bitCount(Execution x) {
    Object entry = x.db().find(x.bytes(), x.offset(KEY), x.length(KEY));
    if (entry == null) {
      x.reply().integer(0);
      return;
    }
    StringPieces string = StringPieces.of(entry);
    BitRange range = countedRange(x, string.length());
    x.reply().integer(BitSearch.count(string, range));
  }

  private static BitRange countedRange(Execution x, int length) {
    int arguments = x.argumentCount();
    if (arguments == 2) {
      return BitRange.all(length);
    }
    if (arguments > 5) {
      throw CommandError.SYNTAX;
    }
    long start = x.integer(2);
    long end = arguments > 3 ? x.integer(3) : -1;
    if (start < 0 && end < 0 && start > end) {
      return new BitRange(0, -1);
    }
    return BitRange.of(start, end, length, arguments == 5 && inBits(x, 4));
  }

  private static boolean inBits(Execution x, int argument) {
    if (!x.is(argument, "BIT") && !x.is(argument, "BYTE")) {
      throw CommandError.SYNTAX;
    }
    return x.is(argument, "BIT");
  }

  /**
   * Implements BITPOS. A missing key is all zeros. An existing string is padded with zeros unless
   * an end is given.
   */
  static void bitPos(Execution x) {
    long bit = x.integer(2);
    if (bit != 0 && bit != 1) {
      throw new CommandError("ERR The bit argument must be 1 or 0.");
    }
    Object entry = x.db().find(x.bytes(), x.offset(KEY), x.length(KEY));
    if (entry == null) {
      x.reply().integer(bit == 1 ? -1 : 0);
      return;
    }
    StringPieces string = StringPieces.of(entry);
    int length = string.length();
    BitRange range = searchedRange(x, length);
    long found = BitSearch.find(bit == 1, string, range);
    boolean endless = x.argumentCount() < 5 && bit == 0 && !range.isEmpty();
    x.reply().integer(found < 0 && endless ? (long) length << 3 : found);
  }

  private static BitRange searchedRange(Execution x, int length) {
    int arguments = x.argumentCount();
    if (arguments == 3) {
      return BitRange.all(length);
    }
    if (arguments > 6) {
      throw CommandError.SYNTAX;
    }
    long start = x.integer(3);
    boolean inBits = arguments == 6 && inBits(x, 5);
    long end = arguments >= 5 ? x.integer(4) : length - 1;
    return BitRange.of(start, end, length, inBits);
  }
}
