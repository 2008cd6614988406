package io.vedette.lua.compile;

import io.vedette.lua.runtime.Access;
import io.vedette.lua.runtime.Arithmetic;
import io.vedette.lua.runtime.Calls;
import io.vedette.lua.runtime.Cell;
import io.vedette.lua.runtime.ChunkDebugInfo;
import io.vedette.lua.runtime.Closure;
import io.vedette.lua.runtime.Comparisons;
import io.vedette.lua.runtime.Concatenation;
import io.vedette.lua.runtime.Constructors;
import io.vedette.lua.runtime.Iteration;
import io.vedette.lua.runtime.LuaFunction;
import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.runtime.LuaTable;
import io.vedette.lua.runtime.ResourceMeter;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;

/** Descriptors of the classes and methods that generated code refers to. */
final class Jvm {
  static final ClassDesc OBJECT = ConstantDescs.CD_Object;
  static final ClassDesc OBJECTS = OBJECT.arrayType();
  static final ClassDesc BOOLEAN = ConstantDescs.CD_Boolean;
  static final ClassDesc DOUBLE = ConstantDescs.CD_Double;
  static final ClassDesc REAL = ConstantDescs.CD_double;
  static final ClassDesc INT = ConstantDescs.CD_int;
  static final ClassDesc BOOL = ConstantDescs.CD_boolean;
  static final ClassDesc VOID = ConstantDescs.CD_void;
  static final ClassDesc STRING = of(LuaString.class);
  static final ClassDesc TABLE = of(LuaTable.class);
  static final ClassDesc FUNCTION = of(LuaFunction.class);
  static final ClassDesc CLOSURE = of(Closure.class);
  static final ClassDesc CELL = of(Cell.class);
  static final ClassDesc METER = of(ResourceMeter.class);
  static final ClassDesc NOTES = of(ChunkDebugInfo.class);
  static final ClassDesc ITERATION = of(Iteration.class);
  static final ClassDesc LOADING = of(ChunkLoading.class);
  static final ClassDesc ACCESS = of(Access.class);
  static final ClassDesc ARITHMETIC = of(Arithmetic.class);
  static final ClassDesc CALLS = of(Calls.class);
  static final ClassDesc COMPARISONS = of(Comparisons.class);
  static final ClassDesc CONCATENATION = of(Concatenation.class);
  static final ClassDesc CONSTRUCTORS = of(Constructors.class);

  /** The class being compiled. It is hidden, so its name need not be unique. */
  static final ClassDesc CHUNK = ClassDesc.of(Jvm.class.getPackageName() + ".Chunk");

  static final MethodTypeDesc OBJECT_TO_OBJECT = type(OBJECT, OBJECT);
  static final MethodTypeDesc OBJECT_TO_BOOL = type(BOOL, OBJECT);
  static final MethodTypeDesc OBJECT_TO_REAL = type(REAL, OBJECT);
  static final MethodTypeDesc OBJECT_TO_OBJECTS = type(OBJECTS, OBJECT);
  static final MethodTypeDesc OBJECT_TO_FUNCTION = type(FUNCTION, OBJECT);
  static final MethodTypeDesc OBJECTS_TO_OBJECT = type(OBJECT, OBJECTS);
  static final MethodTypeDesc TWO_OBJECTS = type(OBJECT, OBJECT, OBJECT);
  static final MethodTypeDesc TWO_REALS = type(REAL, REAL, REAL);
  static final MethodTypeDesc OBJECT_INT_TO_OBJECT = type(OBJECT, OBJECT, INT);
  static final MethodTypeDesc OBJECT_INT_TO_REAL = type(REAL, OBJECT, INT);
  static final MethodTypeDesc OBJECTS_INT_TO_OBJECT = type(OBJECT, OBJECTS, INT);
  static final MethodTypeDesc OBJECTS_INT_TO_OBJECTS = type(OBJECTS, OBJECTS, INT);
  static final MethodTypeDesc GET_BY_NAME = type(OBJECT, OBJECT, STRING);
  static final MethodTypeDesc GET_BY_NUMBER = type(OBJECT, OBJECT, REAL);
  static final MethodTypeDesc SET = type(VOID, OBJECT, OBJECT, OBJECT);
  static final MethodTypeDesc SET_BY_NAME = type(VOID, OBJECT, STRING, OBJECT);
  static final MethodTypeDesc SET_BY_NUMBER = type(VOID, OBJECT, REAL, OBJECT);
  static final MethodTypeDesc METHOD = type(FUNCTION, OBJECT, STRING);
  static final MethodTypeDesc APPEND = type(OBJECTS, OBJECTS, OBJECT);
  static final MethodTypeDesc TABLE_APPEND = type(VOID, TABLE, INT, OBJECT);
  static final MethodTypeDesc TABLE_SET = type(VOID, INT, OBJECT);
  static final MethodTypeDesc ARGUMENT_TABLE = type(TABLE, OBJECTS);
  static final MethodTypeDesc NEW_TABLE = type(VOID, INT, INT);
  static final MethodTypeDesc NEW_CELL = type(CELL, OBJECT);
  static final MethodTypeDesc NEW_CLOSURE = type(VOID, INT, OBJECTS);
  static final MethodTypeDesc NEW_ITERATION = type(ITERATION, OBJECT);
  static final MethodTypeDesc GOES_ON = type(BOOL, REAL, REAL, REAL);
  static final MethodTypeDesc INT_TO_OBJECT = type(OBJECT, INT);
  static final MethodTypeDesc FRAME = type(VOID, INT);
  static final MethodTypeDesc TO_INT = type(INT);
  static final MethodTypeDesc TO_BOOL = type(BOOL);
  static final MethodTypeDesc TO_REAL = type(REAL);
  static final MethodTypeDesc TO_OBJECTS = type(OBJECTS);
  static final MethodTypeDesc NOTHING = type(VOID);
  static final MethodTypeDesc BOX_REAL = type(DOUBLE, REAL);
  static final MethodTypeDesc LOADED = type(VOID, FUNCTION);

  /** The signatures of {@link LuaFunction}'s call methods with 0 to 3 arguments. */
  static final MethodTypeDesc[] CALL = {
    type(OBJECT), type(OBJECT, OBJECT), TWO_OBJECTS, type(OBJECT, OBJECT, OBJECT, OBJECT)
  };

  /** The signatures of function bodies: the closure, then 0 to 3 arguments. */
  static final MethodTypeDesc[] BODY = {
    type(OBJECT, CLOSURE),
    type(OBJECT, CLOSURE, OBJECT),
    type(OBJECT, CLOSURE, OBJECT, OBJECT),
    type(OBJECT, CLOSURE, OBJECT, OBJECT, OBJECT)
  };

  /** The signature of a function body that takes its arguments as an array. */
  static final MethodTypeDesc ARRAY_BODY = type(OBJECT, CLOSURE, OBJECTS);

  private Jvm() {}

  /** Returns an operator's signature, with a double for each numeric operand. */
  static MethodTypeDesc operands(ClassDesc result, boolean leftIsReal, boolean rightIsReal) {
    return type(result, leftIsReal ? REAL : OBJECT, rightIsReal ? REAL : OBJECT);
  }

  private static MethodTypeDesc type(ClassDesc result, ClassDesc... parameters) {
    return MethodTypeDesc.of(result, parameters);
  }

  private static ClassDesc of(Class<?> type) {
    return ClassDesc.of(type.getName());
  }
}
