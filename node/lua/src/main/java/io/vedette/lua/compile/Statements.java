package io.vedette.lua.compile;

import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.syntax.Expression;
import io.vedette.lua.syntax.Expression.Call;
import io.vedette.lua.syntax.Expression.Closure;
import io.vedette.lua.syntax.Expression.Constant;
import io.vedette.lua.syntax.Expression.Global;
import io.vedette.lua.syntax.Expression.Index;
import io.vedette.lua.syntax.Expression.MethodCall;
import io.vedette.lua.syntax.Expression.Variable;
import io.vedette.lua.syntax.FunctionBody;
import io.vedette.lua.syntax.Local;
import io.vedette.lua.syntax.NumericInference;
import io.vedette.lua.syntax.Statement;
import io.vedette.lua.syntax.Statement.Assignment;
import io.vedette.lua.syntax.Statement.Block;
import io.vedette.lua.syntax.Statement.Break;
import io.vedette.lua.syntax.Statement.CallStatement;
import io.vedette.lua.syntax.Statement.Declaration;
import io.vedette.lua.syntax.Statement.FunctionDeclaration;
import io.vedette.lua.syntax.Statement.If;
import io.vedette.lua.syntax.Statement.Return;
import java.lang.classfile.Label;
import java.util.List;

/** Compiles statements. Between two of them the operand stack is empty. */
final class Statements {
  private final Emitter out;
  private final Expressions expressions;
  private final Loops loops;

  /** The function's exit label, reached with the results on the stack. */
  private final Label exit;

  Statements(Emitter out, Expressions expressions, int stepsSlot, Label exit) {
    this.out = out;
    this.expressions = expressions;
    this.loops = new Loops(out, expressions, this, stepsSlot);
    this.exit = exit;
  }

  void block(Block block) {
    int mark = out.slotMark();
    open(block);
    out.releaseSlots(mark);
  }

  /** Compiles a block without closing its scope. */
  void open(Block block) {
    block.statements().forEach(this::statement);
  }

  private void statement(Statement statement) {
    switch (statement) {
      case Declaration declaration -> declare(declaration);
      case FunctionDeclaration(Local local, FunctionBody function) -> {
        local.slot = out.newSlot();
        if (local.isShared()) {
          // Declare the variable first, because the function may capture it.
          out.code.aconst_null();
          out.initialize(local);
          expressions.value(new Closure(function));
          out.store(local);
        } else {
          expressions.value(new Closure(function));
          out.code.astore(local.slot);
        }
      }
      case Assignment assignment -> assign(assignment);
      case CallStatement(Expression call) -> {
        expressions.discarded(call);
      }
      case Block block -> block(block);
      case If branches -> choose(branches);
      case Return(List<Expression> values) -> leave(values);
      case Break _ -> loops.leave();
      default -> loops.loop(statement);
    }
  }

  private void declare(Declaration declaration) {
    List<Local> locals = declaration.locals();
    List<Expression> values = declaration.values();
    boolean endsWithMany =
        !values.isEmpty() && values.size() < locals.size() && values.getLast().isMultiple();
    int single = endsWithMany ? values.size() - 1 : values.size();
    for (int i = 0; i < single; i++) {
      if (i < locals.size()) {
        expressions.operand(values.get(i), locals.get(i).numeric);
        out.declare(locals.get(i));
      } else {
        expressions.value(values.get(i));
        out.code.pop();
      }
    }
    if (single >= locals.size()) {
      return;
    }
    int results = -1;
    if (endsWithMany) {
      expressions.multiple(values.getLast());
      results = out.newSlot();
      out.code.astore(results);
    }
    for (int i = single; i < locals.size(); i++) {
      pushResult(results, i - single);
      out.declare(locals.get(i));
    }
  }

  private void pushResult(int results, int index) {
    if (results < 0) {
      out.code.aconst_null();
    } else {
      out.code.aload(results).loadConstant(index);
      out.call(Jvm.CALLS, "result", Jvm.OBJECT_INT_TO_OBJECT);
    }
  }

