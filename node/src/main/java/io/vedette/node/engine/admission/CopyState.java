package io.vedette.node.engine.admission;

import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.store.command.Session;

/**
 * Reports which operations a shard copy may currently perform for clients. Called for every
 * command, so it must be cheap. Confined to the shard's thread.
 */
public interface CopyState {
  /** Whether this copy follows a master, or is supposed to. */
  boolean isReplica();

  /** Whether a data set is being loaded, so that there is nothing to serve yet. */
  boolean isLoading();

  /**
   * Returns why reads are refused, or null if they are allowed.
   *
   * @param client the requesting client; null for one with default settings
   */
  Refusal readRefusal(Session client);

  /**
   * Returns why a fenced master refuses to return keys to this client, or null. Unlike {@link
   * #readRefusal}, it does not apply to PSYNC, which the successor may still need.
   */
  default Refusal fencedReadRefusal(Session client) {
    return null;
  }

  /**
   * Returns why clients' writes are refused ({@code READONLY ...}, {@code NOREPLICAS ...}), or null
   * if they are accepted.
   *
   * @param client the requesting client; null for one with default settings
   */
  Refusal writeRefusal(Session client);

  /**
   * Like {@link #writeRefusal}, for a request that is already running. Such a request may write
   * even if the lease is about to expire, because refusing it would leave a transaction partly
   * executed.
   */
  default Refusal admittedWriteRefusal(Session client) {
    return writeRefusal(client);
  }

  /**
   * Returns why publishing is refused, or null if it is allowed. Messages enter the replication
   * log, so a master that must not write must not publish either.
   */
  default Refusal publishRefusal() {
    return null;
  }

  /** Returns why writes and PING are refused after a disk error ({@code MISCONF ...}), or null. */
  default Refusal diskRefusal() {
    return null;
  }

  /**
   * Like {@link #diskRefusal}, for a write that a proxy can hold until another copy is the master.
   */
  default Refusal proxiedDiskRefusal() {
    return diskRefusal();
  }

  /**
   * Like {@link #diskRefusal}, but null while the copy can still store its replication log, as in
   * its reserved space.
   */
  default Refusal logRefusal() {
    return diskRefusal();
  }

  /** Whether commands that allocate memory must be refused. */
  default boolean lacksMemory() {
    return false;
  }

  /**
   * Whether subscriptions, watched keys, blocked clients or scripts have filled the memory, so that
   * no more may be added.
   */
  default boolean lacksMemoryForClientState() {
    return false;
  }

  /** Whether all commands are temporarily postponed. */
  default boolean holdsCommands() {
    return false;
  }

  /** Whether writes are temporarily postponed instead of being executed or refused. */
  default boolean holdsWrites() {
    return false;
  }

  /**
   * Whether commands that a fenced master would refuse wait for the handover to finish, so that
   * clients can be redirected to the new master. Proxies do not need this, because they find the
   * new master themselves.
   */
  default boolean awaitsSuccessor() {
    return false;
  }

  /**
   * Whether nothing may be appended to the replication log now, not even the deletion of expired
   * keys. A master that is fenced or has no lease leaves their deletion to its successor.
   */
  default boolean keepsExpired() {
    return holdsCommands() || holdsWrites() || publishRefusal() != null;
  }

  /** Whether {@code appendfsync always} applies, so that held replies wait for an fsync. */
  default boolean awaitsFsync() {
    return false;
  }

  /** Whether replies to writes wait until the append-only file has the writes. */
  default boolean holdsReplies() {
    return false;
  }

  /** Whether this copy's shard owns all slots, and therefore every key. */
  default boolean ownsAllSlots() {
    return true;
  }

  /** Returns the mapping of keys to slots in the newest known topology. */
  default KeyPlacement placement() {
    return KeyPlacement.DEFAULT;
  }

  /** Whether this copy's shard owns the slot. */
  default boolean owns(int slot) {
    return true;
  }

  /**
   * Whether writes may be acknowledged right now. False if the lease has expired since they were
   * executed, because another copy may be the master by now.
   */
  default boolean mayAcknowledge() {
    return true;
  }
}
