package io.vedette.store.type.hash;

import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ExpiryUnit;

/** Parses the expiry time of hash fields. */
final class FieldTime {

  /**
   * The latest expiry time of a field. Redis stores the time in 48 bits, of which two are reserved.
   */
  static final long LATEST_MS = (1L << 46) - 1;

  private FieldTime() {}

  /** Parses an expiry argument and returns it as Unix time in milliseconds. */
  static long of(Execution x, int argument, ExpiryUnit unit) {
    long number = x.integer(argument);
    if (number < 0) {
      throw new CommandError("ERR invalid expire time, must be >= 0");
    }
    long atMs = unit.atMs(x, number);
    // Clamp a master's time instead of rejecting it: Valkey accepts later times, and its fields
    // must not be lost.
    if (atMs > LATEST_MS && x.session().kind() != ClientKind.MASTER) {
      throw ExpiryUnit.invalid(x);
    }
    return Math.min(atMs, LATEST_MS);
  }
}
