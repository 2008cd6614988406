package io.vedette.lua.compile;

import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.syntax.Expression;
import io.vedette.lua.syntax.Expression.Arithmetic;
import io.vedette.lua.syntax.Expression.Call;
import io.vedette.lua.syntax.Expression.Choice;
import io.vedette.lua.syntax.Expression.Closure;
import io.vedette.lua.syntax.Expression.Comparison;
import io.vedette.lua.syntax.Expression.Concatenation;
import io.vedette.lua.syntax.Expression.Constant;
import io.vedette.lua.syntax.Expression.Constructor;
import io.vedette.lua.syntax.Expression.Global;
import io.vedette.lua.syntax.Expression.Index;
import io.vedette.lua.syntax.Expression.Length;
import io.vedette.lua.syntax.Expression.MethodCall;
import io.vedette.lua.syntax.Expression.Negation;
import io.vedette.lua.syntax.Expression.Not;
import io.vedette.lua.syntax.Expression.Operator;
import io.vedette.lua.syntax.Expression.Single;
import io.vedette.lua.syntax.Expression.Varargs;
import io.vedette.lua.syntax.Expression.Variable;
import io.vedette.lua.syntax.FunctionBody;
import io.vedette.lua.syntax.Local;
import io.vedette.lua.syntax.NumericInference;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.util.List;

/** Compiles expressions: each leaves its value on the stack, as an object or as a double. */
final class Expressions {
  private final Emitter out;
  private final FunctionBody body;
  private final int varargsSlot;
  private final Conditions conditions;
  private final CallExpressions calls;

  Expressions(Emitter out, int varargsSlot) {
    this.out = out;
    this.body = out.body;
    this.varargsSlot = varargsSlot;
    this.conditions = new Conditions(out, this);
    this.calls = new CallExpressions(out, this);
  }

  Conditions conditions() {
    return conditions;
  }

  CallExpressions calls() {
    return calls;
  }

  void operand(Expression expression, boolean asReal) {
    if (asReal) {
      number(expression);
    } else {
      value(expression);
    }
  }

  /** Pushes one value. */
  void value(Expression expression) {
    switch (expression) {
      case Constant(Object constant) -> constant(constant);
      case Variable(Local local) -> out.load(local);
      case Global(LuaString name, int line) -> {
        out.globals();
        out.string(name);
        out.site(line);
        out.call(Jvm.ACCESS, "get", Jvm.GET_BY_NAME);
      }
      case Index index -> index(index);
      case Call _, MethodCall _ -> {
        multiple(expression);
        out.call(Jvm.FUNCTION, "first", Jvm.OBJECT_TO_OBJECT);
      }
      case Varargs _ -> {
        out.code.aload(varargsSlot).iconst_0();
        out.call(Jvm.CALLS, "argument", Jvm.OBJECTS_INT_TO_OBJECT);
      }
      case Single(Expression inner) -> value(inner);
      case Closure(FunctionBody function) -> closure(function);
      case Concatenation concatenation -> concatenate(concatenation);
      case Choice choice -> choose(choice);
      case Comparison _, Not _ -> emitBoolean(expression);
      case Constructor constructor -> construct(constructor);
      case Length _ -> {
        number(expression);
        out.box();
      }
      case Negation(Expression operand, int line) -> {
        if (boxed(expression)) {
          return;
        }
        value(operand);
        out.site(line, ExpressionNames.of(operand, body));
        out.call(Jvm.ARITHMETIC, "negate", Jvm.OBJECT_TO_OBJECT);
      }
      case Arithmetic arithmetic -> {
        if (!boxed(expression)) {
          compute(arithmetic);
        }
      }
    }
  }

  private boolean boxed(Expression expression) {
    if (!NumericInference.isNumber(expression)) {
      return false;
    }
    number(expression);
    out.box();
    return true;
  }

