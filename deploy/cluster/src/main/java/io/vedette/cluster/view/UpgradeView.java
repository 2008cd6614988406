package io.vedette.cluster.view;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.FeatureLevel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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
    FeatureLevel level,
    FeatureLevel supportedLevel,
    boolean isHeld,
    int holds,
    List<String> waitingFor,
    Map<String, String> missingDefaults,
    boolean acceptsForeignKeys) {

  /** Reads the field {@code upgrade} of {@code SENTINEL TOPOLOGY}; empty if it is missing. */
  static Optional<UpgradeView> of(Reply reply) {
    if (reply == null) {
      return Optional.empty();
    }
    Map<String, Reply> fields = reply.fields();
    Map<String, String> defaults = new TreeMap<>();
    fields
        .get("missing-defaults")
        .fields()
        .forEach((name, value) -> defaults.put(name, value.text()));
    return Optional.of(
        new UpgradeView(
            new FeatureLevel(Integer.parseInt(fields.get("feature-level").text())),
            new FeatureLevel(Integer.parseInt(fields.get("supported-level").text())),
            fields.get("held").equals(new Reply.Number(1)),
            Integer.parseInt(fields.get("holds").text()),
            fields.get("waiting-for").items().stream().map(Reply::text).toList(),
            defaults,
            new Reply.Number(1).equals(fields.get("accepts-foreign-keys"))));
  }

  /** Returns the state according to the newest topology; empty if no sentinel has one. */
  static Optional<UpgradeView> newest(List<SentinelReport> reports) {
    return SentinelReport.newest(reports.stream().filter(it -> it.epoch() > 0).toList())
        .flatMap(SentinelReport::upgrade);
  }

  /** Returns whether the previous release can run at this level. */
  public boolean isRollbackPossible() {
    return FeatureLevel.PREVIOUS_RELEASE.isAtLeast(level);
  }

  /** Returns whether the sentinels have a higher level to raise this one to. */
  public boolean isRaisePending() {
    return !level.isAtLeast(supportedLevel);
  }

  public String summary() {
    return "feature level "
        + level
        + (isHeld ? ", held until 'vedette upgrade finish'" : "")
        + (isRollbackPossible()
            ? "; a rollback to "
                + level.oldestRelease()
                + (isHeld || !isRaisePending()
                    ? " is possible"
                    : " needs 'vedette upgrade hold' first")
            : ", which needs release " + level.oldestRelease() + " or later");
  }
}
