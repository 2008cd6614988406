package io.vedette.backup.archive.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which files no restore to a given time or later needs. Its memory depends on the number
 * of histories, not of cuts. Pass all cuts to {@link #add} before the first question.
 */
public final class ArchiveRetention {
  private final long keepFromMs;
  private final Timelines timelines;
  private final List<BaseSnapshot> bases;

  /** The lowest offset of each history among the cuts after {@code keepFromMs}. */
  private final Map<String, Long> lowestOffsets = new HashMap<>();

  /** The cut that a restore to {@code keepFromMs} uses; null if there is none. */
  private ArchivedCut oldest;

  private Map<String, Long> neededOffsets;

  public ArchiveRetention(long keepFromMs, Timelines timelines, List<BaseSnapshot> bases) {
    this.keepFromMs = keepFromMs;
    this.timelines = timelines;
    this.bases = bases;
  }

  public void add(ArchivedCut cut) {
    if (cut.untilMs() >= keepFromMs) {
      keep(cut);
    }
    if (cut.timeMs() <= keepFromMs
        && (oldest == null || cut.timeMs() > oldest.timeMs())
        && !timelines.hasDiscardedWrites(cut)) {
      oldest = cut;
    }
  }

  private void keep(ArchivedCut cut) {
    cut.positions().forEach(at -> lowestOffsets.merge(at.history(), at.offset(), Math::min));
  }

  /** Whether a time is before the oldest cut that is kept. */
  public boolean isExpired(long timeMs) {
    return oldest != null && timeMs < oldest.timeMs();
  }

  /**
   * Returns the offset from which a history's snapshots and stream are needed.
   *
   * @param writtenMs when the file was written. A new shard's files precede its first cut, so
   *     recent files are needed even if no cut refers to their history.
   */
  public long neededFrom(String history, long writtenMs) {
    if (oldest == null) {
      return 0;
    }
    if (neededOffsets == null) {
      neededOffsets = findNeededOffsets();
    }
    return neededOffsets.getOrDefault(history, isExpired(writtenMs) ? Long.MAX_VALUE : 0);
  }

  private Map<String, Long> findNeededOffsets() {
    keep(oldest);
    Map<String, Long> needed = new HashMap<>();
    lowestOffsets.forEach(
        (history, offset) -> {
          Long base = timelines.basesOf(history, bases).floorKey(offset);
          for (String member : timelines.family(history).keySet()) {
            needed.merge(member, base == null ? offset : base, Math::min);
          }
        });
    return needed;
  }
}
