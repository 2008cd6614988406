package io.vedette.drill.load;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Records every write and error of one group of clients. Each writer thread fills its own {@link
 * Page}; the log is read after the threads have finished.
 *
 * @param route how the clients reached the database, for display
 */
public record WriteLog(String route, List<Page> pages) {

  /** One client's writes and errors, in order. */
  public static final class Page {
    public final List<Write> writes = new ArrayList<>();
    public final List<ClientError> errors = new ArrayList<>();
    long reads;
  }

  /** An error that a client saw. Its kind is the error code and the first words. */
  public record ClientError(long atNanos, boolean ofRead, String kind) {}

  /** A span between two acknowledged writes. */
  public record Gap(long fromNanos, long toNanos) {
    public double ms() {
      return (toNanos - fromNanos) / 1e6;
    }
  }

  /** Returns a letter that distinguishes the keys of this route's clients. */
  public char initial() {
    return route.charAt(route.lastIndexOf(' ') + 1);
  }

  public static WriteLog ofClients(String route, int clients) {
    return new WriteLog(route, Stream.generate(Page::new).limit(clients).toList());
  }

  public Stream<Write> writes() {
    return pages.stream().flatMap(page -> page.writes.stream());
  }

  public Stream<ClientError> errors() {
    return pages.stream().flatMap(page -> page.errors.stream());
  }

  public long acknowledged() {
    return writes().filter(Write::acknowledged).count();
  }

  public long replicated() {
    return writes().filter(write -> write.acknowledged() && write.replicated).count();
  }

  public long unknown() {
    return writes().filter(write -> write.fate == Write.Fate.UNKNOWN).count();
  }

  public long lost() {
    return writes().filter(write -> write.acknowledged() && write.found == 0).count();
  }

  public long lostReplicated() {
    return writes()
        .filter(write -> write.acknowledged() && write.replicated && write.found == 0)
        .count();
  }

  /** Writes that happened more than once. */
  public long duplicated() {
    return writes().filter(write -> write.found > 1).count();
  }

  public long reads() {
    return pages.stream().mapToLong(page -> page.reads).sum();
  }

  /** Returns the number of errors of each kind. */
  public Map<String, Long> errorsByKind() {
    Map<String, Long> kinds = new TreeMap<>();
    errors().forEach(error -> kinds.merge(withoutTimes(error.kind()), 1L, Long::sum));
    return kinds;
  }

  /** Masks durations, so that otherwise equal errors are counted together. */
  private static String withoutTimes(String kind) {
    return kind.replaceAll("\\d+ ms", "N ms");
  }

  /** The most errors that one client saw. */
  public long maxErrorsOfOneClient() {
    return pages.stream().mapToLong(page -> page.errors.size()).max().orElse(0);
  }

  /**
   * Returns when the new master first acknowledged a write. To exclude delayed replies of the old
   * master, the write must have been sent after the fault or acknowledged after the promotion.
   *
   * @param injectedNanos when the fault took effect
   * @param promotedNanos when the new master was announced, if it was
   */
  public OptionalLong firstAfterFault(int shard, long injectedNanos, OptionalLong promotedNanos) {
    long announced = promotedNanos.orElse(Long.MAX_VALUE);
    return writes()
        .filter(write -> write.shard == shard && write.acknowledged())
        .filter(write -> write.startNanos >= injectedNanos || write.endNanos >= announced)
        .mapToLong(write -> write.endNanos)
        .min();
  }

  /**
   * Returns when the last shard acknowledged a write sent after the fault; empty if one never did.
   */
  public OptionalLong lastShardAfterFault(long injectedNanos) {
    List<OptionalLong> firsts =
        writes()
            .map(write -> write.shard)
            .distinct()
            .map(shard -> firstAfterFault(shard, injectedNanos, OptionalLong.empty()))
            .toList();
    return firsts.contains(OptionalLong.empty())
        ? OptionalLong.empty()
        : firsts.stream().mapToLong(OptionalLong::getAsLong).max();
  }

  /** Returns the longest gap between acknowledged writes that ends after the given time. */
  public Optional<Gap> longestGap(int shard, long endsAfterNanos) {
    long[] ends =
        writes()
            .filter(write -> write.shard == shard && write.acknowledged())
            .mapToLong(write -> write.endNanos)
            .sorted()
            .toArray();
    List<Gap> gaps = new ArrayList<>();
    for (int i = 1; i < ends.length; i++) {
      if (ends[i] > endsAfterNanos) {
        gaps.add(new Gap(ends[i - 1], ends[i]));
      }
    }
    return gaps.stream().max(Comparator.comparingDouble(Gap::ms));
  }

  /** Counts the shard's acknowledged writes in {@code count} equal time buckets. */
  public int[] acknowledgedPerSpan(int shard, long fromNanos, long spanNanos, int count) {
    int[] perSpan = new int[count];
    writes()
        .filter(write -> write.shard == shard && write.acknowledged())
        .mapToLong(write -> Math.floorDiv(write.endNanos - fromNanos, spanNanos))
        .filter(span -> span >= 0 && span < count)
        .forEach(span -> perSpan[(int) span]++);
    return perSpan;
  }
}
