package io.vedette.store.type.hash;

import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ExpiryUnit;

/** The time at which fields expire, as an argument says it. */
final class FieldTime {

  /** Redis keeps two bits of its 48 for later. */
  static final long LATEST_MS = (1L << 46) - 1;

  private FieldTime() {}

  /** Unix time in milliseconds. */
  static long of(Execution x, int argument, ExpiryUnit unit) {
    long number = x.integer(argument);
    if (number < 0) {
      throw new CommandError("ERR invalid expire time, must be >= 0");
    }
    long atMs = unit.atMs(x, number);
    // Valkey takes later times, and a field that it sets as our master must not be lost over that.
    if (atMs > LATEST_MS && x.session().kind() != ClientKind.MASTER) {
      throw ExpiryUnit.invalid(x);
    }
    return Math.min(atMs, LATEST_MS);
  }
}
