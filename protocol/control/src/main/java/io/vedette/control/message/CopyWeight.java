package io.vedette.control.message;

import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.ToDoubleFunction;

/**
 * The memory use of a shard copy and, on a master, the distribution of data and load over its
 * slots. It changes slowly, so few health reports include it.
 *
 * @param usedBytes the memory that counts toward {@code maxmemory}
 * @param maxBytes {@code maxmemory}, which the node's copies share equally; 0 if there is no limit;
 *     {@link #EVICTS} if keys are evicted when memory is full
 * @param bands all of the shard's slots, in order; empty on a replica
 */
public record CopyWeight(long usedBytes, long maxBytes, List<SlotBand> bands) {
  public static final long EVICTS = -1;

  private static final double DOMINANT_SHARE = 0.25;

  public CopyWeight {
    bands = List.copyOf(bands);
  }

  /** Returns the memory used by the data in all slots. */
  public long dataBytes() {
    return bands.stream().mapToLong(SlotBand::bytes).sum();
  }

  public long commandsPerSecond() {
    return bands.stream().mapToLong(SlotBand::commandsPerMinute).sum() / 60;
  }

  /**
   * Returns the heaviest slot, if it has at least a quarter of the data and load taken together.
   */
  public OptionalInt dominantSlot() {
    double bytes = Math.max(1, dataBytes());
    double commands = Math.max(1, bands.stream().mapToLong(SlotBand::commandsPerMinute).sum());
    ToDoubleFunction<SlotBand> share =
        band -> (band.bytes() / bytes + band.commandsPerMinute() / commands) / 2;
    // Such a slot has a band of its own.
    return bands.stream()
        .filter(band -> share.applyAsDouble(band) >= DOMINANT_SHARE)
        .max(Comparator.comparingDouble(share))
        .stream()
        .mapToInt(SlotBand::last)
        .findAny();
  }

  static void write(WireWriter out, CopyWeight weight) {
    out.writeLong(weight.usedBytes);
    out.writeLong(weight.maxBytes);
    out.writeList(weight.bands, SlotBand::write);
  }

  static CopyWeight read(WireReader in) {
    return new CopyWeight(in.readLong(), in.readLong(), in.readList(SlotBand::read));
  }
}
