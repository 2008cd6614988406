package io.vedette.node.proxy.upstream.link;

import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.protocol.resp.ProxyCommands;

/**
 * Tracks whether the writes to a shard's earlier masters are known to have reached its current
 * master, so that WAIT can still confirm them. That holds if every change of master was a handover.
 */
public final class HandoverCheck {
  private static final byte[] REPORT =
      ReplyBytes.ascii(">2\r\n$8\r\n" + ProxyCommands.HANDOVER_PUSH + "\r\n");

  /** The last epoch whose master has reported that it is handing over. */
  private long reportedEpoch;

  private boolean awaitsSuccessor;

  /**
   * The connection generations in which the current chain of handovers began, and in which the
   * current master took over.
   */
  private long seriesGeneration;

  private long masterGeneration;

  /** Handles a {@link ProxyCommands#HANDOVER_PUSH}; returns false for any other frame. */
  public boolean onPush(byte[] bytes, int from, int to) {
    boolean isReport = ReplyBytes.startsWith(REPORT, bytes, from, to);
    if (isReport) {
      reportedEpoch = Math.max(reportedEpoch, ReplyBytes.numberOf(bytes, from + REPORT.length));
    }
    return isReport;
  }

  /**
   * Handles a change of master.
   *
   * @param isPlanned whether only handovers have happened since the last known master
   * @param generation the first generation of the new master
   */
  public void onMasterChanged(boolean isPlanned, long generation) {
    seriesGeneration = isPlanned ? seriesGeneration : generation;
    masterGeneration = generation;
    awaitsSuccessor = isPlanned;
  }

  public void onConnected() {
    awaitsSuccessor = false;
  }

  /** Whether the master of this epoch is handing over, or has taken over and is not connected. */
  boolean isInProgress(long epoch) {
    return awaitsSuccessor || isReported(epoch);
  }

  public boolean isReported(long epoch) {
    return reportedEpoch >= epoch;
  }

  /** Whether a WAIT in the present generation covers the writes since an earlier one. */
  public boolean covers(long writeGeneration, long presentGeneration) {
    return writeGeneration >= seriesGeneration && presentGeneration == masterGeneration;
  }
}
