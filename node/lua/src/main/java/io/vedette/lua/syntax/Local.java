package io.vedette.lua.syntax;

import io.vedette.lua.runtime.LuaString;
import java.util.ArrayList;
import java.util.List;

/** A local variable, with the facts that the compiler uses to choose its representation. */
public final class Local {
  public final LuaString name;
  public final FunctionBody owner;

  /** The function that initializes the variable. Calls are direct unless it is reassigned. */
  public FunctionBody function;

  /** Whether inner functions use the variable. */
  public boolean captured;

  /** Whether the variable is assigned after its declaration. */
  public boolean reassigned;

  /** Whether the variable always holds a number. */
  public boolean numeric;

  /** All expressions assigned to the variable; null stands for an unknown value. */
  final List<Expression> values = new ArrayList<>(2);

  /** The JVM local variable slot. */
  public int slot;

  Local(LuaString name, FunctionBody owner) {
    this.name = name;
    this.owner = owner;
  }

  /** Whether the variable needs a heap cell, because closures capture it and it is reassigned. */
  public boolean isShared() {
    return captured && reassigned;
  }
}
