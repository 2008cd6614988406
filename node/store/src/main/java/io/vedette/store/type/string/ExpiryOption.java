package io.vedette.store.type.string;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ExpiryUnit;
import io.vedette.store.keyspace.Database;

/** The expiry that a command's options ask for, as an absolute time. */
final class ExpiryOption {
  private ExpiryOption() {}

  /**
   * Parses an expiry argument as Unix milliseconds; returns {@link Database#NO_EXPIRY} for the
   * argument index 0.
   *
   * @throws CommandError if it is not a positive integer, or on overflow
   */
  static long atMs(Execution x, int argument, ExpiryUnit unit) {
    if (argument == 0) {
      return Database.NO_EXPIRY;
    }
    long number = x.integer(argument);
    if (number <= 0) {
      throw ExpiryUnit.invalid(x);
    }
    return unit.atMs(x, number);
  }
}
