package io.vedette.node.subsystem.memory;

import io.vedette.node.machine.ProcessMemory;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.MemoryLedger;

/** Gives the simulation access to the package-private members of {@link MemoryShare}. */
public final class MemoryShareAccess {
  private MemoryShareAccess() {}

  /** Returns the share of a process with these budgets. */
  public static MemoryShare of(MemoryBudgets budgets) {
    return new MemoryShare(new MemoryLedger(budgets), ProcessMemory.unmeasured());
  }

  /** Simulates a change in the data of another shard copy. */
  public static void addData(MemoryShare share, long bytes) {
    share.add(MemoryKind.DATA, bytes);
  }
}
