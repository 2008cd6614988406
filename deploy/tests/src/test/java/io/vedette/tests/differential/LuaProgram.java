package io.vedette.tests.differential;

import java.util.List;
import java.util.Random;

/**
 * Generates a random Lua program that uses no keys and returns its results as text. Many programs
 * fail with an error that names variables and lines.
 */
final class LuaProgram {
  private static final List<String> VARIABLES = List.of("a", "b", "c", "d", "e", "t.x", "t[1]");
  private static final List<String> LITERALS =
      List.of(
          "0",
          "1",
          "2",
          "-1",
          "3.5",
          "10",
          "0.1",
          "1e15",
          "2^53",
          "1/0",
          "'x'",
          "'10'",
          "''",
          "'a b'",
          "'7x'",
          "nil",
          "true",
          "false",
          "{}",
          "{1,2,3}",
          "{x=1,y='z'}",
          "t",
          "#t");
  private static final List<String> OPERATORS =
      List.of(
          "+", "-", "*", "/", "%", "^", "..", "==", "~=", "<", ">", "<=", ">=", "and", "or", "..");
  private static final List<String> CALLS =
      List.of(
          "tostring(%s)",
          "tonumber(%s)",
          "type(%s)",
          "#%s",
          "not %s",
          "-%s",
          "(%s)",
          "string.rep(%s, 2)",
          "string.sub(%s, 2)",
          "string.len(%s)",
          "string.upper(%s)",
          "math.floor(%s)",
          "math.max(%s, 2)",
          "string.format('%%s', %s)",
          "string.format('%%5.2f', %s)",
          "string.format('%%d', %s)",
          "string.find('abcabc', %s)",
          "string.gsub('hello', 'l', %s)",
          "select('#', %s)",
          "f(%s)",
          "g(%s)",
          "t.f(%s)",
          "t:m(%s)",
          "pcall(f, %s)",
          "select(2, pcall(g, %s))",
          "table.concat({1, %s}, ',')",
          "unpack({%s, 2})",
          "rawequal(a, %s)",
          "({f(%s)})[1]",
          "cjson.encode(%s)",
          "next({%s})");

  private final Random random;
  private final StringBuilder text = new StringBuilder();

  private LuaProgram(Random random) {
    this.random = random;
  }

  static String draw(Random random) {
    LuaProgram program = new LuaProgram(random);
    program.write();
    return program.text.toString();
  }

  private String one(List<String> of) {
    return of.get(random.nextInt(of.size()));
  }

  private void line(String line) {
    text.append(line).append('\n');
  }

  private void write() {
    line("local out = {}");
    line("local function show(...)");
    line("  for i = 1, select('#', ...) do");
    line("    local v = select(i, ...)");
    line("    local k = type(v)");
    line("    out[#out + 1] = (k == 'table' or k == 'function') and k or tostring(v)");
    line("  end");
    line("end");
    line("local a, b, c, d, e = " + one(LITERALS.subList(0, 20)) + ", 'x', 3, nil, 1.5");
    line("local t = {5, 6, 7, x = 'tx', y = 2}");
    line("local function f(p, q) return p, " + expression(1).replace("f(", "type(") + " end");
    line("local function g(p, ...) local a = p if a then return ... end return a + 1 end");
    line("function t.f(p) return p .. 'f' end");
    line("function t:m(p) self.n = p return self.y end");
    int statements = 3 + random.nextInt(8);
    for (int i = 0; i < statements; i++) {
      statement(2);
    }
    line("return table.concat(out, '|')");
  }

  private void statement(int depth) {
    switch (random.nextInt(depth > 0 ? 12 : 5)) {
      case 0, 1, 2 -> line("show(" + expression(3) + ")");
      case 3 -> line(one(VARIABLES) + " = " + expression(2));
      case 4 ->
          line(
              one(VARIABLES)
                  + ", "
                  + one(VARIABLES)
                  + " = "
                  + expression(1)
                  + ", "
                  + expression(1));
      case 5 -> {
        line("if " + expression(2) + " then");
        statement(depth - 1);
        line("else");
        statement(depth - 1);
        line("end");
      }
      case 6 -> {
        line("for i = 1, " + random.nextInt(5) + " do");
        line("  b = i");
        statement(depth - 1);
        line("end");
      }
      case 7 -> {
        line("for k, v in pairs({" + expression(1) + ", x = 1, yy = 2, " + expression(1) + "}) do");
        line("  show(k) c = v");
        statement(depth - 1);
        line("end");
      }
      case 8 -> {
        line("show(pcall(function(p)");
        statement(depth - 1);
        line("  return " + expression(2));
        line("end, 5))");
      }
      case 9 -> {
        line("do local n = 0 repeat n = n + 1 local z = " + expression(1));
        statement(depth - 1);
        line("until n > 2 or z end");
      }
      case 10 -> {
        line("do local a, z = " + expression(1));
        line("  local h = function() z = a return " + expression(1) + " end");
        line("  show(h(), z) end");
      }
      default -> {
        line("do local n = 3 while n > 0 do n = n - 1");
        statement(depth - 1);
        line("  if " + expression(1) + " then break end");
        line("end end");
      }
    }
  }

  private String expression(int depth) {
    int kind = random.nextInt(depth > 0 ? 10 : 4);
    if (kind < 2) {
      return one(VARIABLES);
    }
    if (kind < 4) {
      return one(LITERALS);
    }
    if (kind < 7) {
      return expression(depth - 1) + " " + one(OPERATORS) + " " + expression(depth - 1);
    }
    if (kind < 9) {
      return one(CALLS)
          .replace("%s'", "\0")
          .replace("%s", expression(depth - 1))
          .replace("\0", "%s'")
          .replace("%%", "%");
    }
    return "(" + expression(depth - 1) + ")";
  }
}
