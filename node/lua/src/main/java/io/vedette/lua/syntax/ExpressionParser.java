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
import io.vedette.lua.syntax.Expression.Item;
import io.vedette.lua.syntax.Expression.Length;
import io.vedette.lua.syntax.Expression.MethodCall;
import io.vedette.lua.syntax.Expression.Negation;
import io.vedette.lua.syntax.Expression.Not;
import io.vedette.lua.syntax.Expression.Operator;
import io.vedette.lua.syntax.Expression.Single;
import io.vedette.lua.syntax.Expression.Varargs;
import io.vedette.lua.syntax.Expression.Variable;
import java.util.ArrayList;
import java.util.List;

/** Parses expressions for {@link Parser}. */
abstract class ExpressionParser {
  private static final int MAX_LEVELS = 200;
  private static final int UNARY_PRIORITY = 8;

  final Lexer lexer;
  final Scopes scopes;
  private int levels;

  ExpressionParser(Lexer lexer) {
    this.lexer = lexer;
    this.scopes = new Scopes(lexer);
  }

  /** Parses the parameters and body, after the {@code function} keyword. */
  abstract FunctionBody parseFunction(boolean isMethod, int line);

  final void enterLevel() {
    if (++levels > MAX_LEVELS) {
      throw lexer.error("chunk has too many syntax levels");
    }
  }

  final void leaveLevel() {
    levels--;
  }

  final boolean accept(Token token) {
    if (lexer.token != token) {
      return false;
    }
    lexer.advance();
    return true;
  }

  final void expect(Token token) {
    if (!accept(token)) {
      throw expected(token);
    }
  }

  final LuaError expected(Token token) {
    return lexer.errorAtToken("'" + token.text + "' expected");
  }

  /** Expects the closing token for one that was opened on the given line. */
  final void expectClosing(Token closing, Token opening, int line) {
    if (accept(closing)) {
      return;
    }
    if (line == lexer.line) {
      throw expected(closing);
    }
    throw lexer.errorAtToken(
        "'" + closing.text + "' expected (to close '" + opening.text + "' at line " + line + ")");
  }

  final LuaString expectName() {
    if (lexer.token != Token.NAME) {
      throw expected(Token.NAME);
    }
    LuaString name = lexer.string;
    lexer.advance();
    return name;
  }

  final List<Expression> parseList() {
    List<Expression> list = new ArrayList<>(4);
    do {
      list.add(parseExpression());
    } while (accept(Token.COMMA));
    return list;
  }

  final Expression parseExpression() {
    return parseOperators(0);
  }

  private Expression parseOperators(int limit) {
    enterLevel();
    Expression left = parseOperand();
    for (Token token = lexer.token; leftPriority(token) > limit; token = lexer.token) {
      lexer.advance();
      Expression right = parseOperators(rightPriority(token));
      left = combine(token, left, right);
    }
    leaveLevel();
    return left;
  }

  private static int leftPriority(Token token) {
    return switch (token) {
      case OR -> 1;
      case AND -> 2;
      case EQUAL, NOT_EQUAL, LESS, LESS_EQUAL, GREATER, GREATER_EQUAL -> 3;
      case CONCAT -> 5;
      case PLUS, MINUS -> 6;
      case STAR, SLASH, PERCENT -> 7;
      case CARET -> 10;
      default -> -1;
    };
  }

  private static int rightPriority(Token token) {
    return token == Token.CONCAT || token == Token.CARET
        ? leftPriority(token) - 1
        : leftPriority(token);
  }

  private Expression combine(Token token, Expression left, Expression right) {
    int line = lexer.lastLine;
    return switch (token) {
      case OR -> new Choice(false, left, right);
      case AND -> new Choice(true, left, right);
      case EQUAL -> new Comparison(Operator.EQUAL, left, right, line);
      case NOT_EQUAL -> new Comparison(Operator.NOT_EQUAL, left, right, line);
      case LESS -> new Comparison(Operator.LESS, left, right, line);
      case LESS_EQUAL -> new Comparison(Operator.LESS_EQUAL, left, right, line);
      case GREATER -> new Comparison(Operator.GREATER, left, right, line);
      case GREATER_EQUAL -> new Comparison(Operator.GREATER_EQUAL, left, right, line);
      case CONCAT -> concatenate(left, right, line);
      case PLUS -> new Arithmetic(Operator.ADD, left, right, line);
      case MINUS -> new Arithmetic(Operator.SUBTRACT, left, right, line);
      case STAR -> new Arithmetic(Operator.MULTIPLY, left, right, line);
      case SLASH -> new Arithmetic(Operator.DIVIDE, left, right, line);
      case PERCENT -> new Arithmetic(Operator.MODULO, left, right, line);
      default -> new Arithmetic(Operator.POWER, left, right, line);
    };
  }

  private static Expression concatenate(Expression left, Expression right, int line) {
    List<Expression> operands = new ArrayList<>(4);
    operands.add(left);
    if (right instanceof Concatenation more) {
      operands.addAll(more.operands());
    } else {
      operands.add(right);
    }
    return new Concatenation(operands, line);
  }

