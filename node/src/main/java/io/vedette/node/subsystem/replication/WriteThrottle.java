package io.vedette.node.subsystem.replication;

/**
 * Slows writers down while a replica is about to be disconnected for its lag. Writes wait for most
 * of each short period but never for all of it, so a slow replica cannot stop its master.
 */
final class WriteThrottle {
  static final long HOLD_MS = 16;
  static final long OPEN_MS = 4;

  private final ReplicationPort port;
  private boolean isHolding;
  private long phaseEndsMs = Long.MIN_VALUE;
  private long heldMs;

  WriteThrottle(ReplicationPort port) {
    this.port = port;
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
