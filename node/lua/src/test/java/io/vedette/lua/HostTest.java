package io.vedette.lua;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.vedette.lua.runtime.JavaFunction;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** Tests the interface between the host and its scripts. */
class HostTest {
  private final TestEnvironment lua = new TestEnvironment();

  private void define(String name, JavaFunction.Body body) {
    lua.world.globals().set(name, new JavaFunction(body));
  }

  @Test
  void passesValuesBetweenJavaAndLua() {
    define("give", args -> new Object[] {args.length, null}[1] == null ? args : null);
    assertThat(lua.run("return give(1.5, 'x', true, nil)"))
        .containsExactly(1.5, LuaString.of("x"), true, null);
    assertThat(lua.run("return 1, nil, 3")).containsExactly(1.0, null, 3.0);
    assertThat(lua.run("local x = 1")).isEmpty();
    assertThat((Object[]) lua.world.call(lua.compile("return ..."), 1.0, LuaString.of("a")))
        .containsExactly(1.0, LuaString.of("a"));
  }

  @Test
  void hostErrorsKeepTheirValueAndLocation() {
    LuaTable value = new LuaTable();
    value.set("err", LuaString.of("ERR no"));
    define(
        "fail",
        _ -> {
          throw new LuaError(value);
        });
    LuaError error =
        catchThrowableOfType(LuaError.class, () -> lua.run("local x\n\nreturn fail()"));
    assertThat(error.value()).isSameAs(value);
    assertThat(error.source()).isEqualTo("@user_script");
    assertThat(error.line()).isEqualTo(3);
    assertThat(lua.text("local ok, e = pcall(fail) return e.err")).isEqualTo("ERR no");
  }

  @Test
  void pcallDoesNotCatchUnexpectedJavaExceptions() {
    define(
        "stop",
        _ -> {
          throw new IllegalStateException("stopped");
        });
    assertThatThrownBy(() -> lua.run("pcall(function() pcall(stop) end) return 1"))
        .isInstanceOf(IllegalStateException.class);
  }

  @Test
  void frozenGlobalsAreReadOnlyForScriptsButNotForTheHost() {
    lua.world.freeze();
    lua.world.globals().set("ARGV", LuaTable.ofList(LuaString.of("a")));
    assertThat(lua.text("ARGV[1] = ARGV[1] .. 'b' return ARGV[1]")).isEqualTo("ab");
    assertThatThrownBy(() -> lua.run("x = 1"))
        .hasMessage("user_script:1: Attempt to modify a readonly table");
    assertThatThrownBy(() -> lua.run("return x"))
        .hasMessage("user_script:1: Script attempted to access nonexistent global variable 'x'");
  }

  @Test
  void aSyntaxErrorHasItsLine() {
    LuaError error = catchThrowableOfType(LuaError.class, () -> lua.compile("return 1\n+"));
    assertThat(error).hasMessage("user_script:2: unexpected symbol near '<eof>'");
    assertThat(error.line()).isEqualTo(2);
  }

  @Test
  void aScriptGivesTheSameResultsAndErrorsBeforeAndAfterItIsCompiled() {
    byte[] source =
        "local n = 0\nrepeat n = n + 1 until n >= 3\nreturn n + ..."
            .getBytes(StandardCharsets.UTF_8);
    LuaFunction script = lua.world.load(source, "@user_script");
    for (int i = 0; i < 300; i++) {
      assertThat(lua.world.call(script, (double) i)).isEqualTo(i + 3.0);
      LuaError error = catchThrowableOfType(LuaError.class, () -> lua.world.call(script));
      assertThat(error).hasMessage("user_script:3: attempt to perform arithmetic on a nil value");
    }
  }
}
