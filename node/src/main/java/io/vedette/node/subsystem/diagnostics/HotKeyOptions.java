package io.vedette.node.subsystem.diagnostics;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.slot.Slots;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * The arguments of {@code HOTKEYS START}.
 *
 * @param durationMs 0 to track until {@code HOTKEYS STOP}
 * @param slots empty for all
 */
record HotKeyOptions(
    boolean tracksCpu,
    boolean tracksNet,
    int count,
    long durationMs,
    int sampleRatio,
    BitSet slots) {
  private static final int METRICS = 2;
  private static final int DEFAULT_COUNT = 10;
  private static final int MAX_COUNT = 64;
  private static final int MAX_DURATION_SECONDS = 1_000_000;

  /** Parses the command; throws Redis's error if it is invalid. */
  static HotKeyOptions parse(Execution x) {
    if (x.argumentCount() < METRICS + 2 || !x.is(METRICS, "METRICS")) {
      throw new CommandError("ERR METRICS parameter is required");
    }
    int at = METRICS + 2;
    int end = at + number(x, METRICS + 1, 1, 2, "METRICS count must be > 0 and <= 2");
    if (end > x.argumentCount()) {
      throw new CommandError("ERR METRICS count does not match number of metric types provided");
    }
    boolean tracksCpu = hasMetric(x, "CPU", at, end);
    boolean tracksNet = hasMetric(x, "NET", at, end);
    if (!tracksCpu && !tracksNet) {
      throw new CommandError("ERR METRICS no valid metrics passed. Supported: CPU|NET");
    }
    int count = DEFAULT_COUNT;
    int seconds = 0;
    int sampleRatio = 1;
    BitSet slots = new BitSet();
    for (at = end; at < x.argumentCount(); at += 2) {
      if (at + 1 == x.argumentCount()) {
        throw CommandError.SYNTAX;
      } else if (x.is(at, "COUNT")) {
        count = number(x, at + 1, 1, MAX_COUNT, "COUNT must be between 1 and 64");
      } else if (x.is(at, "DURATION")) {
        seconds =
            number(x, at + 1, 1, MAX_DURATION_SECONDS, "DURATION must be between 1 and 1000000");
      } else if (x.is(at, "SAMPLE")) {
        sampleRatio = number(x, at + 1, 1, Integer.MAX_VALUE, "SAMPLE ratio must be positive");
      } else if (x.is(at, "SLOTS")) {
        at += readSlots(x, at + 1, slots);
      } else {
        throw CommandError.SYNTAX;
      }
    }
    return new HotKeyOptions(tracksCpu, tracksNet, count, seconds * 1000L, sampleRatio, slots);
  }

  private static boolean hasMetric(Execution x, String name, int from, int end) {
    long times = IntStream.range(from, end).filter(i -> x.is(i, name)).count();
    if (times > 1) {
      throw new CommandError("ERR METRICS " + name + " defined more than once!");
    }
    return times == 1;
  }

  private static int readSlots(Execution x, int at, BitSet slots) {
    int count = number(x, at, 1, Slots.COUNT, "SLOTS count must be between 1 and 16384");
    if (at + count >= x.argumentCount()) {
      throw new CommandError("ERR not enough slot numbers provided");
    }
    for (int i = at + 1; i <= at + count; i++) {
      int slot = number(x, i, 0, Slots.COUNT - 1, "Invalid or out of range slot");
      if (slots.get(slot)) {
        throw new CommandError("ERR duplicate slot number");
      }
      slots.set(slot);
    }
    return count;
  }

  private static int number(Execution x, int argument, int min, int max, String error) {
    long number = x.integerAtLeast(argument, min, "ERR " + error);
    if (number > max) {
      throw new CommandError("ERR " + error);
    }
    return (int) number;
  }

  /** Writes the selected slots as ranges. */
  void replySlots(ReplyBuffer out) {
    BitSet selected = (BitSet) slots.clone();
    selected.set(0, slots.isEmpty() ? Slots.COUNT : 0);
    int list = out.beginArray();
    int ranges = 0;
    for (int first = selected.nextSetBit(0); first >= 0; ranges++) {
      int last = selected.nextClearBit(first) - 1;
      out.array(first == last ? 1 : 2);
      out.integer(first);
      if (first != last) {
        out.integer(last);
      }
      first = selected.nextSetBit(last + 1);
    }
    out.endArray(list, ranges);
  }
}
