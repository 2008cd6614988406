package io.vedette.lua.library;

import io.vedette.lua.runtime.Access;
import io.vedette.lua.runtime.Arguments;
import io.vedette.lua.runtime.Calls;
import io.vedette.lua.runtime.Comparisons;
import io.vedette.lua.runtime.JavaFunction;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaNumber;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.LuaType;

/** The functions of {@code string} that take patterns. */
final class PatternFunctions {
  private static final String SPECIAL = "^$*+?.([%-";

  private PatternFunctions() {}

  static void install(LuaTable string) {
    BaseLibrary.add(string, "find", args -> find(args, true));
    BaseLibrary.add(string, "match", args -> find(args, false));
    BaseLibrary.add(string, "gmatch", PatternFunctions::matches);
    BaseLibrary.add(string, "gfind", PatternFunctions::matches);
    BaseLibrary.add(string, "gsub", PatternFunctions::replace);
  }

  private static Object find(Object[] args, boolean returnsPosition) {
    LuaString text = Arguments.string(args, 0);
    LuaString pattern = Arguments.string(args, 1);
    int from = StringLibrary.place(Arguments.integer(args, 2, 1), text.length()) - 1;
    from = Math.clamp(from, 0, text.length());
    if (returnsPosition && (args.length > 3 && Comparisons.isTrue(args[3]) || isPlain(pattern))) {
      int found = indexOf(text.bytes(), pattern.bytes(), from);
      return found < 0 ? null : new Object[] {found + 1.0, (double) (found + pattern.length())};
    }
    boolean anchored = pattern.length() > 0 && pattern.at(0) == '^';
    Matcher matcher = new Matcher(text, pattern);
    for (int at = matcher.candidate(from); at <= text.length(); at = matcher.candidate(at + 1)) {
      int end = matcher.match(at, anchored ? 1 : 0);
      if (end >= 0) {
        return returnsPosition
            ? matcher.captures(at, end, at + 1.0, (double) end)
            : matcher.captures(at, end);
      }
      if (anchored) {
        break;
      }
    }
    return null;
  }

  private static boolean isPlain(LuaString pattern) {
    for (byte b : pattern.bytes()) {
      if (SPECIAL.indexOf(b) >= 0) {
        return false;
      }
    }
    return true;
  }

  private static int indexOf(byte[] text, byte[] wanted, int from) {
    if (wanted.length == 0) {
      return from;
    }
    for (int at = from; at <= text.length - wanted.length; at++) {
      int i = 0;
      while (i < wanted.length && text[at + i] == wanted[i]) {
        i++;
      }
      if (i == wanted.length) {
        return at;
      }
    }
    return -1;
  }

  private static Object matches(Object[] args) {
    LuaString text = Arguments.string(args, 0);
    LuaString pattern = Arguments.string(args, 1);
    int[] next = {0};
    return new JavaFunction(_ -> {
      Matcher matcher = new Matcher(text, pattern);
      for (int at = next[0]; at <= text.length(); at++) {
        int end = matcher.match(at, 0);
        if (end >= 0) {
          next[0] = end == at ? end + 1 : end;
          return matcher.captures(at, end);
        }
      }
      next[0] = text.length() + 1;
      return LuaFunction.NOTHING;
    });
  }

  private static Object replace(Object[] args) {
    LuaString text = Arguments.string(args, 0);
    LuaString pattern = Arguments.string(args, 1);
    Object replacement = args.length > 2 ? args[2] : null;
    if (replacement instanceof Double number) {
      replacement = LuaNumber.toLuaString(number);
    }
    if (!(replacement instanceof LuaString
        || replacement instanceof LuaFunction
        || replacement instanceof LuaTable)) {
      throw Arguments.bad(2, "string/function/table expected");
    }
    int maximum = Arguments.integer(args, 3, text.length() + 1);
    boolean anchored = pattern.length() > 0 && pattern.at(0) == '^';
    Matcher matcher = new Matcher(text, pattern);
    LuaBytes result = new LuaBytes();
    int at = 0;
    int count = 0;
    while (count < maximum) {
      int end = matcher.match(at, anchored ? 1 : 0);
      if (end >= 0) {
        count++;
        add(result, matcher, replacement, text, at, end);
      }
      if (end > at) {
        at = end;
      } else if (at < text.length()) {
        result.add(text.at(at++));
      } else {
        break;
      }
      if (anchored) {
        break;
      }
    }
    result.add(text.bytes(), at, text.length());
    return new Object[] {count == 0 ? text : result.toLuaString(), (double) count};
  }

  private static void add(
      LuaBytes result, Matcher matcher, Object replacement, LuaString text, int from, int to) {
    if (replacement instanceof LuaString template) {
      fill(result, matcher, template, from, to);
      return;
    }
    Object value =
        replacement instanceof LuaFunction function
            ? Calls.nested(function, matcher.captures(from, to))
            : Access.get(replacement, matcher.capture(0, from, to));
    if (!Comparisons.isTrue(value)) {
      result.add(text.bytes(), from, to);
    } else if (value instanceof LuaString || value instanceof Double) {
      result.add(LuaNumber.text(value));
    } else {
      throw LuaError.here("invalid replacement value (a " + LuaType.of(value) + ")");
    }
  }

  private static void fill(LuaBytes result, Matcher matcher, LuaString template, int from, int to) {
    for (int i = 0; i < template.length(); i++) {
      int c = template.at(i);
      if (c != '%') {
        result.add(c);
        continue;
      }
      i++;
      int name = i < template.length() ? template.at(i) : 0;
      if (name < '0' || name > '9') {
        result.add(name);
      } else if (name == '0') {
        result.add(matcher.whole(from, to));
      } else {
        result.add(LuaNumber.text(matcher.capture(name - '1', from, to)));
      }
    }
  }
}
