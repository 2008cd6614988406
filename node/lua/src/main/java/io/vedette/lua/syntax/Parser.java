package io.vedette.lua.syntax;

import io.vedette.lua.runtime.LuaString;
import io.vedette.lua.syntax.Expression.Call;
import io.vedette.lua.syntax.Expression.Closure;
import io.vedette.lua.syntax.Expression.Constant;
import io.vedette.lua.syntax.Expression.Global;
import io.vedette.lua.syntax.Expression.Index;
import io.vedette.lua.syntax.Expression.MethodCall;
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
import java.util.ArrayList;
import java.util.List;

/** Parses a Lua chunk into its syntax tree. */
public final class Parser extends ExpressionParser {
  private static final LuaString SELF = LuaString.of("self");
  private static final LuaString ARG = LuaString.of("arg");

  private final List<FunctionBody> functions = new ArrayList<>();
  private final List<Local> locals = new ArrayList<>();

  /** Loops around the current statement, in the current function. */
  private int loops;

  private Parser(Lexer lexer) {
    super(lexer);
  }

  /**
   * Returns all functions of a chunk, indexed by number, starting with the chunk itself.
   *
   * @throws io.vedette.lua.runtime.LuaError for a syntax error
   */
  public static List<FunctionBody> parse(byte[] source, String chunkName) {
    Parser parser = new Parser(new Lexer(source, chunkName));
    FunctionBody chunk = parser.begin(0);
    chunk.isVararg = true;
    parser.lexer.advance();
    chunk.block = parser.parseBlock();
    if (parser.lexer.token != Token.END_OF_CHUNK) {
      throw parser.expected(Token.END_OF_CHUNK);
    }
    NumericInference.infer(parser.locals);
    return parser.functions;
  }

  private FunctionBody begin(int line) {
    FunctionBody body = scopes.enterFunction(line);
    functions.add(body);
    return body;
  }

  @Override
  FunctionBody parseFunction(boolean isMethod, int line) {
    return parseFunction(isMethod, line, null);
  }

  private FunctionBody parseFunction(boolean isMethod, int line, Local name) {
    int outerLoops = loops;
    loops = 0;
    FunctionBody body = begin(line);
    if (name != null) {
      name.function = body;
    }
    expect(Token.OPEN_PARENTHESIS);
    if (isMethod) {
      body.parameters.add(declare(SELF));
    }
    while (lexer.token != Token.CLOSE_PARENTHESIS) {
      if (lexer.token == Token.NAME) {
        body.parameters.add(declare(expectName()));
      } else if (accept(Token.DOTS)) {
        body.isVararg = true;
        body.argumentTable = declare(ARG);
        break;
      } else {
        throw lexer.errorAtToken("<name> or '...' expected");
      }
      if (!accept(Token.COMMA)) {
        break;
      }
      if (lexer.token == Token.CLOSE_PARENTHESIS) {
        throw lexer.errorAtToken("<name> or '...' expected");
      }
    }
    expect(Token.CLOSE_PARENTHESIS);
    body.block = parseBlock();
    expectClosing(Token.END, Token.FUNCTION, line);
    scopes.leaveFunction();
    loops = outerLoops;
    return body;
  }

  /** Declares a local with an unknown value that is in scope immediately. */
  private Local declare(LuaString name) {
    Local local = create(name, 0);
    local.values.add(null);
    scopes.show(local);
    return local;
  }

  private Local create(LuaString name, int others) {
    Local local = scopes.create(name, others);
    locals.add(local);
    return local;
  }

  private Block parseBlock() {
    int mark = scopes.openBlock();
    Block block = parseStatements();
    scopes.closeBlock(mark);
    return block;
  }

  private Block parseStatements() {
    enterLevel();
    List<Statement> statements = new ArrayList<>();
    boolean isLast = false;
    while (!isLast && !lexer.token.endsBlock()) {
      Statement statement = parseStatement();
      statements.add(statement);
      isLast = statement instanceof Return || statement instanceof Break;
      accept(Token.SEMICOLON);
    }
    leaveLevel();
    return new Block(statements);
  }

  private Statement parseStatement() {
    int line = lexer.line;
    switch (lexer.token) {
      case IF -> {
        return parseIf(line);
      }
      case WHILE -> {
        lexer.advance();
        Expression condition = parseExpression();
        expect(Token.DO);
        Block body = parseLoop();
        expectClosing(Token.END, Token.WHILE, line);
        return new While(condition, body, line);
      }
      case DO -> {
        lexer.advance();
        Block block = parseBlock();
        expectClosing(Token.END, Token.DO, line);
        return block;
      }
      case FOR -> {
        return parseFor(line);
      }
      case REPEAT -> {
        return parseRepeat(line);
      }
      case FUNCTION -> {
        return parseFunctionStatement(line);
      }
      case LOCAL -> {
        lexer.advance();
        return accept(Token.FUNCTION) ? parseLocalFunction() : parseLocals();
      }
      case RETURN -> {
        lexer.advance();
        boolean isEmpty = lexer.token.endsBlock() || lexer.token == Token.SEMICOLON;
        return new Return(isEmpty ? List.of() : parseList());
      }
      case BREAK -> {
        lexer.advance();
        if (loops == 0) {
          throw lexer.errorAtToken("no loop to break");
        }
        return new Break();
      }
      default -> {
        return parseCallOrAssignment();
      }
    }
  }

