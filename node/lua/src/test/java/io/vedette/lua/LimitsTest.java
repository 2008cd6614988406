package io.vedette.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.lua.runtime.LuaError;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LimitsTest {
  private static final class Killed extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "while true do end",
        "while true do pcall(function() while true do end end) end",
        "local function f() return pcall(f) end while true do f() end",
        "local function f() f() end while true do pcall(f) end",
        "repeat until false",
        "for i = 1, math.huge do end",
        "string.find(string.rep('a', 5000), string.rep('a*', 50) .. 'b')",
        "coroutine.wrap(function() while true do end end)()"
      })
  void theHostCanKillAnEndlessScript(String script) {
    int[] intervals = {0};
    TestEnvironment lua =
        new TestEnvironment(() -> {
          if (++intervals[0] == 3) {
            throw new Killed();
          }
        });
    assertThatThrownBy(() -> lua.run(script)).isInstanceOf(Killed.class);
    assertThat(lua.text("return 'alive'")).isEqualTo("alive");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "local t = {} for i = 1, 1e9 do t[i] = i end",
        "local s = 'x' while true do s = s .. s end",
        "local t = {} while true do t[#t + 1] = string.rep('x', 100000) end",
        "return string.rep('x', 1e9)",
        "return string.rep('x', 2^31 - 1)"
      })
  void aScriptThatExceedsItsMemoryLimitGetsAnError(String script) {
    TestEnvironment lua = new TestEnvironment();
    assertThatThrownBy(() -> lua.run(script)).hasMessage("not enough memory");
    assertThat(lua.run("return (pcall(function() " + script + " end))")).containsExactly(false);
  }

  @Test
  void freedMemoryDoesNotCountTowardTheLimit() {
    String script =
        "local n = 0 for i = 1, 3000 do local s = string.rep('x', 100000) n = n + #s end return n";
    assertThat(new TestEnvironment().run(script)).containsExactly(3e8);
  }

  @Test
  void recursionEndsWithAnError() {
    TestEnvironment lua = new TestEnvironment();
    String endless = "local function f() return 1 + f() end ";
    assertThatThrownBy(() -> lua.run(endless + "f()")).hasMessage("user_script:1: stack overflow");
    assertThat(lua.text(endless + "return select(2, pcall(f))"))
        .isEqualTo("user_script:1: stack overflow");
    assertThat(lua.text("local function f() return select(2, pcall(f)) end return f()"))
        .isEqualTo("C stack overflow");
    assertThat(lua.run("local function f(n) return n == 0 and 0 or 1 + f(n - 1) end return f(500)"))
        .containsExactly(500.0);
  }

  @Test
  void aFunctionTooLongForTheJvmIsAnError() {
    String script = "local t = {} " + "t[#t + 1] = t ".repeat(20_000);
    assertThatThrownBy(() -> new TestEnvironment().run(script))
        .isInstanceOf(LuaError.class)
        .hasMessageContaining("too long");
  }
}
