package io.vedette.protocol.command;

import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;

/** Redis's error messages for invalid arguments of {@code WAIT} and {@code WAITAOF}. */
public final class WaitArguments {
  private static final int WAITAOF_ARGUMENTS = 3;

  private WaitArguments() {}

  /**
   * Returns the error for an argument, or null if it is valid.
   *
   * @param index the zero-based index of the argument
   * @param arguments the argument count: 2 for WAIT, 3 for WAITAOF
   * @param isNumber whether the argument is a 64-bit integer
   * @param nowMs the current time, to detect a deadline that overflows
   */
  public static Refusal refusal(
      int index, int arguments, boolean isNumber, long number, long nowMs) {
    boolean durable = arguments == WAITAOF_ARGUMENTS;
    if (index == arguments - 1) {
      if (!isNumber) {
        return Refusal.of(ErrorCode.ERR, "timeout is not an integer or out of range");
      }
      if (number < 0) {
        return Refusal.of(ErrorCode.ERR, "timeout is negative");
      }
      return number > Long.MAX_VALUE - nowMs
          ? Refusal.of(ErrorCode.ERR, "timeout is out of range")
          : null;
    }
    if (durable && index == 1) {
      return isNumber && number >= 0
          ? null
          : Refusal.of(ErrorCode.ERR, "value is out of range, must be positive");
    }
    if (!isNumber) {
      return Refusal.of(ErrorCode.ERR, "value is not an integer or out of range");
    }
    return durable && (number < 0 || number > 1)
        ? Refusal.of(ErrorCode.ERR, "value is out of range, value must between 0 and 1")
        : null;
  }
}
