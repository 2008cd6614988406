package io.vedette.lua.library;

import io.vedette.lua.runtime.Arguments;
import io.vedette.lua.runtime.Arithmetic;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaTable;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;

/** The Lua {@code math} library. */
final class MathLibrary {
  private MathLibrary() {}

  static void install(LuaTable globals, RandomNumbers random) {
    LuaTable math = new LuaTable();
    globals.set("math", math);
    math.set("pi", Math.PI);
    math.set("huge", Double.POSITIVE_INFINITY);
    add(math, "abs", Math::abs);
    add(math, "acos", Math::acos);
    add(math, "asin", Math::asin);
    add(math, "atan", Math::atan);
    add(math, "ceil", Math::ceil);
    add(math, "cos", Math::cos);
    add(math, "cosh", Math::cosh);
    add(math, "deg", x -> x / (Math.PI / 180));
    add(math, "exp", Math::exp);
    add(math, "floor", Math::floor);
    add(math, "log", Math::log);
    add(math, "log10", Math::log10);
    add(math, "rad", x -> x * (Math.PI / 180));
    add(math, "sin", Math::sin);
    add(math, "sinh", Math::sinh);
    add(math, "sqrt", Math::sqrt);
    add(math, "tan", Math::tan);
    add(math, "tanh", Math::tanh);
    addBinary(math, "atan2", Math::atan2);
    addBinary(math, "fmod", (x, y) -> x % y);
    addBinary(math, "mod", (x, y) -> x % y);
    addBinary(math, "pow", Arithmetic::power);
    addBinary(math, "ldexp", (x, y) -> x * Math.pow(2, (int) y));
    BaseLibrary.add(math, "frexp", args -> split(Arguments.number(args, 0)));
    BaseLibrary.add(math, "modf", args -> splitFraction(Arguments.number(args, 0)));
    BaseLibrary.add(math, "max", args -> choose(args, (x, y) -> y > x ? y : x));
    BaseLibrary.add(math, "min", args -> choose(args, (x, y) -> y < x ? y : x));
    BaseLibrary.add(math, "random", args -> draw(args, random));
    BaseLibrary.add(
        math,
        "randomseed",
        args -> {
          random.seed(Arguments.integer(args, 0));
          return LuaFunction.NOTHING;
        });
  }

  private static void add(LuaTable math, String name, DoubleUnaryOperator function) {
    BaseLibrary.add(math, name, args -> function.applyAsDouble(Arguments.number(args, 0)));
  }

  private static void addBinary(LuaTable math, String name, DoubleBinaryOperator function) {
    BaseLibrary.add(
        math,
        name,
        args -> function.applyAsDouble(Arguments.number(args, 0), Arguments.number(args, 1)));
  }

  private static Object choose(Object[] args, DoubleBinaryOperator better) {
    double chosen = Arguments.number(args, 0);
    for (int i = 1; i < args.length; i++) {
      chosen = better.applyAsDouble(chosen, Arguments.number(args, i));
    }
    return chosen;
  }

  private static Object[] split(double number) {
    if (number == 0 || Double.isNaN(number) || Double.isInfinite(number)) {
      return new Object[] {number, 0.0};
    }
    int exponent = Math.getExponent(number) + 1;
    if (exponent <= Double.MIN_EXPONENT) {
      exponent = Math.getExponent(number * 0x1p60) + 1 - 60;
    }
    double half = Math.scalb(Math.scalb(number, -exponent / 2), -exponent - -exponent / 2);
    return new Object[] {half, (double) exponent};
  }

  private static Object[] splitFraction(double number) {
    double whole = number > 0 ? Math.floor(number) : Math.ceil(number);
    double fraction = Double.isInfinite(number) ? 0 : number - whole;
    return new Object[] {whole, Math.copySign(fraction, number)};
  }

  private static Object draw(Object[] args, RandomNumbers random) {
    double drawn = random.next();
    switch (args.length) {
      case 0 -> {
        return drawn;
      }
      case 1 -> {
        int upper = Arguments.integer(args, 0);
        if (upper < 1) {
          throw Arguments.bad(0, "interval is empty");
        }
        return Math.floor(drawn * upper) + 1;
      }
      case 2 -> {
        int lower = Arguments.integer(args, 0);
        int upper = Arguments.integer(args, 1);
        if (lower > upper) {
          throw Arguments.bad(1, "interval is empty");
        }
        return Math.floor(drawn * (upper - lower + 1)) + lower;
      }
      default -> throw LuaError.here("wrong number of arguments");
    }
  }
}
