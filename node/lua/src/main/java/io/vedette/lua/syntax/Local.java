package io.vedette.lua.syntax;

import io.vedette.lua.runtime.LuaString;
import java.util.ArrayList;
import java.util.List;

/** A local variable, with the facts that the compiler uses to choose its representation. */
public final class Local {
  public final LuaString name;
  public final FunctionBody owner;

  /** The function that it is declared with. If it is never reassigned, calls need not look. */
  public FunctionBody function;

  /** Whether inner functions use it. */
  public boolean captured;

  /** Whether it gets another value after its declaration. */
  public boolean reassigned;

  /** Whether it always holds a number. */
  public boolean numeric;

  /** All values it ever gets; null is one of which nothing is known. */
  final List<Expression> values = new ArrayList<>(2);

  /** Where the compiled function keeps it. */
  public int slot;

  Local(LuaString name, FunctionBody owner) {
    this.name = name;
    this.owner = owner;
  }

  /** Whether it needs a cell of its own, which functions share. */
  public boolean isShared() {
    return captured && reassigned;
  }
}
