package io.vedette.lua.compile;

import io.vedette.lua.runtime.ChunkDebugInfo;
import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.ResourceMeter;
import io.vedette.lua.syntax.FunctionBody;
import io.vedette.lua.syntax.Parser;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassHierarchyResolver.ClassHierarchyInfo;
import java.util.List;

/**
 * Compiles a Lua chunk to a hidden class, which the JVM can unload when none of the chunk's
 * functions is referenced any more.
 */
public final class ChunkCompiler {
  /** At control flow joins, stack map frames merge all reference types to Object. */
  private static final ClassFile CLASS_FILE =
      ClassFile.of(
          ClassHierarchyResolverOption.of(
              type -> ClassHierarchyInfo.ofClass(type.equals(Jvm.OBJECT) ? null : Jvm.OBJECT)));

  private ChunkCompiler() {}

  /**
   * @throws LuaError for a syntax error
   */
  public static LuaFunction compile(
      byte[] source, String chunkName, LuaTable globals, ResourceMeter meter) {
    return compile(parse(source, chunkName), chunkName, globals, meter);
  }

  static List<FunctionBody> parse(byte[] source, String chunkName) {
    try {
      return Parser.parse(source, chunkName);
    } catch (StackOverflowError _) {
      throw tooLarge(chunkName, "expression too long");
    }
  }

  static LuaFunction compile(
      List<FunctionBody> functions, String chunkName, LuaTable globals, ResourceMeter meter) {
    try {
      ChunkWriter writer = new ChunkWriter(functions, chunkName, globals, meter);
      byte[] classFile = CLASS_FILE.build(Jvm.CHUNK, writer::write);
      return ChunkLoading.load(classFile, writer.constants());
    } catch (IllegalArgumentException _) {
      // The JVM limits a method to 64 KB.
      throw tooLarge(chunkName, "function or chunk too long");
    } catch (StackOverflowError _) {
      throw tooLarge(chunkName, "expression too long");
    }
  }

  private static LuaError tooLarge(String chunkName, String problem) {
    String message = ChunkDebugInfo.displayName(chunkName) + ":1: " + problem;
    return LuaError.at(chunkName, 1, LuaString.of(message));
  }
}
