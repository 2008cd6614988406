package io.vedette.backup.site;

import io.vedette.backup.OwnerFile;
import io.vedette.backup.SiteRecord;
import io.vedette.backup.SiteRecords;
import io.vedette.backup.StandbyReport;
import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.util.List;

/** What the roles of a site read from and write to their shared destination. */
record SiteDestination(BackupStorage storage, SiteCluster cluster) {
  private static final long REPORT_INTERVAL_MS = 10_000;

  SiteRecords read() throws IOException {
    return SiteRecords.read(storage);
  }

  /**
   * Whether this cluster has written to the destination or followed it. Any other cluster has a
   * wrong {@code backup-destination}, and must neither obey nor replace the primary.
   */
  boolean isMember(SiteRecords records) throws IOException {
    return records.has(SiteRecord.Kind.STANDBY, cluster.topology().databaseId())
        || new OwnerFile(storage).hasAny(cluster.sentinelIds());
  }

  /** Records this cluster as the primary of a term, and allows its sentinels to write backups. */
  void claim(long term, long cutMs, SiteRecord current) throws IOException {
    new OwnerFile(storage).add(cluster.sentinelIds());
    SiteRecord claim = SiteRecord.ofPrimary(term, cluster.topology().databaseId(), cutMs);
    // Some stores allow only one write per second to a key.
    if (!claim.equals(current)) {
      claim.write(storage);
    }
  }

  /** Writes a record without a term and a time, unless it exists. */
  void mark(SiteRecord.Kind kind, long siteId, SiteRecords records) throws IOException {
    if (!records.has(kind, siteId)) {
      new SiteRecord(kind, 0, siteId, 0).write(storage);
    }
  }

  /**
   * Deletes the confirmation first, so that no standby takes itself for recorded when it is not.
   */
  void forget(long siteId, SiteRecords records) throws IOException {
    new SiteRecord(SiteRecord.Kind.SEEN, 0, siteId, 0).delete(storage);
    for (StandbyReport report : records.reportsOf(siteId)) {
      storage.delete(report.path());
    }
  }

  /** Replaces this standby's report if it is due. */
  void report(long appliedUntilMs, SiteRecords records) throws IOException {
    long siteId = cluster.topology().databaseId();
    long nowMs = cluster.nowMs();
    List<StandbyReport> earlier = records.reportsOf(siteId);
    if (earlier.stream().allMatch(it -> Math.abs(nowMs - it.timeMs()) >= REPORT_INTERVAL_MS)) {
      storage.write(
          new StandbyReport(siteId, nowMs, Math.max(0, nowMs - appliedUntilMs)).path(),
          new byte[0]);
      for (StandbyReport report : earlier) {
        storage.delete(report.path());
      }
    }
  }
}
