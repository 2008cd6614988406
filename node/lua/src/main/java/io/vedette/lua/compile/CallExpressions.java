package io.vedette.lua.compile;

import io.vedette.lua.runtime.Site;
import io.vedette.lua.syntax.Expression;
import io.vedette.lua.syntax.Expression.Call;
import io.vedette.lua.syntax.Expression.MethodCall;
import io.vedette.lua.syntax.Expression.Variable;
import io.vedette.lua.syntax.FunctionBody;
import io.vedette.lua.syntax.Local;
import java.util.List;

/** Compiles calls and their arguments. */
final class CallExpressions {
  /** The most arguments that {@link io.vedette.lua.runtime.LuaFunction} takes without an array. */
  static final int MAX_PLAIN = 3;

  private final Emitter out;
  private final Expressions expressions;

  CallExpressions(Emitter out, Expressions expressions) {
    this.out = out;
    this.expressions = expressions;
  }

  /** Pushes all results of a call. */
  void call(Call call, boolean isTail) {
    call(call, isTail, "function");
  }

  /** Like {@link #call(Call, boolean)}, for results that the caller discards. */
  void statement(Call call) {
    call(call, false, "statementFunction");
  }

  /**
   * @param lookup the method of {@link io.vedette.lua.runtime.Calls} that returns the function
   */
  private void call(Call call, boolean isTail, String lookup) {
    String name = ExpressionNames.of(call.function(), out.body);
    if (call.function() instanceof Variable(Local local)
        && local.function != null
        && !local.reassigned) {
      callKnown(local, call.arguments());
      out.site(new Site(call.line(), new String[] {name}, isTail));
      out.code.invokestatic(
          Jvm.CHUNK, ChunkWriter.method(local.function), ChunkWriter.type(local.function));
      return;
    }
    expressions.value(call.function());
    out.call(Jvm.CALLS, lookup, Jvm.OBJECT_TO_FUNCTION);
    finish(call.arguments(), 0, new Site(call.line(), new String[] {name}, isTail));
  }

  void call(MethodCall call, boolean isTail) {
    String object = ExpressionNames.of(call.object(), out.body);
    expressions.value(call.object());
    out.code.dup();
    out.string(call.name());
    out.site(call.line(), object);
    out.call(Jvm.ACCESS, "method", Jvm.METHOD);
    out.code.swap();
    String name = "method '" + call.name() + "'";
    finish(call.arguments(), 1, new Site(call.line(), new String[] {name}, isTail));
  }

  /** Pushes the remaining arguments and calls the function. */
  private void finish(List<Expression> arguments, int pushed, Site site) {
    int count = arguments.size() + pushed;
    if (count <= MAX_PLAIN && !endsWithMany(arguments)) {
      arguments.forEach(expressions::value);
      out.site(site);
      out.code.invokevirtual(Jvm.FUNCTION, "call", Jvm.CALL[count]);
      return;
    }
    if (pushed == 1) {
      // Wrap the receiver in an array before evaluating the other arguments.
      out.code.iconst_1().anewarray(Jvm.OBJECT).dup_x1().swap().iconst_0().swap().aastore();
      list(arguments);
      out.call(Jvm.CALLS, "append", Jvm.APPEND);
    } else {
      list(arguments);
    }
    out.site(site);
    out.code.invokevirtual(Jvm.FUNCTION, "call", Jvm.OBJECTS_TO_OBJECT);
  }

  private static boolean endsWithMany(List<Expression> list) {
    return !list.isEmpty() && list.getLast().isMultiple();
  }

  /** Emits a direct call to a local function that is never reassigned. */
  private void callKnown(Local local, List<Expression> arguments) {
    FunctionBody function = local.function;
    out.load(local);
    if (!out.isSelf(local)) {
      out.code.checkcast(Jvm.CLOSURE);
    }
    if (ChunkWriter.takesArray(function)) {
      list(arguments);
      return;
    }
    int parameters = function.parameters.size();
    boolean endsWithMany = endsWithMany(arguments) && arguments.size() <= parameters;
    int single = endsWithMany ? arguments.size() - 1 : arguments.size();
    for (int i = 0; i < single; i++) {
      expressions.value(arguments.get(i));
      if (i >= parameters) {
        out.code.pop();
      }
    }
    if (endsWithMany) {
      int mark = out.slotMark();
      int results = out.newSlot();
      expressions.multiple(arguments.getLast());
      out.code.astore(results);
      for (int i = single; i < parameters; i++) {
        out.code.aload(results).loadConstant(i - single);
        out.call(Jvm.CALLS, "result", Jvm.OBJECT_INT_TO_OBJECT);
      }
      out.releaseSlots(mark);
    } else {
      for (int i = single; i < parameters; i++) {
        out.code.aconst_null();
      }
    }
  }

  /** Pushes an array of all values of a list. */
  void list(List<Expression> list) {
    if (!endsWithMany(list)) {
      array(list, list.size());
      return;
    }
    if (list.size() == 1) {
      expressions.multiple(list.getLast());
      out.call(Jvm.FUNCTION, "all", Jvm.OBJECT_TO_OBJECTS);
      return;
    }
    array(list, list.size() - 1);
    expressions.multiple(list.getLast());
    out.call(Jvm.CALLS, "append", Jvm.APPEND);
  }

  /** Pushes an array of the first values of a list. */
  void array(List<Expression> list, int count) {
    if (count == 0) {
      out.code.getstatic(Jvm.FUNCTION, "NOTHING", Jvm.OBJECTS);
      return;
    }
    out.code.loadConstant(count).anewarray(Jvm.OBJECT);
    for (int i = 0; i < count; i++) {
      out.code.dup().loadConstant(i);
      expressions.value(list.get(i));
      out.code.aastore();
    }
  }
}
