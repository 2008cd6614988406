package io.vedette.store.type.bitmap;

import io.vedette.protocol.resp.Decimal;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;

/** Parses bit offsets in command arguments. */
final class BitOffset {
  private BitOffset() {}

  /** Parses a zero-based bit offset, which must be within the maximum string length. */
  static long of(Execution x, int argument) {
    return parse(x, argument, x.offset(argument), 1);
  }

  /** Like {@link #of}, but also accepts {@code #n}, meaning n times the field width. */
  static long ofField(Execution x, int argument, int bits) {
    int at = x.offset(argument);
    boolean counted = x.length(argument) > 0 && x.bytes()[at] == '#';
    return counted ? parse(x, argument, at + 1, bits) : parse(x, argument, at, 1);
  }

  private static long parse(Execution x, int argument, int at, int scale) {
    int length = x.length(argument) - (at - x.offset(argument));
    if (Decimal.isLong(x.bytes(), at, length)) {
      // A product beyond 64 bits wraps around, as in Redis.
      long offset = Decimal.parse(x.bytes(), at, length) * scale;
      if (offset >= 0 && offset >> 3 < x.maxStringBytes()) {
        return offset;
      }
    }
    throw new CommandError("ERR bit offset is not an integer or out of range");
  }
}
