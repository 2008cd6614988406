package io.vedette.node.engine.wait;

import io.vedette.protocol.confirm.ConfirmPolicy;

/** Which copies must have a replication offset, and how durably. */
public sealed interface OffsetCondition {
  /** The condition of WAIT: this many replicas have applied the offset. */
  record Applied(int replicas) implements OffsetCondition {}

  /**
   * The condition of WAITAOF: this many replicas have fsynced the offset.
   *
   * @param local 1 if the master must have fsynced it too, otherwise 0
   */
  record Fsynced(int local, int replicas) implements OffsetCondition {}

  /**
   * The voters meet a confirmation policy.
   *
   * @param needsLocalFsync whether the master must fsync even if the policy does not require it
   */
  record Confirmed(ConfirmPolicy policy, boolean needsLocalFsync) implements OffsetCondition {}

  /**
   * The offset survives any failover: a majority of the voters has applied it, and has fsynced it
   * if the master keeps an append-only file.
   */
  record MajorityDurable() implements OffsetCondition {}

  /**
   * The offset survives a crash of all nodes: a majority has it in its data files.
   *
   * @param snapshotOffset what a copy without an append-only file must have saved; -1 for nothing
   * @param countsNextVoters whether only the voters after the change in progress count
   * @param needsLocalDisk whether the master's own files must have the offset
   */
  record Persisted(long snapshotOffset, boolean countsNextVoters, boolean needsLocalDisk)
      implements OffsetCondition {}
}
