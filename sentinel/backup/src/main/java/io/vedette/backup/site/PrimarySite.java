package io.vedette.backup.site;

import io.vedette.backup.SiteRecord;
import io.vedette.backup.SiteRecords;
import io.vedette.backup.StandbyReport;
import io.vedette.backup.archive.ArchivePace;
import io.vedette.backup.archive.ArchiveTail;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.RecoveryCatalog;
import io.vedette.protocol.topology.SiteChange;
import io.vedette.protocol.topology.SiteHealth;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteState;
import io.vedette.protocol.topology.Topology;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The duties of the site that writes the archive: it steps down after a promotion, hands over on
 * request, and renews {@code max-archive-lag}.
 */
final class PrimarySite {
  /** A standby that is silent for this long was probably removed. */
  private static final long MAX_REPORT_AGE_MS = 86_400_000;

  /** A running standby reports six times in this period. */
  static final long MAX_SILENCE_MS = 60_000;

  /** Outlasts a change of the topology that an earlier listing without a standby has caused. */
  private static final long SETTLE_MS = 3_000;

  private static final long NEVER = Long.MAX_VALUE;

  private final SwitchoverRequests requests = new SwitchoverRequests();
  private final SiteCluster cluster;
  private final SiteDestination destination;
  private final ArchiveTail archive;

  /** The epochs in which all masters were seen in a role of the switchover, and since when. */
  private List<Long> roleEpochs = List.of();

  private long roleSinceMs;
  private long claimedTerm = -1;

  /** Since when the topology records a standby. */
  private long recordedSinceMs = NEVER;

  /** The newest report of each other site. */
  private volatile List<StandbyReport> reports = List.of();

  private volatile SiteRecords listing = new SiteRecords(List.of(), List.of());

  PrimarySite(SiteCluster cluster, SiteDestination destination, ArchiveTail archive) {
    this.cluster = cluster;
    this.destination = destination;
    this.archive = archive;
  }

  /** Takes the next step; returns whether another one follows at once. */
  boolean step(Topology topology, SiteRecords records) throws IOException {
    SiteState site = topology.site();
    SiteRecord primary = records.primary();
    listing = records;
    if (records.isShared() && !destination.isMember(records)) {
      onDestinationFailed(topology);
      return false;
    }
    if (primary.replaces(topology)) {
      boolean isPlanned = site.role() == SiteRole.HANDING_OVER && primary.siteId() == site.peerId();
      SiteRole next = isPlanned ? SiteRole.STANDBY : SiteRole.FENCED;
      cluster.request(
          SiteChange.of(
              topology,
              site.in(next).following(primary.siteId(), primary.term(), primary.timeMs())));
      return true;
    }
    if (records.isShared()) {
      cluster.keepDestination();
    }
    // A recorded standby may still follow an earlier destination, so only an operator removes it.
    cluster.recordStandby(
        cluster.isStandbyRecorded() || !records.standbysOf(topology.databaseId()).isEmpty());
    cluster.setArchiveDemand(demand(site, records));
    if (site.role() == SiteRole.HANDING_OVER) {
      handOver(topology, primary);
      return true;
    }
    requests.update(records, site.term() + 1, cluster.nowMs());
    claim(site, records);
    if (site.role() == SiteRole.DRAINING) {
      drain(topology);
      return true;
    }
    Optional<Long> request = successor(topology);
    if (request.isPresent()) {
      cluster.request(
          SiteChange.of(topology, site.switchingOver(SiteRole.DRAINING, request.get())));
    } else if (cluster.archivedUntilMs() > 0) {
      new SiteMasters(cluster, topology).reportArchived(cluster.archivedUntilMs());
    }
    confirmReports(topology, records);
    return request.isPresent();
  }

  /**
   * Copies the term and the sites from the topology to the destination, which may be new, or may
   * have been unavailable during the promotion.
   */
  private void claim(SiteState site, SiteRecords records) throws IOException {
    boolean isNeeded = site.term() > 0 || cluster.archivedUntilMs() > 0;
    boolean lacksPeer =
        site.peerId() != Topology.NO_ID && !records.has(SiteRecord.Kind.STANDBY, site.peerId());
    boolean isMissing =
        site.term() > claimedTerm || records.primary().term() < site.term() || lacksPeer;
    if (isNeeded && isMissing && destination.isMember(records)) {
      destination.claim(site.term(), site.cutMs(), records.primary());
      if (lacksPeer) {
        destination.mark(SiteRecord.Kind.STANDBY, site.peerId(), records);
      }
      claimedTerm = site.term();
    }
  }

