package io.vedette.lua.proof;

import java.util.List;

/**
 * A command that a script may run.
 *
 * @param arguments the arguments at known positions; the name has index 0
 * @param hasUnknownTail whether further arguments may follow that are not declared keys
 */
public record CommandSite(List<Operand> arguments, boolean hasUnknownTail) {
  /** Stands for code that cannot be analyzed. */
  static final CommandSite ANY = new CommandSite(List.of(), true);

  public Operand argument(int index) {
    return index < arguments.size() ? arguments.get(index) : Operand.UNKNOWN;
  }

  /** Whether each argument in this inclusive range is a declared key or absent. */
  public boolean hasDeclaredKeysAt(int first, int last, int step) {
    for (int i = first; i <= last; i += step) {
      if (i >= arguments.size()) {
        return !hasUnknownTail;
      }
      if (!(arguments.get(i) instanceof Operand.DeclaredKey)) {
        return false;
      }
    }
    return true;
  }
}
