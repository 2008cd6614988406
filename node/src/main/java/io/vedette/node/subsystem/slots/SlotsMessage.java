package io.vedette.node.subsystem.slots;

import io.vedette.node.engine.SubsystemMessage;
import io.vedette.node.subsystem.replication.LinkEvent;
import io.vedette.store.keyspace.SlotSweep;

/**
 * A message to a copy's {@link SlotsSubsystem}: an event of an import's link, or a request from the
 * subsystem itself to run the next time slice of a long job.
 */
sealed interface SlotsMessage extends SubsystemMessage {
  /** An event of the link to the master that slots are imported from. */
  record FromSource(LinkEvent event) implements SlotsMessage {
    @Override
    public boolean accessesData() {
      return true;
    }

    @Override
    public long streamBytes() {
      return event.streamBytes();
    }
  }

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
