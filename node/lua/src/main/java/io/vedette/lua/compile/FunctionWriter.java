package io.vedette.lua.compile;

import io.vedette.lua.runtime.Site;
import io.vedette.lua.syntax.FunctionBody;
import io.vedette.lua.syntax.Local;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;

/** Writes the method that is a function's body. */
final class FunctionWriter {
  static final int FIRST_TURNS = 100;

  /** The JVM interpreter's frame overhead for a function body and its dispatch methods. */
  private static final int FRAME_WORDS = 44;

  private FunctionWriter() {}

  static int frameBytes(FunctionBody body) {
    return 8 * (FRAME_WORDS + 2 * body.maxLocals);
  }

  /**
   * Writes the function's bytecode. It may be called again for the same function, to use long jumps
   * if the short ones do not reach.
   */
  static Site[] write(CodeBuilder code, FunctionBody body, Constants constants) {
    boolean takesArray = ChunkWriter.takesArray(body);
    int parameters = body.parameters.size();
    Emitter out = new Emitter(code, body, constants, takesArray ? 2 : parameters + 1);
    int frameBytes = frameBytes(body);
    out.meter();
    code.loadConstant(frameBytes);
    out.site(body.line);
    code.invokevirtual(Jvm.METER, "enter", Jvm.FRAME);
    for (int i = 0; i < parameters; i++) {
      Local parameter = body.parameters.get(i);
      parameter.slot = takesArray ? out.newSlot() : i + 1;
      if (takesArray) {
        code.aload(1).loadConstant(i);
        out.call(Jvm.CALLS, "argument", Jvm.OBJECTS_INT_TO_OBJECT);
        out.initialize(parameter);
      } else if (parameter.isShared()) {
        code.aload(parameter.slot);
        out.initialize(parameter);
      }
    }
    int varargs = -1;
    if (body.usesVarargs || body.argumentTable != null) {
      varargs = out.newSlot();
      code.aload(1).loadConstant(parameters);
      out.call(Jvm.CALLS, "varargs", Jvm.OBJECTS_INT_TO_OBJECTS);
      code.astore(varargs);
    }
    if (body.argumentTable != null) {
      if (body.usesVarargs) {
        code.aconst_null();
      } else {
        code.aload(varargs);
        out.call(Jvm.CONSTRUCTORS, "arguments", Jvm.ARGUMENT_TABLE);
      }
      out.declare(body.argumentTable);
    }
    int steps = out.newSlot();
    if (body.hasLoops) {
      code.loadConstant(FIRST_TURNS).istore(steps);
    }
    Label exit = code.newLabel();
    new Statements(out, new Expressions(out, varargs), steps, exit).block(body.block);
    code.getstatic(Jvm.FUNCTION, "NOTHING", Jvm.OBJECTS).labelBinding(exit);
    out.meter();
    code.loadConstant(frameBytes).invokevirtual(Jvm.METER, "leave", Jvm.FRAME).areturn();
    return out.sites();
  }
}
