package io.vedette.control.message;

import io.vedette.protocol.topology.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;

/** Groups a shard's adjacent slots into bands of similar size and load, to keep reports small. */
public final class SlotBands {
  /** The share of the total data and load at which a band is closed. */
  private static final double FULL = 1.0 / 48;

  private final List<SlotBand> closed = new ArrayList<>();
  private int last = -1;
  private double bytes;
  private double commands;
  private double share;

  private SlotBands() {}

  /**
   * Returns bands of about equal weight, except for single slots that are heavier.
   *
   * @param slots the shard's slots
   * @param bytes the size of each slot
   * @param commandsPerMinute the load of each slot
   */
  public static List<SlotBand> of(
      SlotSet slots, IntToDoubleFunction bytes, IntToDoubleFunction commandsPerMinute) {
    double[] sums = new double[2];
    slots.forEach(
        slot -> {
          sums[0] += bytes.applyAsDouble(slot);
          sums[1] += commandsPerMinute.applyAsDouble(slot);
        });
    SlotBands bands = new SlotBands();
    slots.forEach(
        slot -> {
          double ofBytes = bytes.applyAsDouble(slot);
          double ofCommands = commandsPerMinute.applyAsDouble(slot);
          double part = (ofBytes / Math.max(1, sums[0]) + ofCommands / Math.max(1, sums[1])) / 2;
          if (part >= FULL || bands.share >= FULL) {
            bands.close();
          }
          bands.last = slot;
          bands.bytes += ofBytes;
          bands.commands += ofCommands;
          bands.share += part;
        });
    bands.close();
    return bands.closed;
  }

  private void close() {
    if (last >= 0) {
      closed.add(new SlotBand(last, Math.round(bytes), Math.round(commands)));
    }
    last = -1;
    bytes = 0;
    commands = 0;
    share = 0;
  }
}