  private Block parseLoop() {
    scopes.function().hasLoops = true;
    loops++;
    Block body = parseBlock();
    loops--;
    return body;
  }

  private Statement parseIf(int line) {
    List<Expression> conditions = new ArrayList<>(2);
    List<Block> branches = new ArrayList<>(2);
    do {
      lexer.advance();
      conditions.add(parseExpression());
      expect(Token.THEN);
      branches.add(parseBlock());
    } while (lexer.token == Token.ELSEIF);
    if (accept(Token.ELSE)) {
      branches.add(parseBlock());
    }
    expectClosing(Token.END, Token.IF, line);
    return new If(conditions, branches);
  }

  private Statement parseRepeat(int line) {
    lexer.advance();
    scopes.function().hasLoops = true;
    int mark = scopes.openBlock();
    loops++;
    Block body = parseStatements();
    expectClosing(Token.UNTIL, Token.REPEAT, line);
    Expression condition = parseExpression();
    loops--;
    scopes.closeBlock(mark);
    return new Repeat(body, condition, line);
  }

  private Statement parseFor(int line) {
    lexer.advance();
    LuaString first = expectName();
    int mark = scopes.openBlock();
    Statement loop =
        switch (lexer.token) {
          case ASSIGN -> parseNumericFor(first, line);
          case COMMA, IN -> parseGenericFor(first);
          default -> throw lexer.errorAtToken("'=' or 'in' expected");
        };
    expectClosing(Token.END, Token.FOR, line);
    scopes.closeBlock(mark);
    return loop;
  }

  private Statement parseNumericFor(LuaString name, int line) {
    lexer.advance();
    Expression first = parseExpression();
    expect(Token.COMMA);
    Expression limit = parseExpression();
    Expression step = accept(Token.COMMA) ? parseExpression() : null;
    expect(Token.DO);
    // C Lua reserves three hidden locals before the loop variable.
    Local local = create(name, 3);
    local.values.add(new Constant(0.0));
    scopes.show(local);
    return new NumericFor(local, first, limit, step, parseLoop(), line);
  }

  private Statement parseGenericFor(LuaString first) {
    List<LuaString> names = new ArrayList<>(2);
    names.add(first);
    while (accept(Token.COMMA)) {
      names.add(expectName());
    }
    expect(Token.IN);
    int line = lexer.line;
    List<Expression> iterator = parseList();
    expect(Token.DO);
    List<Local> variables = new ArrayList<>(names.size());
    for (LuaString name : names) {
      variables.add(declare(name));
    }
    return new GenericFor(variables, iterator, parseLoop(), line);
  }

  private Statement parseFunctionStatement(int line) {
    lexer.advance();
    Expression target = variable(expectName(), line);
    boolean isMethod = false;
    while (!isMethod && (lexer.token == Token.DOT || lexer.token == Token.COLON)) {
      isMethod = lexer.token == Token.COLON;
      lexer.advance();
      target = new Index(target, new Constant(expectName()), line);
    }
    Expression function = new Closure(parseFunction(isMethod, line));
    noteAssignment(target, function);
    return new Assignment(List.of(target), List.of(function), line);
  }

  private Statement parseLocalFunction() {
    Local local = create(expectName(), 0);
    local.values.add(null);
    scopes.show(local);
    return new FunctionDeclaration(local, parseFunction(false, lexer.line, local));
  }

  private Statement parseLocals() {
    List<Local> declared = new ArrayList<>(2);
    do {
      declared.add(create(expectName(), declared.size()));
    } while (accept(Token.COMMA));
    List<Expression> values = accept(Token.ASSIGN) ? parseList() : List.of();
    for (int i = 0; i < declared.size(); i++) {
      Expression value = valueFor(i, values);
      declared.get(i).values.add(value);
      declared.get(i).function = value instanceof Closure(FunctionBody body) ? body : null;
      scopes.show(declared.get(i));
    }
    return new Declaration(declared, values);
  }

  /** Returns the expression at the variable's position, or null. */
  private static Expression valueFor(int variable, List<Expression> values) {
    return variable < values.size() ? values.get(variable) : null;
  }

  private Statement parseCallOrAssignment() {
    Expression first = parsePrimary();
    if (first instanceof Call || first instanceof MethodCall) {
      return new CallStatement(first);
    }
    List<Expression> targets = new ArrayList<>(1);
    targets.add(checkTarget(first));
    while (accept(Token.COMMA)) {
      targets.add(checkTarget(parsePrimary()));
    }
    expect(Token.ASSIGN);
    List<Expression> values = parseList();
    for (int i = 0; i < targets.size(); i++) {
      noteAssignment(targets.get(i), valueFor(i, values));
    }
    return new Assignment(targets, values, lexer.lastLine);
  }

  private Expression checkTarget(Expression target) {
    if (target instanceof Variable || target instanceof Global || target instanceof Index) {
      return target;
    }
    throw lexer.errorAtToken("syntax error");
  }

  private static void noteAssignment(Expression target, Expression value) {
    if (target instanceof Variable(Local local)) {
      local.reassigned = true;
      local.values.add(value);
    }
  }
}
