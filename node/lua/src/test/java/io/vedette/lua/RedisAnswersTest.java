package io.vedette.lua;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.lua.runtime.Arguments;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Scripts with the answers that a Redis 7.0 gave, one a line: {@code script ==> answer}. Errors
 * begin with a minus sign.
 */
class RedisAnswersTest {
  private static final String MARK = "  ==>  ";

  /** In scripts that start with a question mark, {@code S} joins its arguments into a string. */
  private static final String SHOW =
      "local t={...} for i=1,select('#',...) do t[i]=tostring(t[i]) end return table.concat(t,'|')";

  @ParameterizedTest
  @ValueSource(strings = {"language", "libraries", "json", "packing"})
  void compiledScriptsGiveTheSameAnswers(String file) {
    check(file, false);
  }

  @ParameterizedTest
  @ValueSource(strings = {"language", "libraries", "json", "packing"})
  void interpretedScriptsGiveTheSameAnswers(String file) {
    check(file, true);
  }

  private static void check(String file, boolean interprets) {
    TestEnvironment lua = new TestEnvironment();
    lua.world.globals().set("KEYS", new LuaTable());
    lua.world.globals().set("ARGV", new LuaTable());
    lua.world.globals().set("S", lua.compile(SHOW));
    lua.world.freeze();
    List<String> lines = read(file);
    assertThat(lines).hasSizeGreaterThan(50);
    assertThat(lines)
        .allSatisfy(line -> {
          String script = line.substring(0, line.indexOf(MARK));
          assertThat(script + MARK + answer(lua, script, interprets)).isEqualTo(line);
        });
  }

  private static List<String> read(String file) {
    try (InputStream in = RedisAnswersTest.class.getResourceAsStream(file + ".txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String answer(TestEnvironment lua, String script, boolean interprets) {
    String source = script.startsWith("?") ? "return S(" + script.substring(1) + ")" : script;
    try {
      byte[] bytes = source.getBytes(StandardCharsets.ISO_8859_1);
      LuaFunction chunk =
          interprets
              ? lua.world.load(bytes, "@user_script")
              : lua.world.compile(bytes, "@user_script");
      Object[] results = LuaFunction.all(lua.world.call(chunk));
      return text(results.length == 0 ? null : results[0]);
    } catch (LuaError e) {
      return "-" + escape(e.getMessage());
    }
  }

  /** Converts like Redis: numbers are truncated, and lists end at the first nil. */
  private static String text(Object value) {
    if (value instanceof LuaTable table) {
      StringBuilder list = new StringBuilder("[");
      for (int i = 1; table.get(i) != null; i++) {
        list.append(i > 1 ? ", " : "").append(text(table.get(i)));
      }
      return list.append(']').toString();
    }
    if (value instanceof Double number) {
      return Long.toString(Arguments.toLong(number));
    }
    if (value instanceof LuaString string) {
      return '"' + escape(string.toString()) + '"';
    }
    return Boolean.TRUE.equals(value) ? "1" : "nil";
  }

  private static String escape(String text) {
    StringBuilder escaped = new StringBuilder();
    for (char c : text.toCharArray()) {
      if (c == '\\' || c < 32 || c > 126) {
        escaped.append('\\').append(Integer.toString(c + 1000).substring(1));
      } else {
        escaped.append(c);
      }
    }
    return escaped.toString();
  }
}
