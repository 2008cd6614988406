package io.vedette.node.subsystem.control.role;

import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteState;
import io.vedette.runtime.config.Directive;

/**
 * Refuses the commands that the cluster's {@link SiteRole} or {@code max-archive-lag} forbids.
 * Times are those of the lease clock. Confined to the shard's thread.
 */
public final class SiteGuard {
  /** A healthy archive can be several seconds behind. */
  private static final int MIN_LAG_LIMIT_SECONDS = 10;

  public static final Directive<Integer> MAX_ARCHIVE_LAG =
      Directive.integer("max-archive-lag", 0, 0, Integer.MAX_VALUE)
          .unless(seconds ->
              seconds == 0 || seconds >= MIN_LAG_LIMIT_SECONDS
                  ? null
                  : "must be 0 or at least " + MIN_LAG_LIMIT_SECONDS + " (seconds)");

  private static final Refusal ARCHIVE_LAGS =
      Refusal.of(
          ErrorCode.READONLY_SITE,
          "refuses writes, because its archive is more than max-archive-lag behind; see 'vedette"
              + " status'.");
  private static final Refusal SYNCING =
      Refusal.of(ErrorCode.LOADING, "This standby is loading the archive.");

  /** A restarted node refuses writes until it learns that its site is still the primary. */
  private static final long NEVER_ARCHIVED = Long.MIN_VALUE;

  private SiteState site = SiteState.INITIAL;
  private long maxLagMs;
  private long archivedAtMs = NEVER_ARCHIVED;

  public SiteRole role() {
    return site.role();
  }

  void follow(SiteState next, long nowMs) {
    if (!role().ownsStreams() && next.role().ownsStreams()) {
      // The archiver of a promoted site needs a moment to start.
      archivedAtMs = nowMs;
    }
    site = next;
  }

  public void setMaxLagSeconds(int seconds) {
    maxLagMs = seconds * 1000L;
  }

  public boolean hasLagLimit() {
    return maxLagMs > 0;
  }

  /** Records that the archive has all writes that are older than {@code lagMs}. */
  public void onArchived(long lagMs, long nowMs) {
    archivedAtMs = Math.max(archivedAtMs, nowMs - lagMs);
  }

  /** Returns why a master must refuse a write; null if it may accept it. */
  public Refusal writeRefusal(long nowMs) {
    Refusal refusal = role().writeRefusal();
    return refusal == null && hasLagLimit() && archivedAtMs < nowMs - maxLagMs
        ? ARCHIVE_LAGS
        : refusal;
  }

  /** Returns why keys must not be read: the data may be old, or belong to other slots. */
  public Refusal readRefusal() {
    return role() == SiteRole.SYNCING ? SYNCING : null;
  }
}
