package io.vedette.node.subsystem.replication.replica;

import io.vedette.node.engine.SnapshotMemory;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.runtime.retry.Backoff;
import io.vedette.store.keyspace.Keyspace;

/**
 * Reserves memory for the snapshot that a replica receives, and acts on its {@link SnapshotFit}.
 * Confined to the shard's thread.
 */
final class ResyncMemory {
  /** The delays after a snapshot that is too large. Each attempt costs the master a snapshot. */
  private static final Backoff BACKOFF = new Backoff(5_000, 160_000);

  /** How long a resync pauses for the heap to shrink before it releases the old data. */
  private static final long MAX_NEAR_LIMIT_MS = 3_000;

  /**
   * How often a resync may be postponed in favor of other copies. The limit prevents a livelock.
   */
  private static final int MAX_POSTPONEMENTS = 8;

  private final ReplicaRole role;
  private final Keyspace keyspace;
  private final DataReplacement replacement;
  private final ReleasedData released;
  private SnapshotMemory memory = SnapshotMemory.UNLIMITED;
  private int rejections;
  private int postponements;

  /** The last part of a snapshot that is paused near the memory limit; otherwise null. */
  private LinkEvent.Receiving stalledPart;

  private long stalledSinceMs;

  ResyncMemory(ReplicaRole role, Keyspace keyspace, DataReplacement replacement) {
    this.role = role;
    this.keyspace = keyspace;
    this.replacement = replacement;
    this.released = replacement.released();
  }

  void resetBackoff() {
    rejections = 0;
    postponements = 0;
  }

  boolean isStalled() {
    return stalledPart != null;
  }

  boolean isAnotherCopyLoading() {
    return memory.reserve(0).otherSnapshotBytes() > 0;
  }

  void recheckStalled(long nowMs) {
    checkMemory(stalledPart, nowMs);
  }

  void setMemory(SnapshotMemory limit) {
    memory = limit;
  }

  void forgetSnapshot() {
    stalledPart = null;
    if (!released.isLoading()) {
      memory.reserve(0);
    }
  }

  void checkMemory(LinkEvent.Receiving part, long nowMs) {
    SnapshotMemory.Room room =
        memory.reserveReplacement(part.size().loadedBytes(), part.size().expectedBytes());
    if (stalledPart == null) {
      stalledSinceMs = nowMs;
    }
    stalledPart = null;
    boolean mayWait = postponements < MAX_POSTPONEMENTS;
    switch (SnapshotFit.of(part.size(), room, released.isReleased(), mayWait)) {
      case FITS -> {}
      case NEAR_LIMIT -> {
        if (nowMs - stalledSinceMs < MAX_NEAR_LIMIT_MS) {
          stalledPart = part;
        } else {
          releaseData(part, room);
        }
      }
      case NEEDS_RELEASE -> releaseData(part, room);
      case TOO_LARGE ->
          role.rejectSnapshot(
              Math.max(0, room.freeBytes() + room.ownBytes()),
              BACKOFF.delayMs(++rejections),
              nowMs);
      case BLOCKED_BY_OTHERS -> {
        postponements++;
        role.postponeResync(nowMs);
      }
    }
  }

  private void releaseData(LinkEvent.Receiving part, SnapshotMemory.Room room) {
    replacement.releaseData(part.origin().sharedBytes(), reloadBytes(room));
  }

  /** Returns the memory that a reload must wait for, if the data is released now. */
  long reloadBytes() {
    return reloadBytes(memory.reserve(0));
  }

  /** Data that is over the limit must not wait for more memory than its release frees. */
  private long reloadBytes(SnapshotMemory.Room room) {
    return Math.min(keyspace.memoryBytes(), room.freeBytes() + room.ownBytes());
  }
}
