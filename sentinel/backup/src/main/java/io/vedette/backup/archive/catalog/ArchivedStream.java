package io.vedette.backup.archive.catalog;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** The snapshots and segments from which the positions of one history can be rebuilt. */
public final class ArchivedStream {
  private final NavigableMap<Long, BaseSnapshot> bases;

  /** Contiguous parts of runs by first offset. They do not overlap. */
  private final NavigableMap<Long, ShardReplay.Part> parts = new TreeMap<>();

  /** The end of each sequence of adjacent parts, by its first offset. */
  private final NavigableMap<Long, Long> reaches = new TreeMap<>();

  /** Takes the runs of the whole archive, sorted by their first offset. */
  public ArchivedStream(
      String history, Timelines timelines, List<BaseSnapshot> bases, List<StreamRun> runs) {
    this.bases = timelines.basesOf(history, bases);
    Map<String, Long> family = timelines.family(history);
    long end = -1;
    for (StreamRun run : runs) {
      long from = Math.max(run.from(), end);
      long to = Math.min(run.to(), family.getOrDefault(run.history(), Timelines.UNRELATED));
      if (from < to) {
        parts.put(from, new ShardReplay.Part(run, from, to));
        reaches.put(from == end ? reaches.lastKey() : from, to);
        end = to;
      }
    }
  }

  /** Returns the newest snapshot at or before an offset. */
  public Optional<BaseSnapshot> baseFor(long offset) {
    return Optional.ofNullable(bases.floorEntry(offset)).map(Map.Entry::getValue);
  }

  /** Returns the offset up to which the stream is stored without a gap. */
  public long reachFrom(long offset) {
    Map.Entry<Long, Long> reach = reaches.floorEntry(offset);
    return reach == null ? offset : Math.max(offset, reach.getValue());
  }

  /** Returns the parts that make up a range without a gap. */
  public List<ShardReplay.Part> parts(long from, long to) {
    if (from == to) {
      return List.of();
    }
    return parts.subMap(parts.floorKey(from), to).values().stream()
        .map(p -> new ShardReplay.Part(p.run(), Math.max(p.from(), from), Math.min(p.to(), to)))
        .toList();
  }
}
