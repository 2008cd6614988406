package io.vedette.lua.syntax;

import io.vedette.lua.syntax.Statement.Block;
import java.util.ArrayList;
import java.util.List;

/** A function of the syntax tree; the chunk itself is one. */
public final class FunctionBody {
  public final FunctionBody outer;

  /** The line on which the function is defined; 0 for the chunk itself. */
  public final int line;

  /** The function's index within the chunk. */
  public final int number;

  public final List<Local> parameters = new ArrayList<>(4);

  /** The variables of enclosing functions that this function or a nested one uses. */
  public final List<Local> captures = new ArrayList<>(4);

  public boolean isVararg;
  public boolean usesVarargs;
  public boolean hasLoops;

  /** The maximum number of locals in scope at once. */
  public int maxLocals;

  /**
   * The implicit {@code arg} table of a Lua 5.0-style vararg function. It is nil if the function
   * uses {@code ...}.
   */
  public Local argumentTable;

  public Block block;

  FunctionBody(FunctionBody outer, int line, int number) {
    this.outer = outer;
    this.line = line;
    this.number = number;
  }
}
