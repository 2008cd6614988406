package io.vedette.sentinel.redis.core;

import io.vedette.protocol.topology.Endpoint;

/** A monitored Redis or Valkey server: a master or one of its replicas. */
final class RedisInstance extends Instance {
  /** How far a replica has got in following a new master. */
  enum Rewiring {
    NONE,
    SENT,
    IN_PROGRESS
  }

  ReplicationStatus info;
  String infoText = "";

  /** When INFO was answered last; -1 if never. */
  long infoMs = -1;

  long infoAskedMs;

  /** When the question was asked that was answered last. */
  private long infoAnsweredFromMs = -1;

  /** Since when it says that it is what it says. */
  long roleSinceMs;

  /** Since when it has been replicating from the wrong master; -1 if it is not. */
  long astraySinceMs = -1;

  /**
   * Whether this process has been seen as a replica. If it now reports being a master, true means
   * that it was promoted, and false that it is an old master that has come back.
   */
  boolean hasFollowed;

  /** Whether this server was seen as the master or linked to it, even before a restart. */
  boolean wasInSync;

  /** Since when it loads its data after a restart; -1 if it does not. */
  long rebootedMs = -1;

  Rewiring rewiring = Rewiring.NONE;
  long rewiredMs;

  RedisInstance(Endpoint endpoint, InstanceLink link, long nowMs, boolean isMaster) {
    super(endpoint, link);
    roleSinceMs = nowMs;
    info = ReplicationStatus.unknown(isMaster);
  }

  @Override
  String runId() {
    return info.runId();
  }

  void recordInfo(String text, long askedMs, long nowMs) {
    infoText = text;
    infoMs = nowMs;
    infoAnsweredFromMs = askedMs;
  }

  /** Whether it has answered INFO to a question of that time or later. */
  boolean hasInfoSince(long ms) {
    return infoMs >= 0 && infoAnsweredFromMs >= ms;
  }
}
