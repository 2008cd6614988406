package io.vedette.node.subsystem.cluster;

import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ScanOptions;
import io.vedette.store.keys.IterationCommands;
import io.vedette.store.keyspace.table.Entry;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Implements CLUSTERSCAN, which scans all shards one slot range at a time. Clients route the cursor
 * {@code mark-{tag}-position} like a key; the tag hashes to the first slot of the range. The mark
 * identifies the hash table and range that the position refers to. If it no longer matches, the
 * range restarts, so a failover or slot migration can repeat keys but never skips any.
 */
final class ClusterScan {
  private static final int CURSOR = 1;
  private static final int ALL_SLOTS = -1;
  private static final String ORIGIN = "0";
  private static final Pattern FORM = Pattern.compile("([^-]*)-\\{([^}]*)}-(\\d{1,18})");

  private final Execution x;
  private final ScanOptions options;
  private int onlySlot = ALL_SLOTS;

  ClusterScan(Execution x) {
    this.x = x;
    this.options = ScanOptions.parseWithType(x, CURSOR + 1, this::takesSlot);
  }

  private boolean takesSlot(int option) {
    if (!x.is(option, "SLOT")) {
      return false;
    }
    if (onlySlot != ALL_SLOTS) {
      throw new CommandError("ERR SLOT option can only be specified once");
    }
    String error = "ERR Invalid or out of range slot";
    long slot = x.integerAtLeast(option + 1, 0, error);
    if (slot >= Slots.COUNT) {
      throw new CommandError(error);
    }
    onlySlot = (int) slot;
    return true;
  }

  /**
   * Executes one CLUSTERSCAN call.
   *
   * @param own the slots of this copy
   * @param table identifies the hash table; it changes whenever cursor positions become invalid
   */
  void step(SlotSet own, String table) {
    if (x.is(CURSOR, ORIGIN)) {
      x.reply().array(2);
      x.reply().bulk(beginOf(Math.max(0, onlySlot)));
      x.reply().array(0);
      return;
    }
    Matcher cursor = FORM.matcher(x.text(CURSOR));
    if (!cursor.matches()) {
      throw new CommandError("ERR Invalid cursor");
    }
    int first = KeyPlacement.DEFAULT.slotOf(x.copy(CURSOR));
    if (onlySlot != ALL_SLOTS && onlySlot != first) {
      throw new CommandError("ERR Cursor slot mismatch with SLOT argument");
    }
    int end = endOfRange(first, own);
    String mark = Integer.toHexString(Objects.hash(table, end));
    IterationCommands.scan(
        x,
        mark.equals(cursor.group(1)) ? Long.parseLong(cursor.group(3)) : 0,
        options,
        entry -> {
          int slot = Entry.slot(entry, x.keyspace().placement());
          return slot >= first && slot < end;
        },
        next -> x.reply().bulk(next == 0 ? behind(end) : cursor(mark, cursor.group(2), next)));
  }

  private int endOfRange(int first, SlotSet own) {
    for (SlotRange range : own.ranges()) {
      if (onlySlot == ALL_SLOTS && range.first() <= first && first <= range.last()) {
        return range.last() + 1;
      }
    }
    return first + 1;
  }

  private String behind(int end) {
    return onlySlot != ALL_SLOTS || end == Slots.COUNT ? ORIGIN : beginOf(end);
  }

  private static String beginOf(int slot) {
    byte[] tag = new byte[Decimal.length(Integer.MAX_VALUE)];
    // Search for a hash tag of this slot. Every slot has one among the numbers below 110,000.
    int number = 0;
    while (KeyPlacement.DEFAULT.slotOf(tag, 0, Decimal.write(number, tag, 0)) != slot) {
      number++;
    }
    return cursor(ORIGIN, Integer.toString(number), 0);
  }

  private static String cursor(String mark, String tag, long position) {
    return mark + "-{" + tag + "}-" + position;
  }
}
