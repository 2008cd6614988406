package io.vedette.lua.runtime;

/** Implements Lua's equality, ordering and truth tests. */
public final class Comparisons {
  private static final LuaString EQ = LuaString.of("__eq");
  private static final LuaString LT = LuaString.of("__lt");
  private static final LuaString LE = LuaString.of("__le");

  private Comparisons() {}

  public static boolean isTrue(Object value) {
    return value != null && value != Boolean.FALSE;
  }

  public static boolean equal(Object a, Object b) {
    if (a == b) {
      // Only NaN is unequal to itself.
      return !(a instanceof Double number) || !number.isNaN();
    }
    if (a instanceof LuaString string) {
      return b instanceof LuaString other && string.same(other);
    }
    if (a instanceof Double number) {
      return b instanceof Double other && number.doubleValue() == other.doubleValue();
    }
    return a instanceof LuaTable table && b instanceof LuaTable other && equalTables(table, other);
  }

  public static boolean equal(Object a, double b) {
    return a instanceof Double number && number == b;
  }

  /** Compares two values for equality, ignoring metamethods. */
  public static boolean rawEqual(Object a, Object b) {
    return a instanceof LuaTable || b instanceof LuaTable ? a == b : equal(a, b);
  }

  private static boolean equalTables(LuaTable a, LuaTable b) {
    Object handler = common(a, b, EQ);
    return handler != null && isTrue(Metatables.call(handler, a, b));
  }

  /** Returns the metamethod that both values share, or null. */
  private static Object common(Object a, Object b, LuaString event) {
    Object first = Metatables.event(a, event);
    return first != null && rawEqual(first, Metatables.event(b, event)) ? first : null;
  }

  public static boolean less(Object a, Object b) {
    if (a instanceof Double x && b instanceof Double y) {
      return x < y;
    }
    if (a instanceof LuaString x && b instanceof LuaString y) {
      return x.compareTo(y) < 0;
    }
    if (LuaType.of(a).equals(LuaType.of(b))) {
      Object handler = common(a, b, LT);
      if (handler != null) {
        return isTrue(Metatables.call(handler, a, b));
      }
    }
    throw OperatorErrors.order(a, b);
  }

  public static boolean less(Object a, double b) {
    return a instanceof Double x ? x < b : less(a, (Object) b);
  }

  public static boolean less(double a, Object b) {
    return b instanceof Double y ? a < y : less((Object) a, b);
  }

  public static boolean greater(Object a, Object b) {
    return less(b, a);
  }

  public static boolean greater(Object a, double b) {
    return less(b, a);
  }

  public static boolean greater(double a, Object b) {
    return less(b, a);
  }

  public static boolean greaterOrEqual(Object a, Object b) {
    return lessOrEqual(b, a);
  }

  public static boolean greaterOrEqual(Object a, double b) {
    return lessOrEqual(b, a);
  }

  public static boolean greaterOrEqual(double a, Object b) {
    return lessOrEqual(b, a);
  }

  public static boolean lessOrEqual(Object a, Object b) {
    if (a instanceof Double x && b instanceof Double y) {
      return x <= y;
    }
    if (a instanceof LuaString x && b instanceof LuaString y) {
      return x.compareTo(y) <= 0;
    }
    if (LuaType.of(a).equals(LuaType.of(b))) {
      Object handler = common(a, b, LE);
      if (handler != null) {
        return isTrue(Metatables.call(handler, a, b));
      }
      handler = common(b, a, LT);
      if (handler != null) {
        return !isTrue(Metatables.call(handler, b, a));
      }
    }
    throw OperatorErrors.order(a, b);
  }

  public static boolean lessOrEqual(Object a, double b) {
    return a instanceof Double x ? x <= b : lessOrEqual(a, (Object) b);
  }

  public static boolean lessOrEqual(double a, Object b) {
    return b instanceof Double y ? a <= y : lessOrEqual((Object) a, b);
  }
}
