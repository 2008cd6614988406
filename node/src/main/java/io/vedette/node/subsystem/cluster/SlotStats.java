package io.vedette.node.subsystem.cluster;

import io.vedette.node.subsystem.slots.SlotMigrationState;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotRange;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.keyspace.slot.SlotKeys;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/** Implements Valkey 8's CLUSTER SLOT-STATS: the key count of each slot of this shard. */
final class SlotStats {
  private static final String SLOT = "ERR Invalid or out of range slot";
  private static final String LIMIT =
      "ERR Limit has to lie in between 1 and 16384 (maximum number of slots).";

  private final SlotMigrationState slots;
  private final SlotKeyQueries keys;

  SlotStats(SlotMigrationState slots, SlotKeyQueries keys) {
    this.slots = slots;
    this.keys = keys;
  }

  void tell(Execution x) {
    if (x.argumentCount() == 5 && x.is(2, "SLOTSRANGE")) {
      int first = slot(x, 3);
      int last = slot(x, 4);
      if (first > last) {
        throw new CommandError(
            "ERR Start slot number " + first + " is greater than end slot number " + last);
      }
      List<Integer> some = own().filter(slot -> slot >= first && slot <= last).boxed().toList();
      keys.answer(x, SlotKeys.counted(x.keyspace()), (walk, reply) -> write(reply, some, walk));
    } else if (x.is(2, "ORDERBY")) {
      if (!x.is(3, "KEY-COUNT")) {
        throw new CommandError("ERR Unrecognized sort metric for ORDERBY.");
      }
      order(x);
    } else {
      throw CommandError.subcommandSyntax(x);
    }
  }

  private void order(Execution x) {
    long limit = SlotRange.SLOTS;
    int limits = 0;
    int orders = 0;
    boolean isAscending = false;
    for (int i = 4; i < x.argumentCount(); i++) {
      if (x.is(i, "LIMIT") && i + 1 < x.argumentCount()) {
        limit = x.integerAtLeast(++i, 1, LIMIT);
        if (limit > SlotRange.SLOTS) {
          throw new CommandError(LIMIT);
        }
        limits++;
      } else if (x.is(i, "ASC") || x.is(i, "DESC")) {
        isAscending = x.is(i, "ASC");
        orders++;
      } else {
        throw CommandError.SYNTAX;
      }
      if (limits > 1 || orders > 1) {
        throw new CommandError("ERR Multiple filters of the same type are disallowed.");
      }
    }
    List<Integer> own = own().boxed().toList();
    long maximum = limit;
    boolean fewestFirst = isAscending;
    keys.answer(
        x,
        SlotKeys.counted(x.keyspace()),
        (walk, reply) -> {
          Comparator<Integer> byCount = Comparator.comparing(walk::count);
          Comparator<Integer> order = fewestFirst ? byCount : byCount.reversed();
          write(reply, own.stream().sorted(order).limit(maximum).toList(), walk);
        });
  }

  private static void write(ReplyBuffer reply, List<Integer> some, SlotKeys walk) {
    reply.array(some.size());
    for (int slot : some) {
      reply.array(2);
      reply.integer(slot);
      reply.map(1);
      reply.bulk("key-count");
      reply.integer(walk.count(slot));
    }
  }

  private IntStream own() {
    SlotSet own = slots.shard().map(Shard::slots).orElse(SlotSet.NONE);
    return IntStream.range(0, SlotRange.SLOTS).filter(own::contains);
  }

  private static int slot(Execution x, int argument) {
    long slot = x.integerAtLeast(argument, 0, SLOT);
    if (slot >= SlotRange.SLOTS) {
      throw new CommandError(SLOT);
    }
    return (int) slot;
  }
}
