package io.vedette.node.subsystem.slots;

import io.vedette.node.engine.admission.SlotGuard;
import io.vedette.protocol.topology.SlotSet;

/**
 * What slot migration needs from the code that executes commands. That code checks slot ownership
 * and is therefore built after {@link SlotsSubsystem}; this interface breaks the cycle. None of its
 * methods may be called before the copy starts.
 */
public interface CommandPath {
  /** Whether a script is paused halfway, so that no key may be deleted. */
  boolean isScriptPaused();

  /** Sets the slots that another shard is importing from this copy's replication stream. */
  void setLeaving(SlotSet slots);

  /** Releases the blocked clients whose keys now belong to another shard. */
  void onSlotsLeft(SlotGuard guard);

  /** Refuses new cross-shard transactions briefly; returns whether a handover may proceed. */
  boolean drainTransactions(SlotSet leaving);
}