  /** Pushes an expression that is known to be numeric, as a double. */
  void number(Expression expression) {
    switch (expression) {
      case Constant(Double number) -> out.code.loadConstant(number.doubleValue());
      case Variable(Local local) -> out.loadReal(local);
      case Single(Expression inner) -> number(inner);
      case Negation(Expression operand, _) -> {
        number(operand);
        out.code.dneg();
      }
      case Length(Expression operand, int line) -> {
        value(operand);
        out.site(line, ExpressionNames.of(operand, body));
        out.call(Jvm.ARITHMETIC, "length", Jvm.OBJECT_TO_REAL);
      }
      case Arithmetic(Operator operator, Expression left, Expression right, _) -> {
        number(left);
        number(right);
        switch (operator) {
          case ADD -> out.code.dadd();
          case SUBTRACT -> out.code.dsub();
          case MULTIPLY -> out.code.dmul();
          case DIVIDE -> out.code.ddiv();
          case MODULO -> out.call(Jvm.ARITHMETIC, "modulo", Jvm.TWO_REALS);
          default -> out.call(Jvm.ARITHMETIC, "power", Jvm.TWO_REALS);
        }
      }
      default -> throw new IllegalArgumentException("not a number");
    }
  }

  private void constant(Object constant) {
    switch (constant) {
      case null -> out.code.aconst_null();
      case Boolean bool -> out.code.getstatic(Jvm.BOOLEAN, bool ? "TRUE" : "FALSE", Jvm.BOOLEAN);
      case Double number -> out.boxedNumber(number);
      default -> out.string((LuaString) constant);
    }
  }

  private void index(Index index) {
    value(index.object());
    if (index.key() instanceof Constant(LuaString name)) {
      out.string(name);
      out.site(index.line(), ExpressionNames.of(index.object(), body));
      out.call(Jvm.ACCESS, "get", Jvm.GET_BY_NAME);
      return;
    }
    boolean isReal = NumericInference.isNumber(index.key());
    operand(index.key(), isReal);
    out.site(index.line(), ExpressionNames.of(index.object(), body));
    out.call(Jvm.ACCESS, "get", isReal ? Jvm.GET_BY_NUMBER : Jvm.TWO_OBJECTS);
  }

  private void compute(Arithmetic arithmetic) {
    boolean leftIsReal = NumericInference.isNumber(arithmetic.left());
    boolean rightIsReal = NumericInference.isNumber(arithmetic.right());
    operand(arithmetic.left(), leftIsReal);
    operand(arithmetic.right(), rightIsReal);
    out.site(
        arithmetic.line(),
        ExpressionNames.of(arithmetic.left(), body),
        ExpressionNames.of(arithmetic.right(), body));
    String name =
        switch (arithmetic.operator()) {
          case ADD -> "add";
          case SUBTRACT -> "subtract";
          case MULTIPLY -> "multiply";
          case DIVIDE -> "divide";
          case MODULO -> "modulo";
          default -> "power";
        };
    out.call(Jvm.ARITHMETIC, name, Jvm.operands(Jvm.OBJECT, leftIsReal, rightIsReal));
  }

  private void concatenate(Concatenation concatenation) {
    List<Expression> operands = concatenation.operands();
    if (operands.size() == 2) {
      value(operands.get(0));
      value(operands.get(1));
    } else {
      calls.array(operands, operands.size());
    }
    out.site(
        concatenation.line(),
        operands.stream().map(operand -> ExpressionNames.of(operand, body)).toArray(String[]::new));
    out.call(
        Jvm.CONCATENATION,
        "concat",
        operands.size() == 2 ? Jvm.TWO_OBJECTS : Jvm.OBJECTS_TO_OBJECT);
  }

  private void choose(Choice choice) {
    Label end = out.code.newLabel();
    value(choice.left());
    out.code.dup();
    out.call(Jvm.COMPARISONS, "isTrue", Jvm.OBJECT_TO_BOOL);
    out.code.branch(choice.isAnd() ? Opcode.IFEQ : Opcode.IFNE, end);
    out.code.pop();
    value(choice.right());
    out.code.labelBinding(end);
  }

