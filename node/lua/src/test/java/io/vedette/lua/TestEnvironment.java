package io.vedette.lua;

import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaHost;
import io.vedette.lua.runtime.LuaNumber;
import java.nio.charset.StandardCharsets;

/** A Lua environment for one test, with an optional interval callback. */
final class TestEnvironment {
  static final long MEMORY_BYTES = 64 << 20;

  final LuaEnvironment world;

  TestEnvironment(Runnable onInterval) {
    world =
        new LuaEnvironment(
            new LuaHost() {
              @Override
              public void onInterval() {
                onInterval.run();
              }

              @Override
              public long memoryLimitBytes() {
                return MEMORY_BYTES;
              }
            });
  }

  TestEnvironment() {
    this(() -> {});
  }

  Object[] run(String script) {
    return LuaFunction.all(world.call(compile(script)));
  }

  LuaFunction compile(String script) {
    return world.compile(script.getBytes(StandardCharsets.UTF_8), "@user_script");
  }

  /** The script's first result as text. */
  String text(String script) {
    return LuaNumber.text(run(script)[0]);
  }
}
