package io.vedette.backup.archive.catalog;

import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;

/**
 * Decides which files are not needed to restore a given time or any later one. Its memory use
 * depends on the number of histories, not of cuts. Pass all cuts to {@link #add} before the first
 * query.
 */
public final class ArchiveRetention {
  private final long keepFromMs;
  private final Timelines timelines;
  private final List<BaseSnapshot> bases;

  /** The offsets of each history among the cuts after {@code keepFromMs}. */
  private final Map<String, LongSummaryStatistics> offsets = new HashMap<>();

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
    for (StreamPosition at : cut.positions()) {
      offsets.computeIfAbsent(at.history(), _ -> new LongSummaryStatistics()).accept(at.offset());
    }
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
    offsets.forEach((history, range) -> {
      long from = oldestBaseOffset(history, range);
      timelines.family(history).keySet().forEach(member -> needed.merge(member, from, Math::min));
    });
    return needed;
  }

  /**
   * Returns the offset of the oldest base snapshot to keep. If a backup started at {@code
   * keepFromMs}, the kept period begins with its snapshot a moment later. Covering that short
   * interval would require the previous base and its whole stream.
   */
  private long oldestBaseOffset(String history, LongSummaryStatistics range) {
    Long floor = timelines.basesOf(history, bases).floorKey(range.getMin());
    return bases.stream()
        .filter(
            base -> base.startMs() == keepFromMs && timelines.contains(history, base.position()))
        .map(base -> base.position().offset())
        .filter(offset -> offset > range.getMin() && offset <= range.getMax())
        .findFirst()
        .orElse(floor == null ? range.getMin() : floor);
  }
}
