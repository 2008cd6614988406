package io.vedette.node.subsystem.transaction;

import io.vedette.store.command.Execution;
import io.vedette.store.transaction.DatabaseKey;

/**
 * Other shards' keys that were shipped here for one transaction. Changes to them go to their owners
 * and never into this shard's replication stream.
 */
interface ShippedKeys {
  /** Whether the key was shipped. */
  boolean contains(DatabaseKey key);

  /** A command begins. */
  void beginCommand();

  /** The running command accesses a key of this shard or a shipped one. */
  void onAccess(DatabaseKey key, boolean isWrite);

  /**
   * Takes over the effect of a command that changed data.
   *
   * @return false if the command accessed no shipped key, so that its effect is this shard's alone
   */
  boolean forward(Execution executed);

  /** Passes the deletion of an expired shipped key, or of its expired fields, to the owner. */
  void forwardExpiry(DatabaseKey key, byte[] command);
}
