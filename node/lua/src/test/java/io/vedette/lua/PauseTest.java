package io.vedette.lua;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.lua.runtime.Fiber;
import io.vedette.lua.runtime.LuaFunction;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that a script can be paused and resumed anywhere without pinning the thread. */
class PauseTest {
  private static final String WORK =
      "local function work(n) local s = 0 for i = 1, n do s = s + i end return s end ";

  private static final Fiber.Scope SCOPE = new Fiber.Scope("test");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "return work(300000) == 45000150000",
        "local ok, s = pcall(function() return work(300000) end) return ok and s == 45000150000",
        "local t = {3, 1, 2} table.sort(t, function(a, b) work(200000) return a < b end)"
            + " return table.concat(t) == '123'",
        "return (string.gsub('abc', '%w', function(c) work(200000) return c .. '.' end)) =="
            + " 'a.b.c.'",
        "local t = setmetatable({}, {__index = function(t, k) work(300000) return k end})"
            + " return t.x == 'x'",
        "local co = coroutine.wrap(function(a) work(300000) coroutine.yield(a) work(300000)"
            + " return 'end' end) return co(5) == 5 and co() == 'end'",
        "local s = 0 for k, v in pairs({1, 2, 3}) do s = s + work(200000) * v end"
            + " return s == 6 * 20000100000",
        "return select(2, xpcall(function() error('x') end, function() return work(300000) end))"
            + " == 45000150000",
        "return loadstring('local s = 0 for i = 1, 300000 do s = s + 1 end return s')() == 300000",
        "local function deep(n) if n == 0 then return work(300000) end return (deep(n - 1)) end"
            + " return deep(100) == 45000150000"
      })
  void pausesAndResumes(String script) {
    TestEnvironment lua = new TestEnvironment(SCOPE::pause);
    LuaFunction function = lua.compile(WORK + script);
    Object[][] results = new Object[1][];
    Fiber fiber = new Fiber(SCOPE, () -> results[0] = LuaFunction.all(lua.world.call(function)));
    int runs = 0;
    while (!fiber.isDone()) {
      fiber.run();
      runs++;
    }
    assertThat(results[0]).containsExactly(true);
    assertThat(runs).isGreaterThan(2);
  }
}
