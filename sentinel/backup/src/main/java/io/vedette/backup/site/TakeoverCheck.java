package io.vedette.backup.site;

import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.RecoveryCatalog;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.protocol.topology.Topology;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Decides whether a standby can take over. The status and every change of role use its verdict. */
final class TakeoverCheck {
  /** A full cache is at its limit on both sites, and their counts differ slightly. */
  private static final long MAX_MEMORY_PERCENT = 105;

  private TakeoverCheck() {}

  /** Returns the harm that a takeover would do, whichever cut it starts from. */
  static Optional<String> obstacle(Map<String, SiteMasters.Data> masters) {
    return masters.entrySet().stream()
        .filter(shard -> shard.getValue().memoryPercent() > MAX_MEMORY_PERCENT)
        .findFirst()
        .map(shard ->
            shard.getKey()
                + " holds "
                + shard.getValue().memoryPercent()
                + " % of its memory limit, so as a primary it would evict keys or refuse"
                + " writes; raise maxmemory or the heap on this site");
  }

  /**
   * Returns why a request must not be carried out. An obstacle stops only a switchover: after a
   * disaster, the operator has seen it and has no better site.
   *
   * @param cut the cut at which all shards are, if there is one
   * @param isArchiveRead whether the standby has applied all that the archive has for the request
   */
  static Optional<String> refusal(
      SiteRequest request,
      Map<String, SiteMasters.Data> masters,
      Optional<ArchivedCut> cut,
      boolean isArchiveRead) {
    return switch (request.kind()) {
      case SWITCHOVER -> obstacle(masters);
      case PROMOTE ->
          cut.isPresent()
              ? unexpectedLoss(request, cut.get(), isArchiveRead)
              : Optional.of(
                  "the shards are not known to be at one cut; --allow-partial promotes them as"
                      + " they are, and can tear transactions");
      case PROMOTE_PARTIAL, PROMOTE_MISSING_KEYS, REJOIN, FORGET -> Optional.empty();
    };
  }

  /**
   * Returns why a promotion would lose keys that were written long ago. If the data is at a known
   * cut, the promotion restores that cut's layout instead.
   */
  static Optional<String> missingKeys(SiteRequest request, Topology topology, boolean isAtCut) {
    return request.isForced()
            && request.kind() != SiteRequest.Kind.PROMOTE_MISSING_KEYS
            && topology.sentinels().isLayoutPending()
            && !isAtCut
        ? Optional.of(
            "a reshard or the first sync is half applied, so a promotion would lose keys; repair"
                + " the destination or the shard so that the standby can finish it, or restore a"
                + " backup into a new cluster; --allow-missing-keys promotes without those keys")
        : Optional.empty();
  }

  private static Optional<String> unexpectedLoss(
      SiteRequest request, ArchivedCut cut, boolean isArchiveRead) {
    // As in a restore, --until means the last cut before that time, unless the time is in a gap.
    long slackMs =
        isArchiveRead && request.minMs() == request.untilMs()
            ? RecoveryCatalog.MAX_CUT_DISTANCE_MS
            : 0;
    return cut.untilMs() + slackMs >= request.minMs() && cut.timeMs() <= request.untilMs()
        ? Optional.empty()
        : Optional.of(
            "the standby is at "
                + Instant.ofEpochMilli(cut.untilMs())
                + " and cannot reach the time that 'standby promote' has shown; to accept this,"
                + " run it again with the standby's time as --until");
  }
}
