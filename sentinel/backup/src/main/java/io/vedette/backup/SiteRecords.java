package io.vedette.backup;

import io.vedette.backup.storage.BackupStorage;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;

/** The {@link SiteRecord}s of a destination at one moment. */
public record SiteRecords(List<SiteRecord> all) {
  /**
   * A storage has no compare-and-set, so two sites can claim the same term. All sites then agree on
   * the one with the higher ID.
   */
  private static final Comparator<SiteRecord> ORDER =
      Comparator.comparingLong(SiteRecord::term)
          .thenComparingLong(SiteRecord::siteId)
          .thenComparingLong(SiteRecord::timeMs);

  public static SiteRecords read(BackupStorage destination) throws IOException {
    return new SiteRecords(
        destination.directory(SiteRecord.DIRECTORY).list().stream()
            .flatMap(name -> SiteRecord.parse(name).stream())
            .sorted(ORDER)
            .toList());
  }

  /** Returns the records of a kind, the one with the highest term last. */
  public List<SiteRecord> of(SiteRecord.Kind kind) {
    return all.stream().filter(one -> one.kind() == kind).toList();
  }

  /** Returns the record of the current primary. */
  public SiteRecord primary() {
    List<SiteRecord> primaries = of(SiteRecord.Kind.PRIMARY);
    return primaries.isEmpty() ? SiteRecord.FIRST_PRIMARY : primaries.getLast();
  }

  public boolean hasStandby(long siteId) {
    return of(SiteRecord.Kind.STANDBY).stream().anyMatch(one -> one.siteId() == siteId);
  }
}
