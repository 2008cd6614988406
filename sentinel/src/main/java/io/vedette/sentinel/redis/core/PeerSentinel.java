package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;

/** Another sentinel that monitors the same master; either a Redis or a Vedette sentinel. */
final class PeerSentinel extends Instance {
  private final String runId;
  long helloMs;

  /** The highest configuration epoch that this peer has announced for the master. */
  long configEpoch;

  boolean reportsMasterDown;
  long reportedMs;
  long lastRequestMs;

  /** The last epoch in which this peer was asked for its vote. */
  long voteRequestEpoch = -1;

  /** The last epoch in which it gave or refused its vote. */
  long answeredEpoch = -1;

  /** The candidate that this peer voted for; null if unknown. */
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
