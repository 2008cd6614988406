package io.vedette.protocol.command;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Locates keys among the arguments of a command. The command name has index 0. */
public sealed interface KeyPosition {
  /** The result when no keys can be located. */
  int[] NONE = {};

  /**
   * Returns the argument indexes of the keys.
   *
   * @param base the index of the command name; above 0 if another command wraps it
   * @return indexes relative to {@code base}; empty if the arguments are malformed
   */
  int[] in(CommandBatch batch, int command, int base);

  /**
   * Keys at fixed positions.
   *
   * @param first the index of the first key
   * @param last the index of the last key; negative values count from the end, where -1 is the last
   *     argument
   * @param step the distance between two keys
   */
  record Range(int first, int last, int step) implements KeyPosition {
    public Range {
      if (first < 1 || step < 1 || last >= 0 && last < first) {
        throw new IllegalArgumentException(
            "invalid key positions " + first + ".." + last + "/" + step);
      }
    }

    /**
     * Returns the last key's index as in a {@code COMMAND} key specification: relative to the first
     * key, unless it is negative.
     */
    public int lastRelative() {
      return last >= 0 ? last - first : last;
    }

    @Override
    public int[] in(CommandBatch batch, int command, int base) {
      int count = batch.argumentCount(command) - base;
      return range(first, last >= 0 ? Math.min(last, count - 1) : count + last, step);
    }
  }

  /**
   * Keys that follow a key count.
   *
   * @param countAt the index of the count
   * @param step the distance between two keys
   */
  record Counted(int countAt, int step) implements KeyPosition {
    @Override
    public int[] in(CommandBatch batch, int command, int base) {
      int left = batch.argumentCount(command) - base - countAt - 1;
      if (left < 0) {
        return NONE;
      }
      int offset = batch.offset(command, base + countAt);
      int length = batch.length(command, base + countAt);
      if (!Decimal.isLong(batch.bytes(), offset, length)) {
        return NONE;
      }
      long count = Decimal.parse(batch.bytes(), offset, length);
      return count < 1 || count > left / step
          ? NONE
          : range(countAt + 1, countAt + (int) count * step, step);
    }
  }

  /**
   * Keys that follow a keyword.
   *
   * @param word the keyword in uppercase; matched ignoring case
   * @param from the index at which the search starts
   * @param share the keys are the first {@code 1/share} of the remaining arguments; 0 for a single
   *     key
   */
  record AfterWord(String word, int from, int share) implements KeyPosition {
    @Override
    public int[] in(CommandBatch batch, int command, int base) {
      int count = batch.argumentCount(command) - base;
      for (int i = from; i < count - 1; i++) {
        if (isWord(batch, command, base + i)) {
          int keys = share == 0 ? 1 : (count - 1 - i) / share;
          return range(i + 1, i + keys, 1);
        }
      }
      return NONE;
    }

    private boolean isWord(CommandBatch batch, int command, int argument) {
      return KeyPosition.isWord(batch, command, argument, word);
    }
  }

  /**
   * Keys whose names come from the data instead of the arguments. {@code COMMAND} reports their
   * position as unknown.
   */
  record FromData() implements KeyPosition {
    @Override
    public int[] in(CommandBatch batch, int command, int base) {
      return NONE;
    }
  }

  /**
   * The destination of SORT, which follows the last STORE option. {@code COMMAND} reports its
   * position as unknown.
   */
  record SortStore() implements KeyPosition {
    private static final int FIRST_OPTION = 2;

    @Override
    public int[] in(CommandBatch batch, int command, int base) {
      int count = batch.argumentCount(command) - base;
      int[] target = NONE;
      for (int i = FIRST_OPTION; i < count; i++) {
        int option = base + i;
        if (isWord(batch, command, option, "STORE") && i + 1 < count) {
          target = new int[] {i + 1};
          i++;
        } else if (isWord(batch, command, option, "LIMIT")) {
          i += 2;
        } else if (isWord(batch, command, option, "BY") || isWord(batch, command, option, "GET")) {
          i++;
        }
      }
      return target;
    }
  }

  static boolean isWord(CommandBatch batch, int command, int argument, String word) {
    int length = batch.length(command, argument);
    if (length != word.length()) {
      return false;
    }
    String text =
        new String(
            batch.bytes(), batch.offset(command, argument), length, StandardCharsets.ISO_8859_1);
    return text.toUpperCase(Locale.ROOT).equals(word);
  }

  private static int[] range(int first, int last, int step) {
    if (last < first) {
      return NONE;
    }
    int[] keys = new int[(last - first) / step + 1];
    for (int i = 0; i < keys.length; i++) {
      keys[i] = first + i * step;
    }
    return keys;
  }
}
