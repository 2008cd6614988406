package io.vedette.node.subsystem.transaction;

import io.vedette.store.command.Execution;
import io.vedette.store.transaction.DatabaseKey;
import java.util.Set;

/**
 * Other shards' keys that were shipped here for one transaction. Changes to them go to their owners
 * and never into this shard's replication stream.
 */
interface ShippedKeys {
  /** Whether the key was shipped or listed. */
  boolean contains(DatabaseKey key);

  /**
   * Whether the running command can use another shard's key: its value was shipped, or its
   * placeholder is sufficient.
   */
  boolean isUsable(DatabaseKey key);

  /** Returns the queries that all other shards have answered. If there are any, all are locked. */
  Set<KeyQuery> queries();

  /** Whether all other shards have answered the query, or the run has flushed its database. */
  boolean isAnswered(KeyQuery query);

  /** Returns how many keys of a counted database the local {@code DBSIZE} does not include. */
  long uncountedKeys(int database);

  void beginCommand(Execution command);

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
