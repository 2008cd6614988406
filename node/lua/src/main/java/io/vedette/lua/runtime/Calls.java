package io.vedette.lua.runtime;

import java.util.Arrays;

/** Runtime support for function calls in compiled code. */
public final class Calls {
  private static final LuaString CALL = LuaString.of("__call");

  private Calls() {}

  /**
   * Wraps a non-function value that is called, so that its {@code __call} lookup and any error come
   * after the arguments are evaluated.
   */
  static final class CalledValue extends LuaFunction {
    private final Object value;

    CalledValue(Object value) {
      this.value = value;
    }

    @Override
    public Object call(Object[] arguments) {
      if (Metatables.event(value, CALL) instanceof LuaFunction function) {
        Object[] all = new Object[arguments.length + 1];
        all[0] = value;
        System.arraycopy(arguments, 0, all, 1, arguments.length);
        return function.call(all);
      }
      throw OperatorErrors.type("call", 0, value);
    }
  }

  public static LuaFunction function(Object value) {
    return value instanceof LuaFunction function ? function : new CalledValue(value);
  }

  /** Like {@link #function}, for a call that is a statement. */
  public static LuaFunction statementFunction(Object value) {
    return function(value).withUnusedResults();
  }

  /**
   * Calls a function from an operator or Java function and returns its first result. Such calls
   * have a lower nesting limit.
   */
  public static Object nested(Object value, Object... arguments) {
    ResourceMeter meter = ResourceMeter.running();
    long before = meter.beginNested();
    Object results = function(value).call(arguments);
    meter.endNested(before);
    return LuaFunction.first(results);
  }

  /** Returns a call's result at a zero-based index. */
  public static Object result(Object results, int index) {
    if (results instanceof Object[] many) {
      return index < many.length ? many[index] : null;
    }
    return index == 0 ? results : null;
  }

  /** Appends all results of a call to a list of values. */
  public static Object[] append(Object[] before, Object results) {
    if (results instanceof Object[] many) {
      if (before.length == 0) {
        return many;
      }
      Object[] all = Arrays.copyOf(before, before.length + many.length);
      System.arraycopy(many, 0, all, before.length, many.length);
      return all;
    }
    Object[] all = Arrays.copyOf(before, before.length + 1);
    all[before.length] = results;
    return all;
  }

  public static Object argument(Object[] arguments, int index) {
    return index < arguments.length ? arguments[index] : null;
  }

  /** Returns the arguments after the named parameters. */
  public static Object[] varargs(Object[] arguments, int named) {
    if (named == 0) {
      return arguments;
    }
    return arguments.length <= named
        ? LuaFunction.NOTHING
        : Arrays.copyOfRange(arguments, named, arguments.length);
  }
}
