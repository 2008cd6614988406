package io.vedette.node.engine.wait;

import io.vedette.protocol.confirm.ConfirmPolicy;

/** A master's view of its shard's voters. Confined to the shard's thread. */
public interface Quorum {
  /** Returns whether a topology has named the voters. */
  boolean isKnown();

  /** Returns the number of voters, including the master. */
  int size();

  /** Returns the number of replicas that have requested data, whether or not they are voters. */
  int connectedReplicas();

  /** Returns how many replicas the policy needs at least. */
  int minReplicas(ConfirmPolicy policy);

  /** Returns the offset up to which the policy is met; -1 if too few copies are available. */
  long confirmedOffset(ConfirmPolicy policy);

  /** Returns whether the policy waits for the master's own fsync. */
  boolean needsOwnDisk(ConfirmPolicy policy);

  /** Returns whether enough replicas for the policy follow and have acknowledged recently. */
  boolean hasEnoughReplicas(ConfirmPolicy policy, long nowMs);

  /** Returns whether enough replicas for the policy are connected and report no disk error. */
  boolean hasEnoughDisks(ConfirmPolicy policy);

  /** Returns whether the master and the replicas that follow its stream are a majority. */
  boolean isMajorityOnline();

  /** Returns whether the master keeps no append-only file, or a majority has a complete one. */
  boolean canMajorityFsync();

  /** Records that a client relies on the replicas, through WAIT or a confirmation policy. */
  void markAwaited();

  /**
   * Records that work cannot go on with the present voters, so that failed ones may be excluded.
   */
  void markNeeded();
}
