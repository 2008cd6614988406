package io.vedette.lua.syntax;

import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.runtime.LuaString;
import java.util.ArrayList;
import java.util.List;

/** Tracks the enclosing functions and the visible local variables during parsing. */
final class Scopes {
  private static final int MAX_LOCALS = 200;
  private static final int MAX_CAPTURES = 60;

  private final Lexer lexer;
  private final List<FunctionBody> functions = new ArrayList<>();
  private final List<Local> visible = new ArrayList<>();
  private final List<Integer> functionStarts = new ArrayList<>();
  private int created;

  Scopes(Lexer lexer) {
    this.lexer = lexer;
  }

  FunctionBody function() {
    return functions.getLast();
  }

  FunctionBody enterFunction(int line) {
    FunctionBody outer = functions.isEmpty() ? null : function();
    FunctionBody body = new FunctionBody(outer, line, created++);
    functions.add(body);
    functionStarts.add(visible.size());
    return body;
  }

  void leaveFunction() {
    closeBlock(functionStarts.removeLast());
    functions.removeLast();
  }

  /** A mark for {@link #closeBlock}. */
  int openBlock() {
    return visible.size();
  }

  void closeBlock(int mark) {
    visible.subList(mark, visible.size()).clear();
  }

  /**
   * Creates a local variable that is not in scope yet. {@code others} is the number of further
   * variables that count toward the limit on locals.
   */
  Local create(LuaString name, int others) {
    if (visible.size() - functionStarts.getLast() + others + 1 > MAX_LOCALS) {
      throw tooMany(function(), MAX_LOCALS, "local variables");
    }
    return new Local(name, function());
  }

  void show(Local local) {
    visible.add(local);
    int count = visible.size() - functionStarts.getLast();
    function().maxLocals = Math.max(function().maxLocals, count);
  }

  /** The innermost local of this name, or null for a global variable. */
  Local find(LuaString name) {
    for (int i = visible.size() - 1; i >= 0; i--) {
      Local local = visible.get(i);
      if (local.name.same(name)) {
        if (local.owner != function()) {
          capture(local);
        }
        return local;
      }
    }
    return null;
  }

  private void capture(Local local) {
    local.captured = true;
    for (int i = functions.size() - 1; functions.get(i) != local.owner; i--) {
      FunctionBody body = functions.get(i);
      if (!body.captures.contains(local)) {
        if (body.captures.size() == MAX_CAPTURES) {
          throw tooMany(body, MAX_CAPTURES, "upvalues");
        }
        body.captures.add(local);
      }
    }
  }

  private LuaError tooMany(FunctionBody body, int limit, String what) {
    String function = body.line == 0 ? "main function" : "function at line " + body.line;
    return lexer.error(function + " has more than " + limit + " " + what);
  }
}
