package io.vedette.node.subsystem.replication.master;

import io.vedette.node.log.LogReader;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationSettings;
import java.util.function.LongSupplier;

/**
 * Slows writers down while a replica is about to be disconnected for its lag. Writes wait for most
 * of each short period but never for all of it, so a slow replica cannot stop its master.
 */
final class WriteThrottle {
  static final long HOLD_MS = 16;
  static final long OPEN_MS = 4;

  /** Writers are not slowed down for a replica that has read nothing for this long. */
  private static final long MAX_STALL_MS = 1_000;

  private final ReplicationSettings settings;
  private final ReplicationLog log;
  private final ReplicationPort port;
  private LongSupplier freeBytes = () -> Long.MAX_VALUE;
  private boolean isHolding;
  private long phaseEndsMs = Long.MIN_VALUE;
  private long heldMs;

  WriteThrottle(ReplicationSettings settings, ReplicationLog log, ReplicationPort port) {
    this.settings = settings;
    this.log = log;
    this.port = port;
  }

  void setFreeMemory(LongSupplier bytes) {
    freeBytes = bytes;
  }

  /** Whether a replica still reads and is near a limit. Called on each tick. */
  boolean checkNeededFor(ConnectedReplica member, long nowMs) {
    LogReader cursor = member.progress.reader();
    if (cursor == null || member.progress.isBackup() || member.progress.usesLegacySync()) {
      return false;
    }
    // Allow a longer stall during a snapshot, whose progress is reported in larger steps.
    boolean isReceiving = member.progress.state() == ReplicaProgress.State.RECEIVING;
    boolean isReading =
        member.updateUnreadMs(nowMs)
            < (isReceiving ? ConnectedReplicas.MAX_SNAPSHOT_STALL_MS : MAX_STALL_MS);
    long lagBytes = cursor.lagBytes() + (member.spill == null ? 0 : member.spill.growthBytes());
    boolean isNearLimit =
        member.nearLimit.exceeded(
            settings.outputLimit.half(), lagBytes, log.backlogBytes() / 2, nowMs);
    return isReading && (isNearLimit || exceedsFreeMemory(cursor));
  }

  /** Whether the log beyond the backlog that is kept for this reader exceeds the free memory. */
  boolean exceedsFreeMemory(LogReader cursor) {
    long excessBytes = cursor.lagBytes() - log.backlogBytes();
    return excessBytes > 0 && excessBytes > freeBytes.getAsLong();
  }

  /** Called on each tick; requests the ticks that its phases need. */
  void update(boolean isNeeded, long nowMs) {
    if (nowMs < phaseEndsMs || !isHolding && !isNeeded) {
      return;
    }
    isHolding = !isHolding;
    long phaseMs = isHolding ? HOLD_MS : OPEN_MS;
    heldMs += isHolding ? HOLD_MS : 0;
    phaseEndsMs = nowMs + phaseMs;
    port.requestTick(phaseMs);
  }

  boolean isHolding() {
    return isHolding;
  }

  /** Returns for how long writes have been held in total. */
  long heldMs() {
    return heldMs;
  }
}
