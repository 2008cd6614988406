package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.lua.LuaEnvironment;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.testkit.Seeds;
import io.vedette.tests.process.RealRedis;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares the results and errors of random Lua programs with {@code redis-server}. */
class LuaProgramIT {
  private static final int PROGRAMS = Integer.getInteger("differential.programs", 1000);

  @Test
  void randomProgramsGiveTheSameResultsAsInRedis() throws IOException {
    long seed = Seeds.one();
    Random random = new Random(seed);
    LuaEnvironment world = new LuaEnvironment(() -> {});
    world.globals().set("KEYS", new LuaTable());
    world.freeze();
    try (RealRedis redis = RealRedis.startReference("lua-programs");
        RespConnection connection = new RespConnection(redis.address())) {
      for (int i = 0; i < PROGRAMS; i++) {
        String program = LuaProgram.draw(random);
        String expected = connection.call("EVAL", program, "0").text();
        assertThat(withoutFrame(run(world, program)))
            .as("seed %d, program %d:%n%s", seed, i, program)
            .isEqualTo(withoutFrame(expected));
      }
    }
  }

  /** Removes addresses and the text that EVAL adds around a Lua error. */
  private static String withoutFrame(String reply) {
    return reply
        .replaceFirst(" script: [0-9a-f]{40}, on .*", "")
        .replaceAll("0x[0-9a-f]{12}", "0x")
        .replaceFirst("^ERR Error compiling script \\(new function\\): ", "ERR ");
  }

  private static String run(LuaEnvironment world, String program) {
    try {
      byte[] source = program.getBytes(StandardCharsets.ISO_8859_1);
      return LuaFunction.first(world.call(world.compile(source, "@user_script"))).toString();
    } catch (LuaError e) {
      return "ERR " + e.getMessage();
    }
  }
}
