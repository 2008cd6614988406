package io.vedette.backup;

import io.vedette.backup.storage.BackupStorage;
import io.vedette.protocol.topology.Topology;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** The {@link SiteRecord}s and {@link StandbyReport}s of a destination at one moment. */
public record SiteRecords(List<SiteRecord> all, List<StandbyReport> reports) {
  /**
   * A storage has no compare-and-set, so two sites can claim the same term. All sites then agree on
   * the one with the higher ID.
   */
  private static final Comparator<SiteRecord> ORDER =
      Comparator.comparingLong(SiteRecord::term)
          .thenComparingLong(SiteRecord::siteId)
          .thenComparingLong(SiteRecord::timeMs);

  public static SiteRecords read(BackupStorage destination) throws IOException {
    List<String> names = destination.directory(SiteRecord.DIRECTORY).list();
    return new SiteRecords(
        names.stream().flatMap(name -> SiteRecord.parse(name).stream()).sorted(ORDER).toList(),
        names.stream()
            .flatMap(name -> StandbyReport.parse(name).stream())
            .sorted(Comparator.comparingLong(StandbyReport::timeMs))
            .toList());
  }

  /**
   * Records the primary of a term, unless the destination names one of this or a later term. This
   * must precede the first cut: after the loss of the destination, a standby can fence only a
   * primary whose ID and term it has read.
   *
   * @param cutMs the time of the cut from which the term started
   */
  public static void recordPrimary(BackupStorage destination, long term, long siteId, long cutMs)
      throws IOException {
    if (siteId != Topology.NO_ID) {
      SiteRecord current = read(destination).primary();
      if (current.term() < term || current.equals(SiteRecord.FIRST_PRIMARY)) {
        SiteRecord.ofPrimary(term, siteId, cutMs).write(destination);
      }
    }
  }

  /** Returns the records of a kind, the one with the highest term last. */
  public List<SiteRecord> of(SiteRecord.Kind kind) {
    return all.stream().filter(one -> one.kind() == kind).toList();
  }

  /** Returns the record of the current primary. */
  public SiteRecord primary() {
    return Stream.concat(of(SiteRecord.Kind.ORIGIN).stream(), of(SiteRecord.Kind.PRIMARY).stream())
        .max(ORDER)
        .orElse(SiteRecord.FIRST_PRIMARY);
  }

  /** Whether the database has ever had a second site. */
  public boolean isShared() {
    return all.stream().anyMatch(one -> one.kind() != SiteRecord.Kind.ORIGIN);
  }

  /**
   * Returns the IDs of a site's standbys. A listing can miss a report that is being replaced, but
   * not its confirmation.
   */
  public List<Long> standbysOf(long siteId) {
    return Stream.concat(
            reports.stream().map(StandbyReport::siteId),
            of(SiteRecord.Kind.SEEN).stream().map(SiteRecord::siteId))
        .filter(id -> id != siteId)
        .distinct()
        .toList();
  }

  /** Returns the reports of a standby, the newest last. */
  public List<StandbyReport> reportsOf(long siteId) {
    return reports.stream().filter(one -> one.siteId() == siteId).toList();
  }

  public boolean has(SiteRecord.Kind kind, long siteId) {
    return of(kind).stream().anyMatch(one -> one.siteId() == siteId);
  }
}
