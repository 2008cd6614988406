package io.vedette.control.message;

/**
 * The combined size and load of a run of adjacent slots. A band covers the shard's slots after the
 * previous band, up to and including {@code last}.
 *
 * @param last the last slot of the band
 * @param bytes the memory used by keys and values
 * @param commandsPerMinute the rate of commands that access keys in these slots
 */
public record SlotBand(int last, long bytes, long commandsPerMinute) {
  static void write(WireWriter out, SlotBand band) {
    out.writeLong(band.last);
    out.writeLong(band.bytes);
    out.writeLong(band.commandsPerMinute);
  }

  static SlotBand read(WireReader in) {
    return new SlotBand(in.readInt(), in.readLong(), in.readLong());
  }
}
