package io.vedette.store.command;

/**
 * The arguments of LMPOP, ZMPOP and their blocking variants, which pop from the first non-empty
 * key.
 *
 * @param firstKey the argument index of the first key
 * @param keys the number of keys
 * @param atSecondEnd whether to pop from the right or maximum end
 * @param count the maximum number of elements to pop
 */
public record PopRequest(int firstKey, int keys, boolean atSecondEnd, long count) {
  /**
   * Parses the arguments, starting at {@code numkeys}.
   *
   * @param firstEnd the keyword for one end, such as LEFT
   * @param secondEnd the keyword for the other end
   */
  public static PopRequest parse(Execution x, int numkeys, String firstEnd, String secondEnd) {
    long keys = x.integerAtLeast(numkeys, 1, "ERR numkeys should be greater than 0");
    if (keys >= x.argumentCount() - numkeys - 1) {
      throw CommandError.SYNTAX;
    }
    int where = numkeys + 1 + (int) keys;
    boolean second = x.is(where, secondEnd);
    if (!second && !x.is(where, firstEnd)) {
      throw CommandError.SYNTAX;
    }
    long count = 0;
    for (int i = where + 1; i < x.argumentCount(); i += 2) {
      if (count != 0 || !x.is(i, "COUNT") || i + 1 == x.argumentCount()) {
        throw CommandError.SYNTAX;
      }
      count = x.integerAtLeast(i + 1, 1, "ERR count should be greater than 0");
    }
    return new PopRequest(numkeys + 1, (int) keys, second, Math.max(1, count));
  }
}
