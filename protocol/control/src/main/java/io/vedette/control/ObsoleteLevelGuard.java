package io.vedette.control;

import io.vedette.control.message.TopologyUpdate;
import io.vedette.protocol.topology.FeatureLevel;
import java.util.Optional;

/**
 * Decides when a starting process must exit, because an earlier release runs its cluster at an
 * obsolete feature level. One message proves nothing: its sender may only have missed the raise,
 * and then a newer topology arrives within moments. Not thread-safe.
 */
public final class ObsoleteLevelGuard {
  /** Every running sentinel sends its topology several times in this period. */
  public static final int GRACE_MS = 3_000;

  private Optional<Long> firstSeenMs = Optional.empty();

  /**
   * Records a message from a process that runs at an obsolete level. Call this only while no
   * topology with a supported level is known.
   *
   * @return why this process must exit; empty during the grace period
   */
  public Optional<String> onMessage(String sender, FeatureLevel level, long nowMs) {
    firstSeenMs = Optional.of(firstSeenMs.orElse(nowMs));
    if (nowMs - firstSeenMs.get() < GRACE_MS) {
      return Optional.empty();
    }
    return Optional.of(
        "Exiting, because "
            + sender
            + " runs an earlier release at "
            + level.describeObsolete()
            + ". Start this process with its previous release; then "
            + FeatureLevel.OBSOLETE_REMEDY);
  }

  /** Like {@link #onMessage}, for a sentinel's topology with an obsolete level. */
  public Optional<String> onTopology(TopologyUpdate update, long nowMs) {
    return onMessage("the sentinel at " + update.from(), update.topology().featureLevel(), nowMs);
  }
}
