package io.vedette.lua.syntax;

import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaString;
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
import io.vedette.lua.syntax.Expression.Single;
import io.vedette.lua.syntax.Expression.Varargs;
import io.vedette.lua.syntax.Expression.Variable;
import io.vedette.lua.syntax.Statement.Assignment;
import io.vedette.lua.syntax.Statement.Block;
import io.vedette.lua.syntax.Statement.Break;
import io.vedette.lua.syntax.Statement.CallStatement;
import io.vedette.lua.syntax.Statement.Declaration;
import io.vedette.lua.syntax.Statement.FunctionDeclaration;
import io.vedette.lua.syntax.Statement.GenericFor;
import io.vedette.lua.syntax.Statement.If;
import io.vedette.lua.syntax.Statement.NumericFor;
import io.vedette.lua.syntax.Statement.Repeat;
import io.vedette.lua.syntax.Statement.Return;
import io.vedette.lua.syntax.Statement.While;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Proves from its syntax tree that a script passes only elements of {@code KEYS} as keys.
 *
 * <p>The first pass checks that neither {@code KEYS} nor {@code redis.call} escapes as a value, so
 * that the table cannot change and every command is visible. It collects the key arguments. The
 * second pass traces them through all assignments, regardless of the control flow. The proof relies
 * on read-only globals.
 */
public final class DeclaredKeysProof {
  /** The indexes of a command's key arguments; the name has index 0. */
  public record KeyArguments(int first, int last, int step) {
    public static final KeyArguments NONE = new KeyArguments(1, 0, 1);

    boolean contains(int index) {
      return index >= first && index <= last && (index - first) % step == 0;
    }
  }

  /** The globals through which a script can reach neither {@code KEYS} nor a command. */
  private static final Set<String> HARMLESS_GLOBALS =
      Set.of(
          "ARGV",
          "assert",
          "bit",
          "cjson",
          "cmsgpack",
          "error",
          "ipairs",
          "math",
          "next",
          "pairs",
          "pcall",
          "select",
          "string",
          "struct",
          "table",
          "tonumber",
          "tostring",
          "type",
          "unpack");

  private final Function<String, Optional<KeyArguments>> commands;

  /** The variables that are declared as in {@code local call = redis.call}. */
  private final Set<Local> commandFunctions = new HashSet<>();

  /** The variables that hold keys, provided that all of {@link #untraced} do. */
  private final Set<Local> keyVariables = new HashSet<>();

  private final ArrayDeque<Expression> untraced = new ArrayDeque<>();

  private DeclaredKeysProof(Function<String, Optional<KeyArguments>> commands) {
    this.commands = commands;
  }

  /**
   * Returns whether the proof succeeds. It fails for invalid code.
   *
   * @param commands gives the keys of a command by its name; empty if it may access anything else
   */
  public static boolean holds(byte[] code, Function<String, Optional<KeyArguments>> commands) {
    DeclaredKeysProof proof = new DeclaredKeysProof(commands);
    try {
      FunctionBody chunk =
          Parser.parse(code, "script").stream()
              .filter(body -> body.outer == null)
              .findAny()
              .orElseThrow();
      return proof.check(chunk.block) && proof.traceKeys();
    } catch (LuaError | StackOverflowError _) {
      return false;
    }
  }

  private boolean check(Statement statement) {
    return switch (statement) {
      case Declaration declaration -> checkDeclaration(declaration);
      case FunctionDeclaration(_, FunctionBody body) -> check(body.block);
      case Assignment assignment ->
          assignment.targets().stream().allMatch(this::checkTarget)
              && checkAll(assignment.values());
      case CallStatement(Expression call) -> check(call);
      case Block(List<Statement> statements) -> statements.stream().allMatch(this::check);
      case While(Expression condition, Block body, _) -> check(condition) && check(body);
      case Repeat(Block body, Expression condition, _) -> check(body) && check(condition);
      case If(List<Expression> conditions, List<Block> branches) ->
          checkAll(conditions) && branches.stream().allMatch(this::check);
      case NumericFor loop ->
          check(loop.first()) && check(loop.limit()) && check(loop.step()) && check(loop.body());
      case GenericFor loop -> checkIterator(loop) && check(loop.body());
      case Return(List<Expression> values) -> checkAll(values);
      case Break _ -> true;
    };
  }

  private boolean checkDeclaration(Declaration declaration) {
    for (int i = 0; i < declaration.values().size(); i++) {
      Expression value = declaration.values().get(i);
      if (i < declaration.locals().size() && isCommandFunction(value)) {
        commandFunctions.add(declaration.locals().get(i));
      } else if (!check(value)) {
        return false;
      }
    }
    return true;
  }

