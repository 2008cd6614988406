package io.vedette.backup.archive.catalog;

import io.vedette.protocol.slot.KeyPlacement;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A cut whose streams are stored.
 *
 * @param untilMs the latest time at which the database was seen to be unchanged
 * @param previousMs the time of the cut that was recorded before; it reveals a missing log
 * @param offsets in the order of {@code shards}
 * @param flushes those since the previous cut
 * @param gap why a stream is interrupted before this cut; empty if none is
 */
public record ArchivedCut(
    long timeMs,
    long untilMs,
    long previousMs,
    List<ArchivedShard> shards,
    List<Long> offsets,
    List<ArchivedFlush> flushes,
    String gap) {
  public ArchivedCut {
    shards = List.copyOf(shards);
    offsets = List.copyOf(offsets);
    flushes = List.copyOf(flushes);
  }

  public StreamPosition position(int shardIndex) {
    return new StreamPosition(shards.get(shardIndex).history(), offsets.get(shardIndex));
  }

  public List<StreamPosition> positions() {
    return IntStream.range(0, shards.size()).mapToObj(this::position).toList();
  }

  boolean hasSlotsAt(String shard) {
    return shards.stream().anyMatch(it -> it.name().equals(shard) && !it.slots().isEmpty());
  }

  public ArchivedCut extendedTo(long laterMs) {
    return new ArchivedCut(timeMs, laterMs, previousMs, shards, offsets, flushes, gap);
  }

  /** Returns the placement, on which all shards of a cut agree. */
  public KeyPlacement placement() {
    return shards.getFirst().placement();
  }
}
