package io.vedette.lua.compile;

import io.vedette.lua.syntax.Expression;
import io.vedette.lua.syntax.Expression.Constant;
import io.vedette.lua.syntax.Local;
import io.vedette.lua.syntax.NumericInference;
import io.vedette.lua.syntax.Statement;
import io.vedette.lua.syntax.Statement.GenericFor;
import io.vedette.lua.syntax.Statement.NumericFor;
import io.vedette.lua.syntax.Statement.Repeat;
import io.vedette.lua.syntax.Statement.While;
import java.lang.classfile.Label;
import java.util.List;

/**
 * Compiles loops. Each iteration decrements a local counter; when the counter runs out, the loop
 * calls the resource meter.
 */
final class Loops {
  private final Emitter out;
  private final Expressions expressions;
  private final Statements statements;
  private final int stepsSlot;

  /** The end of the innermost loop. */
  private Label end;

  Loops(Emitter out, Expressions expressions, Statements statements, int stepsSlot) {
    this.out = out;
    this.expressions = expressions;
    this.statements = statements;
    this.stepsSlot = stepsSlot;
  }

  /** Compiles a {@code break}. */
  void leave() {
    out.code.goto_(end);
  }

  void loop(Statement statement) {
    Label outerEnd = end;
    end = out.code.newLabel();
    int mark = out.slotMark();
    switch (statement) {
      case While loop -> {
        Label top = out.code.newBoundLabel();
        expressions.conditions().jump(loop.condition(), false, end);
        statements.block(loop.body());
        repeat(top, loop.line());
      }
      case Repeat loop -> {
        Label top = out.code.newBoundLabel();
        statements.open(loop.body());
        expressions.conditions().jump(loop.condition(), true, end);
        repeat(top, loop.line());
      }
      case NumericFor loop -> count(loop);
      case GenericFor loop -> iterate(loop);
      default -> throw new IllegalArgumentException("not a loop");
    }
    out.code.labelBinding(end);
    out.releaseSlots(mark);
    end = outerEnd;
  }

  private void repeat(Label top, int line) {
    // Two back edges let the JIT see a tight inner loop, with the meter call in an outer one.
    out.code.iinc(stepsSlot, -1).iload(stepsSlot).ifgt(top);
    out.meter();
    out.site(line);
    out.code.invokevirtual(Jvm.METER, "loop", Jvm.TO_INT).istore(stepsSlot).goto_(top);
  }

  /** Like C Lua, subtracts the step once and then adds it before each iteration. */
  private void count(NumericFor loop) {
    List<Expression> bounds =
        List.of(loop.first(), loop.limit(), loop.step() == null ? new Constant(1.0) : loop.step());
    int[] slots = new int[3];
    for (int i = 0; i < 3; i++) {
      slots[i] = out.newRealSlot();
      if (NumericInference.isNumber(bounds.get(i))) {
        expressions.number(bounds.get(i));
        out.code.dstore(slots[i]);
      } else {
        expressions.value(bounds.get(i));
        out.code.astore(slots[i]);
      }
    }
    for (int i = 0; i < 3; i++) {
      if (!NumericInference.isNumber(bounds.get(i))) {
        out.code.aload(slots[i]).loadConstant(i);
        out.site(loop.line());
        out.call(Jvm.ITERATION, "bound", Jvm.OBJECT_INT_TO_REAL);
        out.code.dstore(slots[i]);
      }
    }
    int index = slots[0];
    out.code.dload(index).dload(slots[2]).dsub().dstore(index);
    Label top = out.code.newBoundLabel();
    out.code.dload(index).dload(slots[2]).dadd().dstore(index);
    if (bounds.get(2) instanceof Constant(Double step)) {
      out.code.dload(index).dload(slots[1]);
      if (step > 0) {
        out.code.dcmpg().ifgt(end);
      } else {
        out.code.dcmpl().iflt(end);
      }
    } else {
      out.code.dload(index).dload(slots[1]).dload(slots[2]);
      out.call(Jvm.ITERATION, "goesOn", Jvm.GOES_ON);
      out.code.ifeq(end);
    }
    int mark = out.slotMark();
    Local local = loop.local();
    if (local.numeric && !local.reassigned) {
      local.slot = index;
    } else {
      out.code.dload(index);
      if (!local.numeric) {
        out.box();
      }
      out.declare(local);
    }
    statements.block(loop.body());
    out.releaseSlots(mark);
    repeat(top, loop.line());
  }

  private void iterate(GenericFor loop) {
    int state = out.newSlot();
    if (loop.iterator().size() == 1) {
      expressions.multiple(loop.iterator().getFirst());
    } else {
      expressions.calls().list(loop.iterator());
    }
    out.call(Jvm.ITERATION, "of", Jvm.NEW_ITERATION);
    out.code.astore(state);
    Label top = out.code.newBoundLabel();
    out.code.aload(state);
    out.site(loop.line());
    out.code.invokevirtual(Jvm.ITERATION, "advance", Jvm.TO_BOOL).ifeq(end);
    int mark = out.slotMark();
    for (int i = 0; i < loop.locals().size(); i++) {
      out.code.aload(state);
      if (i < 2) {
        out.code.getfield(Jvm.ITERATION, i == 0 ? "first" : "second", Jvm.OBJECT);
      } else {
        out.code.loadConstant(i).invokevirtual(Jvm.ITERATION, "other", Jvm.INT_TO_OBJECT);
      }
      out.declare(loop.locals().get(i));
    }
    statements.block(loop.body());
    out.releaseSlots(mark);
    repeat(top, loop.line());
  }
}
