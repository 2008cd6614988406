package io.vedette.node.subsystem.aof;

import io.vedette.node.engine.runtime.SubsystemMessage;

/** Gives the cluster simulation access to the package-private {@link LoopWritePolicy}. */
public final class LoopWritePolicyAccess {
  final LoopWritePolicy policy = new LoopWritePolicy();

  public void onWritten(AofTask.Write write, long startNs, long endNs) {
    policy.onWritten(write.bytes(), startNs, endNs);
  }

  /** Returns the message that reports a blocked event loop to a copy. */
  public static SubsystemMessage blockedMessage(long durationMs, long sampledMs) {
    return new AofMessage.LoopWasBlocked(durationMs, sampledMs);
  }
}
