package io.vedette.lua.runtime;

/**
 * The state of a {@code for ... in} loop. For {@code pairs} and {@code ipairs}, it traverses the
 * table directly instead of calling the iterator function.
 */
public final class Iteration {
  private final LuaFunction function;
  private final Object state;
  private final boolean isList;
  private LuaTable table;
  private int position;

  /** The current values of the loop's first two variables. */
  public Object first;

  public Object second;
  private Object results;

  private Iteration(Object function, Object state, Object control) {
    this.function = Calls.function(function);
    this.state = state;
    this.first = control;
    this.isList = function instanceof IpairsIterator;
    if (state instanceof LuaTable walked
        && (isList
            ? control instanceof Double
            : function instanceof NextFunction && control == null)) {
      table = walked;
    }
  }

  /** Creates the state from the values after {@code in}. */
  public static Iteration of(Object results) {
    return new Iteration(
        LuaFunction.first(results), Calls.result(results, 1), Calls.result(results, 2));
  }

  /** Advances to the next values; false at the end. */
  public boolean advance() {
    if (isList && table != null) {
      second = table.get(++position);
      first = (double) position;
      return second != null;
    }
    if (table != null) {
      position = table.next(position);
      if (position < 0) {
        return false;
      }
      first = table.keyOf(position);
      second = table.valueOf(position);
      return true;
    }
    results = function.call(state, first);
    first = LuaFunction.first(results);
    second = Calls.result(results, 1);
    return first != null;
  }

  /** Returns the current value of the loop's third or a later variable. */
  public Object other(int index) {
    return table == null ? Calls.result(results, index) : null;
  }

  /** Returns whether a numeric loop has another iteration. */
  public static boolean goesOn(double index, double limit, double step) {
    return step > 0 ? index <= limit : limit <= index;
  }

  /** Coerces the initial value (0), limit (1) or step (2) of a numeric loop to a number. */
  public static double bound(Object value, int which) {
    Double number = LuaNumber.of(value);
    if (number == null) {
      String name = which == 0 ? "initial value" : which == 1 ? "limit" : "step";
      throw OperatorErrors.text("'for' " + name + " must be a number");
    }
    return number;
  }
}
