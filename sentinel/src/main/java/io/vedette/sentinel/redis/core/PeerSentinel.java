package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;

/** Another sentinel that monitors the same master; either a Redis or a Vedette sentinel. */
final class PeerSentinel extends Instance {
  private final String runId;
  long helloMs;

  /** The newest configuration of the master that it has told of. */
  long configEpoch;

  boolean reportsMasterDown;
  long reportedMs;
  long askedMs;

  /** The epoch in which it was asked for a vote last. */
  long askedEpoch = -1;

  /** The last epoch in which it gave or refused its vote. */
  long answeredEpoch = -1;

  /** Whom it voted for; null if it was not heard. */
  String leader;

  long leaderEpoch;

  PeerSentinel(String runId, Endpoint endpoint, InstanceLink link, long nowMs) {
    super(endpoint, link);
    this.runId = runId;
    this.helloMs = nowMs;
  }

  @Override
  String runId() {
    return runId;
  }
}
