package io.vedette.control.message;

/**
 * What neighbouring slots of a shard weigh together: those of its own that lie behind the band
 * before, up to the last one of this.
 *
 * @param last number of a slot
 * @param bytes that keys and values take
 * @param commandsPerMinute that name a key of these slots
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
