package io.vedette.sentinel.api;

/** The result of a request for a handover (planned failover). */
public enum FailoverResult {
  STARTED,
  /** A failover of this shard is under way already. */
  IN_PROGRESS,
  /** No replica is alive, in sync and allowed to become the master. */
  NO_GOOD_REPLICA,
  /** Too few sentinels are running to change the topology. */
  NO_QUORUM,
  /** No shard of that name. */
  UNKNOWN_SHARD
}