  private void confirmReports(Topology topology, SiteRecords records) throws IOException {
    reports =
        records.reports().stream()
            .map(StandbyReport::siteId)
            .filter(id -> id != topology.databaseId())
            .distinct()
            .sorted()
            .map(id -> records.reportsOf(id).getLast())
            .toList();
    recordedSinceMs =
        topology.sentinels().hasStandby() && !reports.isEmpty()
            ? Math.min(recordedSinceMs, cluster.nowMs())
            : NEVER;
    // A later cut shows that the masters could still be reached, and so receive the topology.
    if (cluster.archivedUntilMs() - SETTLE_MS >= recordedSinceMs) {
      for (StandbyReport report : reports) {
        destination.mark(SiteRecord.Kind.SEEN, report.siteId(), records);
      }
    }
  }

  /** Deletes the records of the silent standbys. One that runs again makes itself known again. */
  void forgetSilentStandbys(SiteRecords records) throws IOException {
    List<Long> silent = silentStandbys(records);
    for (long siteId : silent) {
      destination.forget(siteId, records);
    }
    cluster.recordStandby(!silent.containsAll(records.standbysOf(cluster.topology().databaseId())));
  }

  private List<Long> silentStandbys(SiteRecords records) {
    return records.standbysOf(cluster.topology().databaseId()).stream()
        .filter(id ->
            records.reportsOf(id).stream()
                .allMatch(it -> cluster.nowMs() - it.timeMs() >= MAX_SILENCE_MS))
        .toList();
  }

  /** Thread-safe. */
  SiteHealth health(long writableTerm) {
    boolean isUnlisted =
        cluster.isStandbyRecorded()
            && listing.standbysOf(cluster.topology().databaseId()).isEmpty();
    return SiteHealth.ofPrimary(
        writableTerm, standbys(), isUnlisted ? 1 : silentStandbys(listing).size());
  }

  private List<SiteHealth.Standby> standbys() {
    long nowMs = cluster.nowMs();
    return reports.stream()
        .filter(it -> nowMs - it.timeMs() < MAX_REPORT_AGE_MS)
        .map(it ->
            new SiteHealth.Standby(
                Long.toHexString(it.siteId()), it.lagMs(), Math.max(0, nowMs - it.timeMs())))
        .toList();
  }

  /** Accepts writes again if a switchover has not stopped the streams yet. */
  void onDestinationFailed(Topology topology) {
    if (topology.site().role() == SiteRole.DRAINING) {
      cluster.request(SiteChange.of(topology, topology.site().in(SiteRole.PRIMARY)));
    }
  }

  private static ArchivePace.Demand demand(SiteState site, SiteRecords records) {
    if (site.role() != SiteRole.PRIMARY) {
      return ArchivePace.Demand.SWITCHOVER;
    }
    return records.isShared() ? ArchivePace.Demand.STANDBY : ArchivePace.Demand.RESTORE;
  }

  /** A switchover waits for a reshard, and does not stop writes unless the archiver works. */
  private Optional<Long> successor(Topology topology) {
    long nowMs = cluster.nowMs();
    return requests.acknowledged().stream()
        .filter(_ -> topology.moves().isEmpty())
        .filter(_ -> nowMs - cluster.archivedUntilMs() < RecoveryCatalog.MAX_CUT_DISTANCE_MS)
        .findFirst();
  }

  /**
   * Stops the streams once a cut has succeeded while all masters block commits. No transaction is
   * partly applied after that cut. This is the last step that the primary can undo by itself, so it
   * needs a fresh acknowledgment.
   */
  private void drain(Topology topology) throws IOException {
    SiteState site = topology.site();
    if (!requests.isWaiting(site.peerId())) {
      cluster.request(SiteChange.of(topology, site.in(SiteRole.PRIMARY)));
    } else if (checkCutInRole(topology) && requests.acknowledged().contains(site.peerId())) {
      cluster.request(
          SiteChange.of(topology, site.switchingOver(SiteRole.HANDING_OVER, site.peerId())));
    }
  }

  /** Returns whether the archive has a cut from after all masters took the site's current role. */
  private boolean checkCutInRole(Topology topology) throws IOException {
    if (!topology.epochs().equals(roleEpochs)) {
      new SiteMasters(cluster, topology).read();
      roleEpochs = topology.epochs();
      roleSinceMs = cluster.nowMs();
    }
    return cluster.archivedUntilMs() > roleSinceMs;
  }

  /** Names the successor once the archive has every byte, so the way back needs no snapshot. */
  private void handOver(Topology topology, SiteRecord primary) throws IOException {
    SiteState site = topology.site();
    // Users and settings are not in the streams, so an earlier cut at the same offsets may lack
    // some.
    if (!checkCutInRole(topology)) {
      return;
    }
    Map<String, SiteMasters.Data> masters = new SiteMasters(cluster, topology).read();
    Optional<ArchivedCut> last =
        archive.newestCut(primary).filter(cut -> SiteMasters.areAt(cut, masters));
    // The cut must have its base snapshots before this site stops archiving.
    if (last.isPresent() && cluster.archivedUntilMs() >= last.get().timeMs()) {
      new SiteRecord(SiteRecord.Kind.PRIMARY, site.term() + 1, site.peerId(), last.get().timeMs())
          .write(destination.storage());
    }
  }
}
