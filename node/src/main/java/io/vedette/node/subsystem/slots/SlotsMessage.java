package io.vedette.node.subsystem.slots;

import io.vedette.node.engine.SubsystemMessage;
import io.vedette.store.keyspace.SlotSweep;

/**
 * A message that a copy's {@link SlotsSubsystem} sends to itself, to run the next time slice of a
 * long job.
 */
sealed interface SlotsMessage extends SubsystemMessage {
  /** Continues to count the keys of migrating slots. */
  enum ContinueCount implements SlotsMessage {
    INSTANCE
  }

  /** Continues the current import, if there is one. */
  enum ContinueImport implements SlotsMessage {
    INSTANCE
  }

  /** Continues to delete keys, unless the cleaner has stopped or replaced this sweep. */
  record ContinueCleanup(UnownedKeyCleaner cleaner, SlotSweep sweep) implements SlotsMessage {}
}
