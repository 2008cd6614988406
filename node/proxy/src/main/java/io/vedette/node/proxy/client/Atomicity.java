package io.vedette.node.proxy.client;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.Topology;

/**
 * Decides whether commands are atomic and ordered across shards. There is one instance per event
 * loop.
 */
public final class Atomicity {
  private static final long TRANSACTION_PAUSE_MS = 5_000;

  private AtomicCommandsMode mode = AtomicCommandsMode.NO;
  private long transactionsResumeAtMs = Long.MIN_VALUE;
  private boolean canValidateReads;

  /** Until a master reports its policy, the proxy assumes the one that promises more. */
  private boolean confirmsWrites = true;

  Atomicity() {}

  public void setMode(AtomicCommandsMode mode) {
    this.mode = mode;
  }

  void setConfirmsWrites(boolean confirmsWrites) {
    this.confirmsWrites = confirmsWrites;
  }

  void onTopology(Topology topology) {
    // A standby's plain reads ignore locks, so they can see half of a transaction of any age.
    canValidateReads =
        topology.featureLevel().isAtLeast(FeatureLevel.RELEASE_0_11)
            && topology.site().role().ownsStreams();
  }

  /**
   * @param policy that of the connection or its user; null for none
   */
  boolean isOn(ConfirmPolicy policy) {
    return switch (mode) {
      case YES -> true;
      case NO -> false;
      case AUTO -> canValidateReads && confirmsWrites && policy != ConfirmPolicy.NO;
    };
  }

  /** Called when shards have refused a transaction that only served to order plain commands. */
  public void pauseOptionalTransactions(long nowMs) {
    transactionsResumeAtMs = nowMs + TRANSACTION_PAUSE_MS;
  }

  public boolean allowsOptionalTransactions(long nowMs) {
    return nowMs >= transactionsResumeAtMs;
  }

  public boolean canValidateReads() {
    return canValidateReads;
  }
}
