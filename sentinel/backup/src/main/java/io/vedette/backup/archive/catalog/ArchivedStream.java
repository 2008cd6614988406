package io.vedette.backup.archive.catalog;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The snapshots and segments from which the positions of one history can be rebuilt. */
final class ArchivedStream {
  private final NavigableMap<Long, BaseSnapshot> bases;

  /** Contiguous parts of segments by first offset. They do not overlap. */
  private final NavigableMap<Long, ShardReplay.Part> parts = new TreeMap<>();

  /** The end of each run of adjacent parts, by its first offset. */
  private final NavigableMap<Long, Long> runs = new TreeMap<>();

  /** Takes the segments of the whole archive, sorted by their first offset. */
  ArchivedStream(
      String history, Timelines timelines, List<BaseSnapshot> bases, List<StreamSegment> segments) {
    this.bases = timelines.basesOf(history, bases);
    Map<String, Long> family = timelines.family(history);
    long end = -1;
    for (StreamSegment segment : segments) {
      long from = Math.max(segment.from(), end);
      long to = Math.min(segment.to(), family.getOrDefault(segment.history(), Timelines.UNRELATED));
      if (from < to) {
        parts.put(from, new ShardReplay.Part(segment, from, to));
        runs.put(from == end ? runs.lastKey() : from, to);
        end = to;
      }
    }
  }

  /** Returns the newest snapshot at or before an offset. */
  Optional<BaseSnapshot> baseFor(long offset) {
    return Optional.ofNullable(bases.floorEntry(offset)).map(Map.Entry::getValue);
  }

  /** Returns the offset up to which the stream is stored without a gap. */
  long reachFrom(long offset) {
    Map.Entry<Long, Long> run = runs.floorEntry(offset);
    return run == null ? offset : Math.max(offset, run.getValue());
  }

  /** Returns the parts that make up a range without a gap. */
  List<ShardReplay.Part> parts(long from, long to) {
    if (from == to) {
      return List.of();
    }
    return parts.subMap(parts.floorKey(from), to).values().stream()
        .map(p -> new ShardReplay.Part(p.segment(), Math.max(p.from(), from), Math.min(p.to(), to)))
        .toList();
  }
}
