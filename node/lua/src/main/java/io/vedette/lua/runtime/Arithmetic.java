package io.vedette.lua.runtime;

/** Arithmetic operators, including operand coercion. */
public final class Arithmetic {
  private enum Event {
    ADD,
    SUB,
    MUL,
    DIV,
    MOD,
    POW;

    final LuaString name = LuaString.of("__" + name().toLowerCase(java.util.Locale.ROOT));

    double apply(double a, double b) {
      return switch (this) {
        case ADD -> a + b;
        case SUB -> a - b;
        case MUL -> a * b;
        case DIV -> a / b;
        case MOD -> modulo(a, b);
        case POW -> power(a, b);
      };
    }
  }

  private static final LuaString UNM = LuaString.of("__unm");

  private Arithmetic() {}

  public static Object add(Object a, Object b) {
    return a instanceof Double x && b instanceof Double y
        ? (Object) (x + y)
        : other(Event.ADD, a, b);
  }

  public static Object add(Object a, double b) {
    return a instanceof Double x ? (Object) (x + b) : other(Event.ADD, a, b);
  }

  public static Object add(double a, Object b) {
    return b instanceof Double y ? (Object) (a + y) : other(Event.ADD, a, b);
  }

  public static Object subtract(Object a, Object b) {
    return a instanceof Double x && b instanceof Double y
        ? (Object) (x - y)
        : other(Event.SUB, a, b);
  }

  public static Object subtract(Object a, double b) {
    return a instanceof Double x ? (Object) (x - b) : other(Event.SUB, a, b);
  }

  public static Object subtract(double a, Object b) {
    return b instanceof Double y ? (Object) (a - y) : other(Event.SUB, a, b);
  }

  public static Object multiply(Object a, Object b) {
    return a instanceof Double x && b instanceof Double y
        ? (Object) (x * y)
        : other(Event.MUL, a, b);
  }

  public static Object multiply(Object a, double b) {
    return a instanceof Double x ? (Object) (x * b) : other(Event.MUL, a, b);
  }

  public static Object multiply(double a, Object b) {
    return b instanceof Double y ? (Object) (a * y) : other(Event.MUL, a, b);
  }

  public static Object divide(Object a, Object b) {
    return a instanceof Double x && b instanceof Double y
        ? (Object) (x / y)
        : other(Event.DIV, a, b);
  }

  public static Object divide(Object a, double b) {
    return a instanceof Double x ? (Object) (x / b) : other(Event.DIV, a, b);
  }

  public static Object divide(double a, Object b) {
    return b instanceof Double y ? (Object) (a / y) : other(Event.DIV, a, b);
  }

  public static Object modulo(Object a, Object b) {
    return a instanceof Double x && b instanceof Double y
        ? (Object) modulo(x.doubleValue(), y.doubleValue())
        : other(Event.MOD, a, b);
  }

  public static Object modulo(Object a, double b) {
    return a instanceof Double x ? (Object) modulo(x.doubleValue(), b) : other(Event.MOD, a, b);
  }

  public static Object modulo(double a, Object b) {
    return modulo((Object) a, b);
  }

  public static double modulo(double a, double b) {
    long x = (long) a;
    long y = (long) b;
    if (x == a && y == b && y > 0 && x >= 0) {
      return x % y;
    }
    return a - Math.floor(a / b) * b;
  }

  public static Object power(Object a, Object b) {
    return a instanceof Double x && b instanceof Double y
        ? (Object) power(x.doubleValue(), y.doubleValue())
        : other(Event.POW, a, b);
  }

  public static Object power(Object a, double b) {
    return power(a, (Object) b);
  }

  public static Object power(double a, Object b) {
    return power((Object) a, b);
  }

  /** Implements {@code ^}. As in C, 1 to any power is 1, and so is -1 to an infinite power. */
  public static double power(double a, double b) {
    return a == 1 || a == -1 && Double.isInfinite(b) ? 1 : Math.pow(a, b);
  }

  public static Object negate(Object a) {
    if (a instanceof Double x) {
      return -x;
    }
    Double number = LuaNumber.of(a);
    if (number != null) {
      return -number;
    }
    Object handler = Metatables.event(a, UNM);
    if (handler == null) {
      throw OperatorErrors.type("perform arithmetic on", 0, a);
    }
    return Metatables.call(handler, a, a);
  }

  public static double length(Object a) {
    if (a instanceof LuaTable table) {
      return table.length();
    }
    if (a instanceof LuaString string) {
      return string.length();
    }
    throw OperatorErrors.type("get length of", 0, a);
  }

  private static Object other(Event event, Object a, Object b) {
    Double x = LuaNumber.of(a);
    Double y = LuaNumber.of(b);
    if (x != null && y != null) {
      return event.apply(x, y);
    }
    Object handler = Metatables.either(a, b, event.name);
    if (handler == null) {
      throw OperatorErrors.type("perform arithmetic on", x == null ? 0 : 1, x == null ? a : b);
    }
    return Metatables.call(handler, a, b);
  }
}
