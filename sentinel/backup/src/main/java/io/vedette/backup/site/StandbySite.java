package io.vedette.backup.site;

import io.vedette.backup.SiteRecord;
import io.vedette.backup.SiteRecords;
import io.vedette.backup.archive.ArchiveTail;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.protocol.topology.SiteChange;
import io.vedette.protocol.topology.SiteHealth;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteState;
import io.vedette.protocol.topology.Topology;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The duties of a standby: it follows the archive, requests switchovers, and promotes itself. */
final class StandbySite {
  /** How long a forced promotion retries the destination before it gives up the unapplied cuts. */
  private static final long MAX_DESTINATION_WAIT_MS = 2_000;

  /** A standby requests a switchover once it has reached the newest cut within this time. */
  private static final long MAX_CATCH_UP_MS = 2_000;

  /** After this many slower rounds that have reached the newest cut, it will not get closer. */
  private static final int MAX_CATCH_UP_ROUNDS = 3;

  /** How long a partial promotion waits for shards that cannot apply the archive. */
  private static final long MAX_STALL_MS = 10_000;

  /** A draining primary refuses writes until it sees the next renewal of the request. */
  private static final long RENEWAL_MS = 200;

  /** Some stores allow only one change per second to a key. */
  private static final long MIN_REQUEST_LIFE_MS = 1_000;

  /** A running primary reacts within this time and one upload interval, even across a failover. */
  private static final long MAX_PRIMARY_SILENCE_MS = 30_000;

  private static final long NEVER = Long.MAX_VALUE;

  private final SiteCluster cluster;
  private final SiteDestination destination;
  private final ArchiveTail archive;
  private final ArchiveFollower follower;
  private final Consumer<String> log;
  private volatile long archiveMs;

  /** When that time last changed, by this site's clock, which may differ from the primary's. */
  private volatile long advancedMs;

  private long failingSinceMs = NEVER;
  private int catchUpRounds;

  /** When the archive was last read, and since when the primary has not confirmed a report. */
  private volatile long readMs;

  private volatile long unconfirmedSinceMs = NEVER;

  /**
   * Until when the confirmation that was read last is valid. The primary can forget a silent
   * standby.
   */
  private volatile long recordedUntilMs;

  /** Since when the destination lists this standby. Until then, an idle primary uploads rarely. */
  private volatile long listedSinceMs = NEVER;

  /** The epochs in the last round, and since when a partial promotion has waited in them. */
  private List<Long> epochs = List.of();

  private long stalledSinceMs = NEVER;

  /** The current primary when the destination was last read. */
  private SiteRecord primary = SiteRecord.FIRST_PRIMARY;

  StandbySite(
      SiteCluster cluster, SiteDestination destination, ArchiveTail archive, Consumer<String> log) {
    this.cluster = cluster;
    this.destination = destination;
    this.archive = archive;
    this.follower = new ArchiveFollower(cluster, archive, log);
    this.log = log;
  }

  ArchiveFollower follower() {
    return follower;
  }

  /** Returns the time of the archive's newest cut; 0 if it is not known. Thread-safe. */
  long archiveMs() {
    return archiveMs;
  }

  /** Thread-safe. */
  SiteHealth health(long archiveIntervalMs) {

    long silentBeforeMs = readMs - MAX_PRIMARY_SILENCE_MS - archiveIntervalMs;
    return new SiteHealth(
        follower.restorableMs(),
        follower.lastWriteMs(),
        0,
        TakeoverCheck.obstacle(follower.masters()).orElse(""),
        Math.max(advancedMs, listedSinceMs) < silentBeforeMs,
        unconfirmedSinceMs < silentBeforeMs,
        cluster.nowMs() < recordedUntilMs,
        List.of(),
        0);
  }

  /**
   * Takes the next step; returns whether another one follows at once.
   *
   * @param delayMs how far the standby stays behind, unless it is about to be promoted
   */
  boolean step(Topology topology, Optional<SiteRequest> request, long delayMs) throws IOException {
    Optional<SiteRequest> forced = request.filter(SiteRequest::isForced);
    if (topology.site().role() == SiteRole.PROMOTING) {
      promote(topology, forced);
      return true;
    }
    boolean isWaiting = allowsPartial(forced) && topology.epochs().equals(epochs);
    epochs = topology.epochs();
    stalledSinceMs = isWaiting ? Math.min(stalledSinceMs, cluster.nowMs()) : NEVER;
    boolean isStalled = cluster.nowMs() - stalledSinceMs > MAX_STALL_MS;
    if (isStalled && refusal(topology, forced.orElseThrow()).isEmpty()) {
      return giveUpArchive(topology, forced.orElseThrow(), "the shards make no progress");
    }
    try {
      boolean isBusy = follow(topology, request, delayMs);
      failingSinceMs = NEVER;
      return isBusy;
    } catch (ShardUnavailableException | TakeoverRefusedException e) {
      if (isStalled) {
        return giveUpArchive(topology, forced.orElseThrow(), e.getMessage());
      }
      throw e;
    } catch (IOException e) {
      failingSinceMs = Math.min(failingSinceMs, cluster.nowMs());
      if (forced.isEmpty() || cluster.nowMs() - failingSinceMs < MAX_DESTINATION_WAIT_MS) {
        throw e;
      }
      return giveUpArchive(topology, forced.get(), e.getMessage());
    }
  }

