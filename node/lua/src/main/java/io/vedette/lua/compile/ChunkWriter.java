package io.vedette.lua.compile;

import io.vedette.lua.compile.Constants.Field;
import io.vedette.lua.runtime.ChunkDebugInfo;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.ResourceMeter;
import io.vedette.lua.runtime.Site;
import io.vedette.lua.syntax.FunctionBody;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Label;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.ArrayList;
import java.util.List;

/**
 * Generates the class of a chunk: one static method per function body, and the methods that
 * dispatch a call to the right body by the function's number.
 */
final class ChunkWriter {
  static final String METER = "METER";
  static final String GLOBALS = "GLOBALS";

  private static final int STATIC = ClassFile.ACC_PUBLIC | ClassFile.ACC_STATIC;
  private static final int CONSTANT = STATIC | ClassFile.ACC_FINAL;

  private final List<FunctionBody> functions;
  private final Constants constants = new Constants();
  private final Site[][] sites;

  ChunkWriter(
      List<FunctionBody> functions, String chunkName, LuaTable globals, ResourceMeter meter) {
    this.functions = functions;
    this.sites = new Site[functions.size()][];
    constants.add(METER, Jvm.METER, meter);
    constants.add(GLOBALS, Jvm.TABLE, globals);
    constants.add(ChunkDebugInfo.FIELD, Jvm.NOTES, new ChunkDebugInfo(chunkName, sites));
  }

  Object[] constants() {
    return constants.values();
  }

  static String method(FunctionBody function) {
    return ChunkDebugInfo.FUNCTION + function.number;
  }

  /** Whether a body gets its arguments as an array. */
  static boolean takesArray(FunctionBody function) {
    return function.isVararg || function.parameters.size() > CallExpressions.MAX_PLAIN;
  }

  static MethodTypeDesc type(FunctionBody function) {
    return takesArray(function) ? Jvm.ARRAY_BODY : Jvm.BODY[function.parameters.size()];
  }

  void write(ClassBuilder type) {
    type.withSuperclass(Jvm.CLOSURE).withFlags(ClassFile.ACC_PUBLIC | ClassFile.ACC_FINAL);
    for (FunctionBody function : functions) {
      type.withMethodBody(
          method(function),
          type(function),
          STATIC,
          code -> sites[function.number] = FunctionWriter.write(code, function, constants));
    }
    type.withMethodBody(
        ConstantDescs.INIT_NAME,
        Jvm.NEW_CLOSURE,
        ClassFile.ACC_PUBLIC,
        code ->
            code.aload(0)
                .iload(1)
                .aload(2)
                .invokespecial(Jvm.CLOSURE, ConstantDescs.INIT_NAME, Jvm.NEW_CLOSURE)
                .return_());
    type.withMethodBody(
        "call", Jvm.OBJECTS_TO_OBJECT, ClassFile.ACC_PUBLIC, code -> lead(code, -1));
    if (!functions.stream().allMatch(ChunkWriter::takesArray)) {
      for (int i = 0; i <= CallExpressions.MAX_PLAIN; i++) {
        int arguments = i;
        type.withMethodBody(
            "call", Jvm.CALL[i], ClassFile.ACC_PUBLIC, code -> lead(code, arguments));
      }
    }
    for (Field field : constants.fields()) {
      type.withField(field.name(), field.type(), CONSTANT);
    }
    type.withMethodBody(
        ConstantDescs.CLASS_INIT_NAME, Jvm.NOTHING, ClassFile.ACC_STATIC, this::initialize);
  }

  /** Emits the dispatch to the function bodies for an argument count; -1 means an array. */
  private void lead(CodeBuilder code, int arguments) {
    if (functions.size() == 1) {
      emitDelegatingCall(code, functions.getFirst(), arguments);
      return;
    }
    List<SwitchCase> cases = new ArrayList<>(functions.size());
    for (int i = 1; i < functions.size(); i++) {
      cases.add(SwitchCase.of(i, code.newLabel()));
    }
    Label first = code.newLabel();
    code.aload(0).getfield(Jvm.CLOSURE, "id", Jvm.INT);
    code.tableswitch(1, functions.size() - 1, first, cases);
    code.labelBinding(first);
    emitDelegatingCall(code, functions.getFirst(), arguments);
    for (SwitchCase one : cases) {
      code.labelBinding(one.target());
      emitDelegatingCall(code, functions.get(one.caseValue()), arguments);
    }
  }

  private static void emitDelegatingCall(CodeBuilder code, FunctionBody function, int arguments) {
    code.aload(0);
    if (takesArray(function)) {
      if (arguments < 0) {
        code.aload(1);
      } else if (arguments == 0) {
        code.getstatic(Jvm.FUNCTION, "NOTHING", Jvm.OBJECTS);
      } else {
        code.loadConstant(arguments).anewarray(Jvm.OBJECT);
        for (int i = 0; i < arguments; i++) {
          code.dup().loadConstant(i).aload(i + 1).aastore();
        }
      }
    } else {
      for (int i = 0; i < function.parameters.size(); i++) {
        if (arguments < 0) {
          code.aload(1)
              .loadConstant(i)
              .invokestatic(Jvm.CALLS, "argument", Jvm.OBJECTS_INT_TO_OBJECT);
        } else if (i < arguments) {
          code.aload(i + 1);
        } else {
          code.aconst_null();
        }
      }
    }
    code.invokestatic(Jvm.CHUNK, method(function), type(function)).areturn();
  }

  private void initialize(CodeBuilder code) {
    code.invokestatic(Jvm.LOADING, "constants", Jvm.TO_OBJECTS).astore(0);
    List<Field> fields = constants.fields();
    for (int i = 0; i < fields.size(); i++) {
      Field field = fields.get(i);
      code.aload(0)
          .loadConstant(i)
          .aaload()
          .checkcast(field.type())
          .putstatic(Jvm.CHUNK, field.name(), field.type());
    }
    code.new_(Jvm.CHUNK)
        .dup()
        .iconst_0()
        .getstatic(Jvm.FUNCTION, "NOTHING", Jvm.OBJECTS)
        .invokespecial(Jvm.CHUNK, ConstantDescs.INIT_NAME, Jvm.NEW_CLOSURE)
        .invokestatic(Jvm.LOADING, "loaded", Jvm.LOADED)
        .return_();
  }
}
