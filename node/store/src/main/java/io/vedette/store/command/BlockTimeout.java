package io.vedette.store.command;

import io.vedette.protocol.resp.Decimal;
import io.vedette.store.number.LongDouble;
import java.math.BigDecimal;

/** Parses the timeouts of blocking commands, with Redis's errors for invalid values. */
public final class BlockTimeout {
  private static final CommandError NEGATIVE = new CommandError("ERR timeout is negative");
  private static final CommandError OUT_OF_RANGE = new CommandError("ERR timeout is out of range");
  private static final CommandError NO_FLOAT =
      new CommandError("ERR timeout is not a float or out of range");
  private static final CommandError NO_INTEGER =
      new CommandError("ERR timeout is not an integer or out of range");

  private BlockTimeout() {}

  /** Parses a timeout in fractional seconds and returns milliseconds, rounded up. */
  public static long ofSeconds(Execution x, int argument) {
    int from = x.offset(argument);
    int length = x.length(argument);
    if (Decimal.isLong(x.bytes(), from, length)) {
      long seconds = Decimal.parse(x.bytes(), from, length);
      if (seconds > Long.MAX_VALUE / 1000) {
        throw OUT_OF_RANGE;
      }
      return checked(x, seconds < 0 ? -1 : seconds * 1000);
    }
    LongDouble seconds = LongDouble.parse(x.text(argument));
    if (seconds == null) {
      throw NO_FLOAT;
    }
    BigDecimal ms = seconds.ceilingTimes(1000);
    if (seconds.isNegative() && (ms == null || ms.signum() < 0)) {
      throw NEGATIVE;
    }
    if (ms == null || ms.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0) {
      throw OUT_OF_RANGE;
    }
    return checked(x, ms.longValue());
  }

  /** Parses a timeout in whole milliseconds. */
  public static long ofMillis(Execution x, int argument) {
    int from = x.offset(argument);
    int length = x.length(argument);
    if (!Decimal.isLong(x.bytes(), from, length)) {
      throw NO_INTEGER;
    }
    return checked(x, Decimal.parse(x.bytes(), from, length));
  }

  private static long checked(Execution x, long timeoutMs) {
    if (timeoutMs < 0) {
      throw NEGATIVE;
    }
    if (timeoutMs > Long.MAX_VALUE - x.nowMs()) {
      throw OUT_OF_RANGE;
    }
    return timeoutMs;
  }
}