  private Optional<String> refusal(Topology topology, SiteRequest request) {
    Optional<ArchivedCut> cut =
        follower.cut().filter(_ -> topology.site().role() != SiteRole.SYNCING);
    return TakeoverCheck.missingKeys(request, topology, follower.cut().isPresent())
        .or(() -> TakeoverCheck.refusal(request, follower.masters(), cut, failingSinceMs == NEVER));
  }

  private boolean isBeyond(SiteRequest forced) {
    return follower.cut().filter(cut -> cut.timeMs() > forced.untilMs()).isPresent();
  }

  private boolean giveUpArchive(Topology topology, SiteRequest request, String reason)
      throws TakeoverRefusedException {
    Optional<String> refusal = refusal(topology, request);
    if (refusal.isPresent()) {
      throw new TakeoverRefusedException(refusal.get() + " (" + reason + ")");
    }
    log.accept("Promoting without the rest of the archive: " + reason);
    cluster.request(SiteChange.of(topology, topology.site().in(SiteRole.PROMOTING)));
    return true;
  }

  private static boolean allowsPartial(Optional<SiteRequest> forced) {
    return forced.filter(SiteRequest::allowsPartial).isPresent();
  }

  /** Whether the destination names this site as the primary of a new term. */
  private boolean isNamed(Topology topology) {
    return primary.siteId() == topology.databaseId() && primary.term() > topology.site().term();
  }

  private boolean follow(Topology topology, Optional<SiteRequest> request, long delayMs)
      throws IOException {
    SiteState site = topology.site();
    long startMs = cluster.nowMs();
    SiteRecords records = destination.read();
    boolean isRecorded = records.has(SiteRecord.Kind.SEEN, topology.databaseId());
    recordedUntilMs = isRecorded ? cluster.nowMs() + PrimarySite.MAX_SILENCE_MS : 0;
    primary = records.primary();
    boolean isNamed = isNamed(topology);
    boolean isNewPeer =
        primary.term() == site.term()
            && primary.siteId() != site.peerId()
            && primary.siteId() != Topology.NO_ID;
    if (!isNamed && (primary.term() > site.term() || isNewPeer)) {
      // A promotion without the destination must still choose a higher term, and fence this
      // primary.
      cluster.request(
          SiteChange.of(
              topology, site.following(primary.siteId(), primary.term(), primary.timeMs())));
      return true;
    }
    boolean wantsSwitchover =
        !isNamed && request.filter(it -> it.kind() == SiteRequest.Kind.SWITCHOVER).isPresent();
    if (!wantsSwitchover) {
      withdrawRequests(topology, records);
    }
    // A shard may be beyond the cut in the record, so this site's own promotion hides no cuts.
    SiteRecord history =
        isNamed
            ? new SiteRecord(SiteRecord.Kind.PRIMARY, site.term(), Topology.NO_ID, site.cutMs())
            : primary;
    long newestMs = archive.newestCut(history).map(ArchivedCut::untilMs).orElse(0L);
    advancedMs = newestMs == archiveMs ? advancedMs : startMs;
    archiveMs = newestMs;
    readMs = startMs;
    if (records.has(SiteRecord.Kind.STANDBY, topology.databaseId())) {
      listedSinceMs = Math.min(listedSinceMs, startMs);
    }
    long untilMs =
        request
            .map(SiteRequest::untilMs)
            .orElse(delayMs == 0 ? SiteRequest.LATEST : startMs - delayMs);
    long limitMs = request.map(SiteRequest::untilMs).orElse(SiteRequest.LATEST);
    if (site.role() == SiteRole.SYNCING && newestMs > 0) {
      // A site that was promoted without this record could never fence the old primary.
      destination.mark(SiteRecord.Kind.STANDBY, topology.databaseId(), records);
    }
    if (!follower.advance(topology, history, isNamed ? primary.timeMs() : untilMs, limitMs)) {
      return true;
    }
    cluster.keepDestination();
    destination.mark(SiteRecord.Kind.STANDBY, topology.databaseId(), records);
    destination.mark(SiteRecord.Kind.RULES, topology.databaseId(), records);
    failingSinceMs = NEVER;
    // Once this site is named, the primary has stepped down, and a refusal would leave none.
    Optional<String> refusal = request.filter(_ -> !isNamed).flatMap(it -> refusal(topology, it));
    if (refusal.isPresent()) {
      withdrawRequests(topology, records);
      throw new TakeoverRefusedException(refusal.get());
    }
    if (isNamed && follower.cut().orElseThrow().timeMs() >= primary.timeMs()
        || request.filter(SiteRequest::isForced).isPresent()) {
      cluster.request(SiteChange.of(topology, site.in(SiteRole.PROMOTING)));
      return true;
    }
    if (isNamed) {
      throw new IOException("the archive lacks files for the last cut of the switchover");
    }
    destination.report(follower.appliedUntilMs(), records);
    unconfirmedSinceMs = isRecorded ? NEVER : Math.min(unconfirmedSinceMs, cluster.nowMs());
    catchUpRounds =
        wantsSwitchover && follower.appliedUntilMs() >= archiveMs ? catchUpRounds + 1 : 0;
    boolean isRequested = wantsSwitchover && !ownRequests(topology, records).isEmpty();
    if (isRequested
        || catchUpRounds
            >= (cluster.nowMs() - startMs < MAX_CATCH_UP_MS ? 1 : MAX_CATCH_UP_ROUNDS)) {
      requestSwitchover(topology, records);
    }
    return wantsSwitchover;
  }