  private Expression parseOperand() {
    switch (lexer.token) {
      case NOT -> {
        lexer.advance();
        return new Not(parseOperators(UNARY_PRIORITY));
      }
      case MINUS -> {
        lexer.advance();
        Expression operand = parseOperators(UNARY_PRIORITY);
        return operand instanceof Constant(Double number)
            ? new Constant(-number)
            : new Negation(operand, lexer.lastLine);
      }
      case HASH -> {
        lexer.advance();
        return new Length(parseOperators(UNARY_PRIORITY), lexer.lastLine);
      }
      case FUNCTION -> {
        lexer.advance();
        return new Closure(parseFunction(false, lexer.line));
      }
      case OPEN_BRACE -> {
        return parseConstructor();
      }
      case DOTS -> {
        if (!scopes.function().isVararg) {
          throw lexer.errorAtToken("cannot use '...' outside a vararg function");
        }
        scopes.function().usesVarargs = true;
        lexer.advance();
        return new Varargs();
      }
      default -> {
        return parseSimple();
      }
    }
  }

  private Expression parseSimple() {
    Object constant;
    switch (lexer.token) {
      case NUMBER -> constant = lexer.number;
      case STRING -> constant = lexer.string;
      case NIL -> constant = null;
      case TRUE -> constant = true;
      case FALSE -> constant = false;
      default -> {
        return parsePrimary();
      }
    }
    lexer.advance();
    return new Constant(constant);
  }

  /** Parses a variable or call with all its suffixes. */
  final Expression parsePrimary() {
    Expression value = parsePrefix();
    while (true) {
      switch (lexer.token) {
        case DOT -> {
          lexer.advance();
          value = new Index(value, new Constant(expectName()), lexer.lastLine);
        }
        case OPEN_BRACKET -> {
          value = new Index(value, parseKey(), lexer.lastLine);
        }
        case COLON -> {
          lexer.advance();
          LuaString name = expectName();
          int line = lexer.line;
          value = new MethodCall(value, name, parseArguments(), line);
        }
        case OPEN_PARENTHESIS, STRING, OPEN_BRACE -> {
          int line = lexer.line;
          value = new Call(value, parseArguments(), line);
        }
        default -> {
          return value;
        }
      }
    }
  }

  private Expression parsePrefix() {
    if (lexer.token == Token.NAME) {
      int line = lexer.line;
      return variable(expectName(), line);
    }
    if (lexer.token != Token.OPEN_PARENTHESIS) {
      throw lexer.errorAtToken("unexpected symbol");
    }
    int line = lexer.line;
    lexer.advance();
    Expression inner = parseExpression();
    expectClosing(Token.CLOSE_PARENTHESIS, Token.OPEN_PARENTHESIS, line);
    return new Single(inner);
  }

  final Expression variable(LuaString name, int line) {
    Local local = scopes.find(name);
    return local == null ? new Global(name, line) : new Variable(local);
  }

  private Expression parseKey() {
    expect(Token.OPEN_BRACKET);
    Expression key = parseExpression();
    expect(Token.CLOSE_BRACKET);
    return key;
  }

  private List<Expression> parseArguments() {
    switch (lexer.token) {
      case STRING -> {
        LuaString string = lexer.string;
        lexer.advance();
        return List.of(new Constant(string));
      }
      case OPEN_BRACE -> {
        return List.of(parseConstructor());
      }
      case OPEN_PARENTHESIS -> {
        int line = lexer.line;
        if (line != lexer.lastLine) {
          throw lexer.errorAtToken("ambiguous syntax (function call x new statement)");
        }
        lexer.advance();
        if (accept(Token.CLOSE_PARENTHESIS)) {
          return List.of();
        }
        List<Expression> arguments = parseList();
        expectClosing(Token.CLOSE_PARENTHESIS, Token.OPEN_PARENTHESIS, line);
        return arguments;
      }
      default -> throw lexer.errorAtToken("function arguments expected");
    }
  }

  private Expression parseConstructor() {
    int line = lexer.line;
    int positional = 0;
    List<Item> items = new ArrayList<>();
    expect(Token.OPEN_BRACE);
    while (lexer.token != Token.CLOSE_BRACE) {
      Expression key = null;
      if (lexer.token == Token.OPEN_BRACKET) {
        key = parseKey();
        expect(Token.ASSIGN);
      } else if (lexer.token == Token.NAME && lexer.peek() == Token.ASSIGN) {
        key = new Constant(expectName());
        expect(Token.ASSIGN);
      } else {
        positional++;
      }
      items.add(new Item(key, parseExpression()));
      if (!accept(Token.COMMA) && !accept(Token.SEMICOLON)) {
        break;
      }
    }
    expectClosing(Token.CLOSE_BRACE, Token.OPEN_BRACE, line);
    return new Constructor(items, positional, line);
  }
}
