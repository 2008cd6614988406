package io.vedette.control.message;

import java.util.List;

/**
 * What a copy holds and, at a master, how that is spread over its slots. Changes slowly, so it is
 * told seldom.
 *
 * @param usedBytes that count towards {@code maxmemory}
 * @param maxBytes {@code maxmemory}, of which each copy of the node may have an equal part; 0:
 *     there is none; {@link #EVICTS}: keys go where there is no room
 * @param bands all of the shard's slots in their order; empty at a replica
 */
public record CopyWeight(long usedBytes, long maxBytes, List<SlotBand> bands) {
  public static final long EVICTS = -1;

  public CopyWeight {
    bands = List.copyOf(bands);
  }

  /** What the keys of all its slots take. */
  public long dataBytes() {
    return bands.stream().mapToLong(SlotBand::bytes).sum();
  }

  public long commandsPerSecond() {
    return bands.stream().mapToLong(SlotBand::commandsPerMinute).sum() / 60;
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
