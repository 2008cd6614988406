package io.vedette.control.message;

import io.vedette.protocol.topology.SlotSet;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntToDoubleFunction;

/**
 * Groups a shard's adjacent slots into bands of similar size and load, to keep reports small. It
 * works in steps: one pass over the slots computes the totals, and a second one forms the bands.
 */
public final class SlotBands {
  /** The share of the total data and load at which a band is closed. */
  private static final double FULL = 1.0 / 48;

  private static final int SLOTS_PER_STEP = 128;

  private final SlotSet slots;
  private final IntToDoubleFunction slotBytes;
  private final IntToDoubleFunction slotCommands;
  private final List<SlotBand> closed = new ArrayList<>();

  // The next slot of each pass; -1 after its end.
  private int nextToSum;
  private int nextToGroup;

  private double totalBytes;
  private double totalCommands;

  // The open band.
  private int last = -1;
  private double bytes;
  private double commands;
  private double share;

  /**
   * @param slots the shard's slots
   * @param bytes the size of each slot
   * @param commandsPerMinute the load of each slot
   */
  public SlotBands(
      SlotSet slots, IntToDoubleFunction bytes, IntToDoubleFunction commandsPerMinute) {
    this.slots = slots;
    slotBytes = bytes;
    slotCommands = commandsPerMinute;
    nextToSum = slots.next(0);
    nextToGroup = nextToSum;
  }

  /** Computes the bands at once. */
  public static List<SlotBand> of(
      SlotSet slots, IntToDoubleFunction bytes, IntToDoubleFunction commandsPerMinute) {
    SlotBands bands = new SlotBands(slots, bytes, commandsPerMinute);
    while (!bands.isComplete()) {
      bands.step();
    }
    return bands.result();
  }

  /** Visits a fixed number of slots. */
  public void step() {
    for (int i = 0; i < SLOTS_PER_STEP && !isComplete(); i++) {
      if (nextToSum >= 0) {
        totalBytes += slotBytes.applyAsDouble(nextToSum);
        totalCommands += slotCommands.applyAsDouble(nextToSum);
        nextToSum = slots.next(nextToSum + 1);
      } else {
        add(nextToGroup);
        nextToGroup = slots.next(nextToGroup + 1);
      }
    }
    if (isComplete()) {
      close();
    }
  }

  public boolean isComplete() {
    return nextToGroup < 0;
  }

  /** Returns bands of about equal weight, except for single slots that are heavier. */
  public List<SlotBand> result() {
    return List.copyOf(closed);
  }

  private void add(int slot) {
    double ofBytes = slotBytes.applyAsDouble(slot);
    double ofCommands = slotCommands.applyAsDouble(slot);
    double part = (ofBytes / Math.max(1, totalBytes) + ofCommands / Math.max(1, totalCommands)) / 2;
    if (part >= FULL || share >= FULL) {
      close();
    }
    last = slot;
    bytes += ofBytes;
    commands += ofCommands;
    share += part;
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