  private boolean checkTarget(Expression target) {
    return target instanceof Index(Expression table, Expression key, _)
        ? check(table) && check(key)
        : target instanceof Variable && check(target);
  }

  private boolean checkIterator(GenericFor loop) {
    if (loop.iterator().size() == 1
        && loop.iterator().getFirst() instanceof Call call
        && (isCallOnKeys(call, "ipairs") || isCallOnKeys(call, "pairs"))) {
      if (loop.locals().size() > 1 && !loop.locals().get(1).reassigned) {
        keyVariables.add(loop.locals().get(1));
      }
      return call.arguments().size() == 1;
    }
    return checkAll(loop.iterator());
  }

  private boolean checkAll(List<Expression> expressions) {
    return expressions.stream().allMatch(this::check);
  }

  private boolean check(Expression expression) {
    return switch (expression) {
      case null -> true;
      case Constant _, Varargs _ -> true;
      case Variable _ -> !isCommandFunction(expression);
      case Global(LuaString name, _) -> HARMLESS_GLOBALS.contains(name.toString());
      case Index(Expression table, Constant _, _) when isApi(table) ->
          !isCommandFunction(expression);
      case Index(Expression table, Expression key, _) ->
          (isKeys(table) || check(table)) && check(key);
      case Call call when isCommandFunction(call.function()) -> checkCommand(call.arguments());
      case Call call when isCallOnKeys(call, "unpack") ->
          checkAll(call.arguments().subList(1, call.arguments().size()));
      case Call call -> check(call.function()) && checkAll(call.arguments());
      case MethodCall call -> check(call.object()) && checkAll(call.arguments());
      case Closure(FunctionBody body) -> check(body.block);
      case Single(Expression inner) -> check(inner);
      case Arithmetic(_, Expression left, Expression right, _) -> check(left) && check(right);
      case Comparison(_, Expression left, Expression right, _) -> check(left) && check(right);
      case Choice(_, Expression left, Expression right) -> check(left) && check(right);
      case Concatenation(List<Expression> operands, _) -> checkAll(operands);
      case Not(Expression operand) -> check(operand);
      case Negation(Expression operand, _) -> check(operand);
      case Length(Expression operand, _) -> isKeys(operand) || check(operand);
      case Constructor table ->
          table.items().stream().allMatch(item -> check(item.key()) && check(item.value()));
    };
  }

  private boolean checkCommand(List<Expression> arguments) {
    if (arguments.isEmpty()
        || !(arguments.getFirst() instanceof Constant(LuaString name))
        || !(commands.apply(name.toString()).orElse(null) instanceof KeyArguments keys)) {
      return false;
    }
    for (int i = 1; i < arguments.size(); i++) {
      boolean expands = i == arguments.size() - 1 && arguments.get(i).isMultiple();
      if (keys.contains(i) || expands && i <= keys.last) {
        untraced.add(arguments.get(i));
      }
    }
    return checkAll(arguments);
  }

  private boolean traceKeys() {
    while (!untraced.isEmpty()) {
      if (!trace(untraced.remove())) {
        return false;
      }
    }
    return true;
  }

  /** Accepts nil and false as well as keys, because a command refuses them as arguments. */
  private boolean trace(Expression key) {
    return switch (key) {
      case Index(Expression table, _, _) -> isKeys(table);
      case Call call -> isCallOnKeys(call, "unpack");
      case Single(Expression inner) -> trace(inner);
      case Choice(boolean isAnd, Expression left, Expression right) ->
          (isAnd || trace(left)) && trace(right);
      case Variable(Local local) ->
          !keyVariables.add(local) || !local.values.contains(null) && untraced.addAll(local.values);
      default -> false;
    };
  }

  private boolean isCommandFunction(Expression expression) {
    return switch (expression) {
      case Variable(Local local) -> commandFunctions.contains(local);
      case Index(Expression table, Constant(LuaString name), _) ->
          isApi(table) && (name.toString().equals("call") || name.toString().equals("pcall"));
      default -> false;
    };
  }

  private static boolean isCallOnKeys(Call call, String function) {
    return isGlobal(call.function(), function)
        && !call.arguments().isEmpty()
        && isKeys(call.arguments().getFirst());
  }

  private static boolean isApi(Expression expression) {
    return isGlobal(expression, "redis") || isGlobal(expression, "server");
  }

  private static boolean isKeys(Expression expression) {
    return isGlobal(expression, "KEYS");
  }

  private static boolean isGlobal(Expression expression, String name) {
    return expression instanceof Global global && global.name().toString().equals(name);
  }
}
