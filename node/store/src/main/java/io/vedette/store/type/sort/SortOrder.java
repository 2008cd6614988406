package io.vedette.store.type.sort;

import io.vedette.protocol.resp.Decimal;
import io.vedette.store.command.CommandError;
import io.vedette.store.number.CDouble;
import java.util.Arrays;
import java.util.Comparator;
import java.util.function.UnaryOperator;

/** Sorts elements deterministically. Elements of equal weight are compared byte by byte. */
final class SortOrder {
  private static final CommandError NO_NUMBER =
      new CommandError("ERR One or more scores can't be converted into double");

  private static final Comparator<Weighed> BY_NUMBER =
      (a, b) -> a.number < b.number ? -1 : a.number > b.number ? 1 : ofEqualWeight(a, b);

  private static final Comparator<Weighed> BY_TEXT =
      (a, b) -> {
        int order =
            a.text == null || b.text == null
                ? Boolean.compare(a.text != null, b.text != null)
                : Arrays.compareUnsigned(a.text, b.text);
        return order != 0 ? order : ofEqualWeight(a, b);
      };

  private SortOrder() {}

  /**
   * An element with its sort key.
   *
   * @param text the key for ALPHA; null, for a missing weight, sorts first
   */
  private record Weighed(byte[] element, double number, byte[] text) {}

  private static int ofEqualWeight(Weighed a, Weighed b) {
    return Arrays.compareUnsigned(a.element, b.element);
  }

  /** Sorts by the elements as texts. */
  static void byText(byte[][] elements, boolean descending) {
    Comparator<byte[]> order = Arrays::compareUnsigned;
    Arrays.sort(elements, descending ? order.reversed() : order);
  }

  /** Sorts lexicographically by weight. A null weight sorts first. */
  static void byText(byte[][] elements, UnaryOperator<byte[]> weights, boolean descending) {
    Weighed[] weighed = new Weighed[elements.length];
    for (int i = 0; i < elements.length; i++) {
      weighed[i] = new Weighed(elements[i], 0, weights.apply(elements[i]));
    }
    sort(elements, weighed, BY_TEXT, descending);
  }

  /**
   * Sorts numerically by weight. A null weight counts as 0.
   *
   * @throws CommandError if a weight is not a number
   */
  static void byNumber(byte[][] elements, UnaryOperator<byte[]> weights, boolean descending) {
    Weighed[] weighed = new Weighed[elements.length];
    for (int i = 0; i < elements.length; i++) {
      byte[] weight = weights.apply(elements[i]);
      weighed[i] = new Weighed(elements[i], weight == null ? 0 : number(weight), null);
    }
    sort(elements, weighed, BY_NUMBER, descending);
  }

  private static void sort(
      byte[][] elements, Weighed[] weighed, Comparator<Weighed> order, boolean descending) {
    Arrays.sort(weighed, descending ? order.reversed() : order);
    for (int i = 0; i < elements.length; i++) {
      elements[i] = weighed[i].element;
    }
  }

  /**
   * Parses text up to a zero byte like C's {@code strtod}. Empty text is 0, and subnormal numbers
   * are out of range.
   */
  private static double number(byte[] text) {
    if (Decimal.isLong(text, 0, text.length)) {
      return Decimal.parse(text, 0, text.length);
    }
    CDouble read = new CDouble(text, 0, text.length);
    boolean whole = read.end() == text.length || text[read.end()] == 0;
    double value = read.value();
    boolean tiny = read.isUnderflow() || value != 0 && Math.abs(value) < Double.MIN_NORMAL;
    if (!whole || tiny || read.isOverflow() || Double.isNaN(value)) {
      throw NO_NUMBER;
    }
    return value;
  }
}