  private void assign(Assignment assignment) {
    List<Expression> targets = assignment.targets();
    List<Expression> values = assignment.values();
    if (targets.size() > 1 || values.size() > 1) {
      assignMany(assignment);
      return;
    }
    int line = assignment.line();
    switch (targets.getFirst()) {
      case Variable(Local local) -> {
        expressions.operand(values.getFirst(), local.numeric);
        out.store(local);
      }
      case Global(LuaString name, _) -> {
        out.globals();
        expressions.set(new Constant(name), values.getFirst(), line);
      }
      case Index(Expression object, Expression key, _) -> {
        expressions.value(object);
        expressions.set(key, values.getFirst(), line, ExpressionNames.of(object, out.body));
      }
      default -> throw new IllegalArgumentException("not a target");
    }
  }

  /** Evaluates all expressions first, then assigns from the last target to the first. */
  private void assignMany(Assignment assignment) {
    int mark = out.slotMark();
    List<Expression> targets = assignment.targets();
    List<Expression> values = assignment.values();
    int[] places = new int[targets.size()];
    for (int i = 0; i < places.length; i++) {
      if (targets.get(i) instanceof Index(Expression object, Expression key, _)) {
        places[i] = out.newSlot();
        expressions.value(object);
        out.code.astore(places[i]);
        expressions.value(key);
        out.code.astore(out.newSlot());
      }
    }
    int[] slots = new int[targets.size()];
    int results = -1;
    for (int i = 0; i < values.size(); i++) {
      Expression value = values.get(i);
      if (i == values.size() - 1 && i < targets.size() - 1 && value.isMultiple()) {
        results = out.newSlot();
        expressions.multiple(value);
        out.code.astore(results);
      } else if (i >= targets.size()) {
        expressions.value(value);
        out.code.pop();
      } else if (isNumeric(targets.get(i))) {
        slots[i] = out.newRealSlot();
        expressions.number(value);
        out.code.dstore(slots[i]);
      } else {
        slots[i] = out.newSlot();
        expressions.value(value);
        out.code.astore(slots[i]);
      }
    }
    int firstOfMany = results < 0 ? values.size() : values.size() - 1;
    for (int i = targets.size() - 1; i >= 0; i--) {
      Expression target = targets.get(i);
      if (target instanceof Index) {
        out.code.aload(places[i]).aload(places[i] + 1);
      } else if (target instanceof Global(LuaString name, _)) {
        out.globals();
        out.string(name);
      }
      if (i >= firstOfMany) {
        pushResult(results, i - firstOfMany);
      } else if (isNumeric(target)) {
        out.code.dload(slots[i]);
      } else {
        out.code.aload(slots[i]);
      }
      if (target instanceof Variable(Local local)) {
        out.store(local);
      } else {
        String name =
            target instanceof Index index ? ExpressionNames.of(index.object(), out.body) : null;
        out.site(assignment.line(), name);
        out.call(Jvm.ACCESS, "set", Jvm.SET);
      }
    }
    out.releaseSlots(mark);
  }

  private static boolean isNumeric(Expression target) {
    return target instanceof Variable && NumericInference.isNumber(target);
  }

  private void choose(If statement) {
    Label end = out.code.newLabel();
    int conditions = statement.conditions().size();
    int branches = statement.branches().size();
    for (int i = 0; i < branches; i++) {
      Label next = out.code.newLabel();
      if (i < conditions) {
        expressions.conditions().jump(statement.conditions().get(i), false, next);
      }
      block(statement.branches().get(i));
      if (i < branches - 1) {
        out.code.goto_(end);
      }
      out.code.labelBinding(next);
    }
    out.code.labelBinding(end);
  }

  private void leave(List<Expression> values) {
    if (values.size() != 1) {
      expressions.calls().list(values);
    } else if (values.getFirst() instanceof Call call) {
      expressions.calls().call(call, true);
    } else if (values.getFirst() instanceof MethodCall call) {
      expressions.calls().call(call, true);
    } else {
      expressions.multiple(values.getFirst());
    }
    out.code.goto_(exit);
  }
}
