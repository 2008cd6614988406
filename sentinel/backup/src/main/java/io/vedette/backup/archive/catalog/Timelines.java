package io.vedette.backup.archive.catalog;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Relates replication histories through their branches, like PostgreSQL's timelines. Histories that
 * are connected by branches form a family, within which offsets are comparable. Immutable and
 * thread-safe.
 */
public final class Timelines {
  /** The shared byte count that marks two histories as unrelated. */
  public static final long UNRELATED = -1;

  private final List<HistoryBranch> branches;
  private final Map<String, Map<String, Long>> families = new ConcurrentHashMap<>();
  private final Map<String, String> survivors = new ConcurrentHashMap<>();

  public Timelines(List<HistoryBranch> branches) {
    this.branches = List.copyOf(branches);
  }

  public Timelines with(HistoryBranch branch) {
    return new Timelines(Stream.concat(branches.stream(), Stream.of(branch)).toList());
  }

  /**
   * Returns the members of a history's family, each with the number of bytes that it shares with
   * that history.
   */
  public Map<String, Long> family(String history) {
    return families.computeIfAbsent(history, this::findFamily);
  }

  private Map<String, Long> findFamily(String history) {
    Map<String, Long> shared = new HashMap<>(Map.of(history, Long.MAX_VALUE));
    Deque<String> changed = new ArrayDeque<>(List.of(history));
    while (!changed.isEmpty()) {
      String member = changed.remove();
      for (HistoryBranch branch : branches) {
        if (branch.from().equals(member) || branch.to().equals(member)) {
          String other = branch.from().equals(member) ? branch.to() : branch.from();
          long bytes = Math.min(shared.get(member), branch.sharedBytes());
          if (bytes > shared.getOrDefault(other, UNRELATED)) {
            shared.put(other, bytes);
            changed.add(other);
          }
        }
      }
    }
    return Map.copyOf(shared);
  }

  /** Whether a history passes through a position, or will when it is long enough. */
  public boolean contains(String history, StreamPosition position) {
    return position.offset() <= family(history).getOrDefault(position.history(), UNRELATED);
  }

  /** Whether a position includes writes that a later master of the shard did not have. */
  public boolean isDiscarded(StreamPosition position) {
    return !contains(survivorOf(position.history()), position);
  }

  private String survivorOf(String history) {
    return survivors.computeIfAbsent(history, this::findSurvivor);
  }

  /**
   * Returns the offset up to which a copy has the stream that survives from a history; {@link
   * #UNRELATED} if it has none of it.
   *
   * @param path the copy's histories, each with the offset at which it ends
   */
  public long sharedBytes(String history, List<StreamPosition> path) {
    Map<String, Long> family = family(survivorOf(history));
    return path.stream()
        .mapToLong(end -> Math.min(end.offset(), family.getOrDefault(end.history(), UNRELATED)))
        .max()
        .orElse(UNRELATED);
  }

  public boolean hasDiscardedWrites(ArchivedCut cut) {
    return cut.positions().stream().anyMatch(this::isDiscarded);
  }

  /**
   * Returns the family's surviving history, which has no recorded successor. Only the branches of
   * the highest term count, because a replaced primary may record more. Timestamps only break ties.
   */
  private String findSurvivor(String history) {
    List<HistoryBranch> related =
        branches.stream().filter(branch -> family(history).containsKey(branch.to())).toList();
    long term = related.stream().mapToLong(HistoryBranch::term).max().orElse(0);
    List<HistoryBranch> current = related.stream().filter(branch -> branch.term() == term).toList();
    Set<String> left = current.stream().map(HistoryBranch::from).collect(Collectors.toSet());
    return current.stream()
        .filter(branch -> !left.contains(branch.to()))
        .max(Comparator.comparingLong(HistoryBranch::timeMs))
        .map(HistoryBranch::to)
        .orElse(history);
  }

  /** Returns the snapshots that a history passes through, by offset. */
  public NavigableMap<Long, BaseSnapshot> basesOf(String history, List<BaseSnapshot> bases) {
    NavigableMap<Long, BaseSnapshot> usable = new TreeMap<>();
    for (BaseSnapshot base : bases) {
      if (contains(history, base.position())) {
        usable.put(base.position().offset(), base);
      }
    }
    return usable;
  }
}
