package io.vedette.store.type.list;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;

/**
 * The options of LMOVEM and BLMOVEM.
 *
 * @param isExact whether nothing is moved unless the source has {@code count} elements
 * @param keepsOrder whether the elements keep their order, instead of being pushed one by one
 */
public record MultiMove(long count, boolean isExact, boolean keepsOrder) {
  /** Parses the options that start at this argument; there may be none. */
  public static MultiMove parse(Execution x, int first) {
    if (x.argumentCount() == first) {
      return new MultiMove(1, false, false);
    }
    if (x.argumentCount() != first + 3 || !x.is(first, "COUNT") && !x.is(first, "EXACTLY")) {
      throw CommandError.SYNTAX;
    }
    long count = x.integerAtLeast(first + 1, 1, "ERR count should be greater than 0");
    if (!x.is(first + 2, "OBO") && !x.is(first + 2, "BULK")) {
      throw CommandError.SYNTAX;
    }
    return new MultiMove(count, x.is(first, "EXACTLY"), x.is(first + 2, "BULK"));
  }
}
