package io.vedette.node.engine;

import io.vedette.store.command.Session;

/**
 * Reports which operations a shard copy may currently perform for clients. Called for every
 * command, so it must be cheap. Confined to the shard's thread.
 */
public interface CopyState {
  /** Whether a master is, or should be, followed. */
  boolean isReplica();

  /** Whether a data set is being read in, so that there is nothing to serve yet. */
  boolean isLoading();

  /**
   * Why the data must not be served, code word first ({@code MASTERDOWN ...}), or null if it may.
   *
   * @param client that asks; null: any that wants nothing special
   */
  String readRefusal(Session client);

  /**
   * Why writes of clients are refused, code word first ({@code READONLY ...}, {@code NOREPLICAS
   * ...}), or null if they are accepted.
   *
   * @param client that asks; null: any that wants nothing special
   */
  String writeRefusal(Session client);

  /**
   * Why messages must not be published here, code word first, or null if they may. They enter the
   * replication log, so that a master which must not write must not publish either.
   */
  default String publishRefusal() {
    return null;
  }

  /**
   * Why writes, and PING, are refused because of the disk, code word first ({@code MISCONF ...}),
   * or null.
   */
  default String diskRefusal() {
    return null;
  }

  /** Whether there is no memory for commands that need more of it. */
  default boolean lacksMemory() {
    return false;
  }

  /** Whether all commands wait for a moment. */
  default boolean holdsCommands() {
    return false;
  }

  /** Whether writes wait for a moment instead of being executed or refused. */
  default boolean holdsWrites() {
    return false;
  }

  /**
   * Whether writes wait for a handover to finish, so that clients can be redirected to the new
   * master. Proxies do not need this, because they find the new master themselves.
   */
  default boolean awaitsSuccessor() {
    return false;
  }

  /**
   * Whether nothing may go into the replication log at present: not even keys are deleted then
   * whose time has come. A master that was fenced, or has no lease, leaves that to the next one.
   */
  default boolean keepsExpired() {
    return holdsCommands() || holdsWrites() || publishRefusal() != null;
  }

  /** Whether replies to writes wait until the writes are durable. */
  default boolean holdsReplies() {
    return false;
  }

  /** Whether this copy's shard has all slots, so that every key is its own. */
  default boolean ownsAllSlots() {
    return true;
  }

  /** Whether a slot is this copy's shard's. */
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
