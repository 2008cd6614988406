package io.vedette.lua.proof;

import io.vedette.lua.runtime.LuaError;
import io.vedette.lua.syntax.Parser;
import java.util.List;
import java.util.function.Function;

/**
 * Finds every command that Lua code can run, and proves which arguments are declared keys.
 *
 * <p>The analysis follows values through variables, tables and calls. It distinguishes neither the
 * order of statements nor the callers of a function (0-CFA), and relies on read-only globals. Code
 * that is invalid or cannot be analyzed yields a command with an unknown name.
 */
public final class DeclaredKeysProof {
  private static final List<CommandSite> ANY_COMMAND = List.of(CommandSite.ANY);

  private final ValueFlow flow;
  private final CallFlow calls;

  private DeclaredKeysProof(byte[] code, boolean isLibrary) {
    flow = new ValueFlow(Parser.parse(code, "script"), isLibrary);
    calls = new CallFlow(flow);
    flow.solve(new AbstractInterpreter(flow, calls)::runPass);
  }

  /** Returns the commands of a script for EVAL. */
  public static List<CommandSite> ofScript(byte[] code) {
    try {
      return new DeclaredKeysProof(code, false).flow.functions.getFirst().reachableCommands();
    } catch (ValueFlow.Unprovable | LuaError | StackOverflowError _) {
      return ANY_COMMAND;
    }
  }

  /** Returns the commands of each function that a library has registered, by its name. */
  public static Function<String, List<CommandSite>> ofLibrary(byte[] code) {
    try {
      return new DeclaredKeysProof(code, true)::commandsWithinBudget;
    } catch (ValueFlow.Unprovable | LuaError | StackOverflowError _) {
      return _ -> ANY_COMMAND;
    }
  }

  /** A library can register thousands of functions that each reach all of its code. */
  private List<CommandSite> commandsWithinBudget(String function) {
    try {
      flow.spend(flow.functions.size());
      List<CommandSite> sites = commandsOf(function);
      flow.spend(sites.size());
      return sites;
    } catch (ValueFlow.Unprovable _) {
      return ANY_COMMAND;
    }
  }

  private List<CommandSite> commandsOf(String function) {
    AbstractFunction call = new AbstractFunction(null);
    Operand name = new Operand.Literal(function);
    for (CallFlow.RegisteredFunction each : calls.registered()) {
      if (each.options().contains(name) || each.options().contains(Operand.UNKNOWN)) {
        call.callees.add(each.entry());
      }
    }
    // An escaped closure may have captured the keys of an earlier call.
    boolean mayUseEarlierKeys =
        call.reachable().contains(flow.unknownCode)
            && !flow.unknownCode.reachableCommands().isEmpty();
    return call.callees.isEmpty() || mayUseEarlierKeys ? ANY_COMMAND : call.reachableCommands();
  }
}
