package io.vedette.protocol.status;

import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.runtime.json.Document;
import java.util.List;
import java.util.Map;

/**
 * The state of a rolling upgrade, as one sentinel reports it.
 *
 * @param supportedLevel the highest level that this sentinel supports
 * @param holds how many holds have been committed
 * @param waitingFor what prevents a raise of the level, apart from a hold
 * @param missingDefaults the sentinels' defaults of a new database that this one lacks, by
 *     directive
 */
public record UpgradeView(
    FeatureLevel featureLevel,
    FeatureLevel supportedLevel,
    boolean isHeld,
    int holds,
    List<String> waitingFor,
    Map<String, Integer> missingDefaults,
    boolean acceptsForeignKeys)
    implements Document {

  /** Returns whether the previous release can run at this level. */
  public boolean isRollbackPossible() {
    return FeatureLevel.PREVIOUS_RELEASE.isAtLeast(featureLevel);
  }

  /** Returns whether the sentinels have a higher level to raise this one to. */
  public boolean isRaisePending() {
    return !featureLevel.isAtLeast(supportedLevel);
  }

  public String summary() {
    return "feature level "
        + featureLevel
        + (isHeld ? ", held until 'vedette upgrade finish'" : "")
        + (isRollbackPossible()
            ? "; a rollback to "
                + featureLevel.oldestRelease()
                + (isHeld || !isRaisePending()
                    ? " is possible"
                    : " needs 'vedette upgrade hold' first")
            : ", which needs release " + featureLevel.oldestRelease() + " or later");
  }
}
