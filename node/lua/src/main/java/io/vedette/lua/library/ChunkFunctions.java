package io.vedette.lua.library;

import io.vedette.lua.runtime.Arguments;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.ScriptMemoryLimit;
import java.io.ByteArrayOutputStream;
import java.util.function.BiFunction;

/** Implements {@code load} and {@code loadstring}, for source text only. */
final class ChunkFunctions {
  private final BiFunction<byte[], String, LuaFunction> compiler;

  private ChunkFunctions(BiFunction<byte[], String, LuaFunction> compiler) {
    this.compiler = compiler;
  }

  static void install(LuaTable globals, BiFunction<byte[], String, LuaFunction> compiler) {
    ChunkFunctions functions = new ChunkFunctions(compiler);
    BaseLibrary.add(globals, "load", functions::load);
    BaseLibrary.add(globals, "loadstring", functions::loadString);
  }

  private Object loadString(Object[] args) {
    LuaString source = Arguments.string(args, 0);
    return compile(source.bytes(), name(args, source));
  }

  private Object load(Object[] args) {
    LuaFunction reader = Arguments.function(args, 0);
    LuaString name = name(args, LuaString.of("=(load)"));
    ByteArrayOutputStream source = new ByteArrayOutputStream();
    while (true) {
      Object piece = LuaFunction.first(reader.call());
      if (piece == null || piece instanceof LuaString text && text.length() == 0) {
        return compile(source.toByteArray(), name);
      }
      if (!(piece instanceof LuaString text)) {
        return new Object[] {null, LuaString.of("reader function must return a string")};
      }
      ScriptMemoryLimit.checkLarge((long) source.size() + text.length());
      source.writeBytes(text.bytes());
    }
  }

  private static LuaString name(Object[] args, LuaString missing) {
    return Arguments.isNoneOrNil(args, 1) ? missing : Arguments.string(args, 1);
  }

  private Object compile(byte[] source, LuaString name) {
    try {
      return compiler.apply(source, name.toString());
    } catch (LuaError e) {
      return new Object[] {null, e.value()};
    }
  }
}
