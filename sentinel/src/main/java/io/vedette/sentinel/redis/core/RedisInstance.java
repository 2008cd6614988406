package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;

/** A monitored Redis or Valkey server: a master or one of its replicas. */
final class RedisInstance extends Instance {
  /** A replica's progress in switching to a new master. */
  enum Rewiring {
    NONE,
    SENT,
    IN_PROGRESS
  }

  ReplicationStatus info;
  String infoText = "";

  /** When the last INFO reply arrived; -1 before the first. */
  long infoMs = -1;

  long infoAskedMs;

  /** When the request for the last INFO reply was sent. */
  private long infoAnsweredFromMs = -1;

  /** When the server began to report its current role. */
  long roleSinceMs;

  /** Since when it has been replicating from the wrong master; -1 if it is not. */
  long wrongMasterSinceMs = -1;

  /**
   * Whether this process has been seen as a replica. If it now reports being a master, true means
   * that it was promoted, and false that it is an old master that has come back.
   */
  boolean hasFollowed;

  /** Whether this server was seen as the master or linked to it, even before a restart. */
  boolean wasInSync;

  /** When a restart was detected, while the server is still loading; otherwise -1. */
  long rebootedMs = -1;

  /** Whether this sentinel may have paused the server's writes. */
  boolean isWritePaused;

  Rewiring rewiring = Rewiring.NONE;
  long reconfiguredMs;

  RedisInstance(Endpoint endpoint, InstanceLink link, long nowMs, boolean isMaster) {
    super(endpoint, link);
    roleSinceMs = nowMs;
    info = ReplicationStatus.unknown(isMaster);
  }

  @Override
  String runId() {
    return info.runId();
  }

  void recordInfo(String text, long lastRequestMs, long nowMs) {
    infoText = text;
    infoMs = nowMs;
    infoAnsweredFromMs = lastRequestMs;
  }

  /** Whether the server has answered an INFO request sent at or after this time. */
  boolean hasInfoSince(long ms) {
    return infoMs >= 0 && infoAnsweredFromMs >= ms;
  }
}
