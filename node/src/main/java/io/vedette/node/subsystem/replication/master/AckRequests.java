package io.vedette.node.subsystem.replication.master;

import io.vedette.node.log.ReplicationLog;
import io.vedette.protocol.resp.CommandText;

/**
 * Paces one kind of acknowledgment request, which all waits share: one per batch or, because an
 * fsync is expensive, one per round trip. Times are those of the last tick. Confined to the shard's
 * thread.
 */
final class AckRequests {
  /** What the replicas must do before they acknowledge. */
  enum Kind {
    APPLIED("*"),
    /** Redis treats this as an ordinary GETACK. */
    FSYNCED("FSYNC");

    private final byte[] command;

    Kind(String argument) {
      this.command = CommandText.of("REPLCONF", "GETACK", argument);
    }
  }

  /** The time after which an unanswered request is repeated. */
  static final int REPEAT_MS = 100;

  private static final byte[] ACK_EACH_BATCH = CommandText.of("REPLCONF", "GETACK", "EACH");

  /** If requests are less than this far apart, replicas are asked to acknowledge each batch. */
  private static final long STEADY_MS = 250;

  private static final long RENEW_EACH_BATCH_MS = 100;
  private static final long NONE = -1;

  private final Kind kind;
  private final ReplicationLog log;
  private final ReplicaOffsets replicas;
  private boolean isWanted;

  /** The offset of the request that no replica has answered yet. */
  private long openOffset = NONE;

  /** The first tick at which that request was open. */
  private long openSinceMs = NONE;

  private long sentMs = -STEADY_MS;
  private long eachBatchSentMs = -STEADY_MS;

  AckRequests(Kind kind, ReplicationLog log, ReplicaOffsets replicas) {
    this.kind = kind;
    this.log = log;
    this.replicas = replicas;
  }

  Kind kind() {
    return kind;
  }

  void setWanted(boolean isWanted) {
    this.isWanted = isWanted;
  }

  boolean isDue() {
    return isWanted && (kind == Kind.APPLIED || openOffset == NONE);
  }

  void send(long nowMs) {
    isWanted = false;
    openOffset = log.offset();
    openSinceMs = NONE;
    if (kind == Kind.FSYNCED || nowMs - sentMs >= STEADY_MS || !replicas.allAckEachBatch()) {
      log.appendControl(kind.command);
    } else if (nowMs - eachBatchSentMs >= RENEW_EACH_BATCH_MS) {
      eachBatchSentMs = nowMs;
      log.appendControl(ACK_EACH_BATCH);
    }
    sentMs = nowMs;
  }

  void onAck(long appliedOffset) {
    if (appliedOffset >= openOffset) {
      openOffset = NONE;
    }
  }

  void tick(long nowMs) {
    if (openOffset == NONE) {
      return;
    }
    if (openSinceMs == NONE) {
      openSinceMs = nowMs;
    } else if (nowMs - openSinceMs >= REPEAT_MS) {
      openOffset = NONE;
      isWanted = true;
    }
  }

  /** Whether no request is open, and the next one would not count as part of a steady series. */
  boolean isIdle(long nowMs) {
    return openOffset == NONE && nowMs - sentMs >= STEADY_MS;
  }
}
