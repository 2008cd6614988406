package io.vedette.lua.compile;

import io.vedette.lua.runtime.Closure;
import io.vedette.lua.runtime.InterpretedFrame;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.ResourceMeter;
import io.vedette.lua.syntax.FunctionBody;
import java.util.List;

/**
 * A script that is interpreted until it has run enough to be worth compiling. Generating and
 * loading a class takes about a millisecond, which is as much as hundreds of short runs.
 */
public final class TieredChunk extends Closure {
  /** The amount of interpreted work, in loop iterations, after which the next call compiles. */
  private static final int COMPILE_AFTER_STEPS = 10_000;

  private static final int STEPS_PER_CALL = 100;

  private final byte[] source;
  private final String chunkName;
  private final LuaTable globals;
  private final ResourceMeter meter;
  private FunctionBody body;
  private LuaFunction compiled;
  private long steps;

  private TieredChunk(
      byte[] source, String chunkName, LuaTable globals, ResourceMeter meter, FunctionBody body) {
    super(0, NOTHING);
    this.source = source;
    this.chunkName = chunkName;
    this.globals = globals;
    this.meter = meter;
    this.body = body;
  }

  /**
   * Parses a script that only the host calls. A script that defines functions is compiled at once,
   * so that the depth of its recursion does not depend on how often it has run.
   *
   * @throws LuaError for a syntax error
   */
  public static LuaFunction load(
      byte[] source, String chunkName, LuaTable globals, ResourceMeter meter) {
    List<FunctionBody> functions = ChunkCompiler.parse(source, chunkName);
    return functions.size() == 1
        ? new TieredChunk(source, chunkName, globals, meter, functions.getFirst())
        : ChunkCompiler.compile(functions, chunkName, globals, meter);
  }

  @Override
  public Object call(Object[] arguments) {
    if (compiled == null && steps >= COMPILE_AFTER_STEPS) {
      compile();
    }
    if (compiled != null) {
      return compiled.call(arguments);
    }
    StatementInterpreter run = new StatementInterpreter(body, globals, meter, arguments);
    try {
      return new InterpretedFrame(chunkName, run::site).run(meter, run::chunk);
    } finally {
      steps += STEPS_PER_CALL + run.iterations();
    }
  }

  private void compile() {
    try {
      compiled = ChunkCompiler.compile(source, chunkName, globals, meter);
      body = null;
    } catch (LuaError _) {
      // The chunk is too long for a JVM method, so it stays interpreted.
      steps = Long.MIN_VALUE;
    }
  }
}
