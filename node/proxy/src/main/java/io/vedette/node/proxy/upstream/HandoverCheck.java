package io.vedette.node.proxy.upstream;

import io.vedette.protocol.resp.ProxyCommands;

/**
 * Tracks whether the writes to a shard's earlier masters are known to have reached its present one,
 * so that WAIT can still confirm them. See {@link ProxyCommands#HANDOVER}.
 */
final class HandoverCheck {
  private enum State {
    /** The previous master reported no final position, or the current master has not reached it. */
    BROKEN,
    /**
     * Not verified yet. Each handshake asks the current master whether it has reached the position.
     */
    PENDING,
    VERIFIED
  }

  /** The content of a {@link ProxyCommands#HANDOVER_PUSH}. */
  record Report(long epoch, String position) {
    private static final byte[] HEAD =
        ReplyBytes.ascii(">3\r\n$8\r\n" + ProxyCommands.HANDOVER_PUSH + "\r\n");

    /** Returns null for any other frame. */
    static Report parse(byte[] bytes, int from, int to) {
      if (!ReplyBytes.startsWith(HEAD, bytes, from, to)) {
        return null;
      }
      int epoch = from + HEAD.length;
      return new Report(
          ReplyBytes.numberOf(bytes, epoch),
          ReplyBytes.textOf(bytes, ReplyBytes.afterLine(bytes, epoch)));
    }
  }

  private State state = State.BROKEN;
  private Report ofPresentMaster;
  private Report ofPreviousMaster;

  /**
   * The connection generations in which the current chain of lossless handovers began, and in which
   * the current master took over.
   */
  private long seriesGeneration;

  private long masterGeneration;

  void onReport(Report report) {
    ofPresentMaster = report;
  }

  /**
   * Handles a change of master.
   *
   * @param previousEpoch the last known epoch of the previous master
   * @param generation the first generation of the new master
   */
  void onMasterChanged(long previousEpoch, long generation) {
    boolean isReported = ofPresentMaster != null && ofPresentMaster.epoch() == previousEpoch;
    seriesGeneration = state == State.VERIFIED ? seriesGeneration : masterGeneration;
    masterGeneration = generation;
    state = isReported ? State.PENDING : State.BROKEN;
    ofPreviousMaster = isReported ? ofPresentMaster : null;
    ofPresentMaster = null;
  }

  /** Whether the master of this epoch is handing over, or has yet to verify its takeover. */
  boolean isInProgress(long epoch) {
    return state == State.PENDING || ofPresentMaster != null && ofPresentMaster.epoch() == epoch;
  }

  /** Returns the previous master's report, which the next handshake must verify; null for none. */
  Report toVerify() {
    return ofPreviousMaster;
  }

  void onVerdict(Report asked, boolean hasAllWrites) {
    if (asked != null && asked.equals(ofPreviousMaster)) {
      state = hasAllWrites ? State.VERIFIED : State.BROKEN;
      ofPreviousMaster = hasAllWrites ? asked : null;
    }
  }

  /**
   * Whether a WAIT in the present generation covers the writes since an earlier one. While the
   * check is pending the answer is yes, because the handshake precedes the WAIT.
   */
  boolean covers(long writeGeneration, long presentGeneration) {
    return state != State.BROKEN
        && writeGeneration >= seriesGeneration
        && presentGeneration == masterGeneration;
  }
}