  private static List<SiteRecord> ownRequests(Topology topology, SiteRecords records) {
    return records.of(SiteRecord.Kind.SWITCHOVER).stream()
        .filter(request -> request.siteId() == topology.databaseId())
        .toList();
  }

  private void requestSwitchover(Topology topology, SiteRecords records) throws IOException {
    long nowMs = cluster.nowMs();
    long term = topology.site().term() + 1;
    List<SiteRecord> earlier = ownRequests(topology, records);
    if (earlier.stream().allMatch(it -> Math.abs(nowMs - it.timeMs()) >= RENEWAL_MS)) {
      new SiteRecord(SiteRecord.Kind.SWITCHOVER, term, topology.databaseId(), nowMs)
          .write(destination.storage());
      // The previous request stays, because a directory listing in progress can miss the new one.
      for (SiteRecord request : earlier) {
        if (nowMs - request.timeMs() > MIN_REQUEST_LIFE_MS && !request.equals(earlier.getLast())) {
          request.delete(destination.storage());
        }
      }
    }
  }

  private void withdrawRequests(Topology topology, SiteRecords records) throws IOException {
    for (SiteRecord request : ownRequests(topology, records)) {
      request.delete(destination.storage());
    }
  }

  /**
   * Completes a promotion. The masters refuse the archive in this role, so no sentinel can move a
   * shard between this check and the change.
   */
  private void promote(Topology topology, Optional<SiteRequest> forced) throws IOException {
    SiteState site = topology.site();
    Map<String, SiteMasters.Data> masters = new SiteMasters(cluster, topology).read();
    Optional<ArchivedCut> cut = follower.verify(masters);
    boolean isWanted =
        forced.filter(it -> !isBeyond(it) && refusal(topology, it).isEmpty()).isPresent()
            || isNamed(topology) && cut.filter(it -> it.timeMs() >= primary.timeMs()).isPresent();
    if (!isWanted) {
      SiteRole next = topology.sentinels().isLayoutPending() ? SiteRole.SYNCING : SiteRole.STANDBY;
      cluster.request(SiteChange.of(topology, site.in(next)));
      return;
    }
    if (cut.isPresent() && follower.tryRevertLayout(topology, cut.get())) {
      return;
    }
    // A failover right after the promotion must not move one shard back.
    Optional<String> waiting =
        masters.keySet().stream().filter(shard -> !masters.get(shard).isDurable()).findFirst();
    if (waiting.isPresent() && !allowsPartial(forced)) {
      throw new ShardUnavailableException(
          waiting.get(), "a majority of the copies lacks the last cut");
    }
    long term = isNamed(topology) ? primary.term() : Math.max(site.term(), primary.term()) + 1;
    long cutMs = cut.map(ArchivedCut::timeMs).orElse(follower.appliedUntilMs());
    try {
      if (failingSinceMs == NEVER) {
        destination.claim(term, cutMs, primary);
        primary = new SiteRecord(SiteRecord.Kind.PRIMARY, term, topology.databaseId(), cutMs);
      }
    } catch (IOException e) {
      log.accept("Cannot record the promotion yet: " + e.getMessage());
    }
    cluster.request(SiteChange.of(topology, site.in(SiteRole.PRIMARY, term, cutMs)));
  }
}
