package io.vedette.backup.site;

import io.vedette.backup.SiteRecord;
import io.vedette.backup.SiteRecords;
import io.vedette.backup.archive.ArchivePace;
import io.vedette.backup.archive.ArchiveTail;
import io.vedette.backup.archive.catalog.ArchivedCut;
import io.vedette.backup.archive.catalog.RecoveryCatalog;
import io.vedette.protocol.topology.SiteChange;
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
  private final SiteCluster cluster;
  private final SiteDestination destination;
  private final ArchiveTail archive;

  /** The epochs in which all masters were seen to block commits, and since when. */
  private List<Long> drainingEpochs = List.of();

  private long drainingSinceMs;
  private long claimedTerm;

  PrimarySite(SiteCluster cluster, SiteDestination destination, ArchiveTail archive) {
    this.cluster = cluster;
    this.destination = destination;
    this.archive = archive;
  }

  /** Takes the next step; returns whether another one follows at once. */
  boolean step(Topology topology, SiteRecords records) throws IOException {
    SiteState site = topology.site();
    SiteRecord primary = records.primary();
    if (!records.all().isEmpty() && !destination.isMember(records)) {
      return false;
    }
    if (primary.replaces(topology)) {
      boolean isPlanned =
          site.role() == SiteRole.HANDING_OVER && primary.siteId() == site.successorId();
      SiteRole next = isPlanned ? SiteRole.STANDBY : SiteRole.FENCED;
      cluster.request(SiteChange.of(topology, site.in(next, primary.term(), primary.timeMs())));
      return true;
    }
    if (!records.all().isEmpty()) {
      cluster.keepDestination();
    }
    cluster.setArchiveDemand(demand(site, records));
    if (site.role() == SiteRole.HANDING_OVER) {
      handOver(topology, primary);
      return true;
    }
    // The destination may have been unavailable during the promotion.
    if (!records.all().isEmpty() && site.term() > claimedTerm) {
      destination.claim(site.term(), site.cutMs());
      claimedTerm = site.term();
    }
    Optional<SiteRecord> request = switchoverRequest(topology, records);
    if (site.role() == SiteRole.DRAINING) {
      drain(topology, request.filter(it -> it.siteId() == site.successorId()).isPresent());
      return true;
    }
    if (request.isPresent()) {
      cluster.request(
          SiteChange.of(topology, site.switchingOver(SiteRole.DRAINING, request.get().siteId())));
    } else if (cluster.archivedUntilMs() > 0) {
      new SiteMasters(cluster, topology).reportArchived(cluster.archivedUntilMs());
    }
    return request.isPresent();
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
    return records.all().isEmpty() ? ArchivePace.Demand.RESTORE : ArchivePace.Demand.STANDBY;
  }

  /** A switchover waits for a reshard, and does not stop writes unless the archiver works. */
  private Optional<SiteRecord> switchoverRequest(Topology topology, SiteRecords records) {
    long nowMs = cluster.nowMs();
    return records.of(SiteRecord.Kind.SWITCHOVER).stream()
        .filter(request -> request.term() == topology.site().term() + 1)
        .filter(request -> Math.abs(nowMs - request.timeMs()) < SiteDestination.MAX_REQUEST_AGE_MS)
        .filter(_ -> topology.moves().isEmpty())
        .filter(_ -> nowMs - cluster.archivedUntilMs() < RecoveryCatalog.MAX_CUT_DISTANCE_MS)
        .findFirst();
  }

  /**
   * Stops the streams once a cut has succeeded while all masters block commits. No transaction is
   * partly applied after that cut.
   */
  private void drain(Topology topology, boolean isRequested) throws IOException {
    SiteState site = topology.site();
    if (!isRequested) {
      cluster.request(SiteChange.of(topology, site.in(SiteRole.PRIMARY)));
    } else if (!topology.epochs().equals(drainingEpochs)) {
      new SiteMasters(cluster, topology).read();
      drainingEpochs = topology.epochs();
      drainingSinceMs = cluster.nowMs();
    } else if (cluster.archivedUntilMs() > drainingSinceMs) {
      cluster.request(
          SiteChange.of(topology, site.switchingOver(SiteRole.HANDING_OVER, site.successorId())));
    }
  }

  /** Names the successor once the archive has every byte, so the way back needs no snapshot. */
  private void handOver(Topology topology, SiteRecord primary) throws IOException {
    SiteState site = topology.site();
    Map<String, SiteMasters.Data> masters = new SiteMasters(cluster, topology).read();
    Optional<ArchivedCut> last =
        archive.newestCut(primary).filter(cut -> SiteMasters.areAt(cut, masters));
    // The cut must have its base snapshots before this site stops archiving.
    if (last.isPresent() && cluster.archivedUntilMs() >= last.get().timeMs()) {
      new SiteRecord(
              SiteRecord.Kind.PRIMARY, site.term() + 1, site.successorId(), last.get().timeMs())
          .write(destination.storage());
    }
  }
}
