package io.vedette.backup.site;

import io.vedette.backup.OwnerFile;
import io.vedette.backup.SiteRecord;
import io.vedette.backup.SiteRecords;
import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;

/** What the roles of a site read from and write to their shared destination. */
record SiteDestination(BackupStorage storage, SiteCluster cluster) {
  /** A primary ignores an older request for a switchover, whose standby may be gone. */
  static final long MAX_REQUEST_AGE_MS = 60_000;

  SiteRecords read() throws IOException {
    return SiteRecords.read(storage);
  }

  /**
   * Whether this cluster has written to the destination or followed it. Any other cluster has a
   * wrong {@code backup-destination}, and must neither obey nor replace the primary.
   */
  boolean isMember(SiteRecords records) throws IOException {
    return records.hasStandby(cluster.topology().databaseId())
        || new OwnerFile(storage).hasAny(cluster.sentinelIds());
  }

  /** Records this cluster as the primary of a term, and allows its sentinels to write backups. */
  void claim(long term, long cutMs) throws IOException {
    new OwnerFile(storage).add(cluster.sentinelIds());
    new SiteRecord(SiteRecord.Kind.PRIMARY, term, cluster.topology().databaseId(), cutMs)
        .write(storage);
  }
}
