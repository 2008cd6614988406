package io.vedette.store.type.string;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ExpiryUnit;
import io.vedette.store.keyspace.Database;

/** The expiry that a command's options ask for, as an absolute time. */
final class ExpiryOption {
  private ExpiryOption() {}

  /**
   * Unix milliseconds of an expiry argument; {@link Database#NO_EXPIRY} if the argument is 0, which
   * is no argument's index.
   *
   * @throws CommandError if it is no number, not positive, or beyond the range of time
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