  private void emitBoolean(Expression condition) {
    Label isFalse = out.code.newLabel();
    Label end = out.code.newLabel();
    conditions.jump(condition, false, isFalse);
    out.code.getstatic(Jvm.BOOLEAN, "TRUE", Jvm.BOOLEAN).goto_(end);
    out.code.labelBinding(isFalse).getstatic(Jvm.BOOLEAN, "FALSE", Jvm.BOOLEAN);
    out.code.labelBinding(end);
  }

  private void closure(FunctionBody function) {
    out.code.new_(Jvm.CHUNK).dup().loadConstant(function.number);
    List<Local> captures = function.captures;
    if (captures.isEmpty()) {
      out.code.getstatic(Jvm.FUNCTION, "NOTHING", Jvm.OBJECTS);
    } else {
      out.code.loadConstant(captures.size()).anewarray(Jvm.OBJECT);
      for (int i = 0; i < captures.size(); i++) {
        Local local = captures.get(i);
        // A function need not capture itself unless its variable is reassigned.
        if (local.function != function || local.reassigned) {
          out.code.dup().loadConstant(i);
          out.capture(local);
          out.code.aastore();
        }
      }
    }
    out.code.invokespecial(Jvm.CHUNK, "<init>", Jvm.NEW_CLOSURE);
  }

  private void construct(Constructor constructor) {
    List<Expression.Item> items = constructor.items();
    boolean endsWithMany =
        !items.isEmpty() && items.getLast().key() == null && items.getLast().value().isMultiple();
    int positional = constructor.positional() - (endsWithMany ? 1 : 0);
    out.code
        .new_(Jvm.TABLE)
        .dup()
        .loadConstant(roundSize(positional))
        .loadConstant(roundSize(items.size() - constructor.positional()))
        .invokespecial(Jvm.TABLE, "<init>", Jvm.NEW_TABLE);
    int index = 0;
    for (Expression.Item item : items) {
      out.code.dup();
      if (item.key() != null) {
        set(item.key(), item.value(), constructor.line());
      } else if (++index > positional) {
        out.code.loadConstant(index);
        multiple(item.value());
        out.call(Jvm.CONSTRUCTORS, "append", Jvm.TABLE_APPEND);
      } else {
        out.code.loadConstant(index);
        value(item.value());
        out.code.invokevirtual(Jvm.TABLE, "set", Jvm.TABLE_SET);
      }
    }
  }

  /** Rounds to four significant bits like C Lua, so that new tables get the same size. */
  static int roundSize(int size) {
    int rounded = size;
    int shift = 0;
    while (rounded >= 16) {
      rounded = (rounded + 1) >> 1;
      shift++;
    }
    return rounded << shift;
  }

  /** Pops an object from the stack and sets one of its fields. */
  void set(Expression key, Expression value, int line, String... names) {
    boolean isName = key instanceof Constant(LuaString _);
    boolean isReal = NumericInference.isNumber(key);
    operand(key, isReal);
    value(value);
    out.site(line, names);
    out.call(Jvm.ACCESS, "set", isName ? Jvm.SET_BY_NAME : isReal ? Jvm.SET_BY_NUMBER : Jvm.SET);
  }

  /** Pushes all values of an expression: one value as is, or any other number as an array. */
  void multiple(Expression expression) {
    switch (expression) {
      case Call call -> calls.call(call, false);
      case MethodCall call -> calls.call(call, false);
      case Varargs _ -> out.code.aload(varargsSlot);
      default -> value(expression);
    }
  }

  /** Evaluates a call that is a statement, and pushes nothing. */
  void discarded(Expression expression) {
    if (expression instanceof Call call) {
      calls.statement(call);
    } else {
      multiple(expression);
    }
    out.code.pop();
  }
}
