package io.vedette.store.type.list;

import io.vedette.store.command.BlockTimeout;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.command.KeyWait;
import io.vedette.store.event.EventClass;
import io.vedette.store.keyspace.value.ValueType;
import java.util.ArrayList;
import java.util.List;

/** Commands that move elements from an end of a list to an end of the same or another. */
final class ListMoveCommands {
  private static final int SOURCE = 1;
  private static final int TARGET = 2;

  private ListMoveCommands() {}

  static void register(Commands commands) {
    commands
        .register("lmove", ListMoveCommands::move)
        .register("lmovem", ListMoveCommands::moveSeveral)
        .register("blmovem", ListMoveCommands::moveSeveralBlocking)
        .register("rpoplpush", ListMoveCommands::moveTailToHead);
  }

  static void move(Execution x) {
    moveOrNull(x, ListEnd.of(x, 3), ListEnd.of(x, 4));
  }

  static void moveTailToHead(Execution x) {
    moveOrNull(x, ListEnd.TAIL, ListEnd.HEAD);
  }

  private static void moveOrNull(Execution x, ListEnd from, ListEnd to) {
    if (!moved(x, from, to)) {
      x.reply().nullBulk();
    }
  }

  /** Moves an element and replies with it; false if there is none. */
  static boolean moved(Execution x, ListEnd from, ListEnd to) {
    ListValue source = x.findForWrite(SOURCE, ListValue.KIND);
    if (source == null) {
      return false;
    }
    ListLimit limit = ListLimit.of(x.limits());
    boolean same = x.isSame(SOURCE, TARGET);

    ListValue target = same ? source : x.findOrCreate(TARGET, ListValue.KIND);
    byte[] element = source.at(from).text();
    if (x.spansShards() && !same) {
      Effects effects = x.effects().perKey();
      effects.command(3).arg(to.pushCommand).arg(x, TARGET).arg(element);
      effects.command(2).arg(from.popCommand).arg(x, SOURCE);
    }
    source.remove(from == ListEnd.HEAD ? 0 : source.elements() - 1, 1, limit);
    target.expect(limit, element.length, 1);
    target.push(to, limit, element, 0, element.length);
    x.putBack(TARGET, target);
    x.notify(EventClass.LIST, to.pushEvent, TARGET);
    if (same) {
      x.notify(EventClass.LIST, from.popEvent, SOURCE);
    } else {
      x.putBackAfterRemoval(SOURCE, source, EventClass.LIST, from.popEvent);
    }
    x.markChanged();
    x.reply().bulk(element);
    return true;
  }

  private static void moveSeveral(Execution x) {
    if (!moved(x, ListEnd.of(x, 3), ListEnd.of(x, 4), MultiMove.parse(x, 5))) {
      x.reply().nullArray();
    }
  }

  private static void moveSeveralBlocking(Execution x) {
    ListEnd from = ListEnd.of(x, 3);
    ListEnd to = ListEnd.of(x, 4);
    long timeoutMs = BlockTimeout.ofSeconds(x, 5);
    if (!moved(x, from, to, MultiMove.parse(x, 6))
        && !x.waitFor(new KeyWait(ValueType.LIST, SOURCE, 1, timeoutMs))) {
      x.reply().nullArray();
    }
  }

  /**
   * Moves elements, and replies with them in their new order; false if there are too few. It is
   * replicated as a pop and a push, which older servers understand.
   */
  private static boolean moved(Execution x, ListEnd from, ListEnd to, MultiMove move) {
    ListValue source = x.findForWrite(SOURCE, ListValue.KIND);
    if (source == null || move.isExact() && source.elements() < move.count()) {
      return false;
    }
    boolean same = x.isSame(SOURCE, TARGET);
    ListValue target = same ? source : x.findOrCreate(TARGET, ListValue.KIND);
    int count = (int) Math.min(move.count(), source.elements());
    List<byte[]> popped = new ArrayList<>(count);
    for (ListCursor at = source.at(from); popped.size() < count; at.advanceFrom(from)) {
      popped.add(at.text());
    }
    List<byte[]> pushed = move.keepsOrder() && from == to ? popped.reversed() : popped;
    if (same) {
      replicateInPlace(x, from, to, pushed, source.elements());
    } else {
      Effects effects = x.effects().perKey().command(2 + count).arg(to.pushCommand).arg(x, TARGET);
      pushed.forEach(effects::arg);
      effects.command(3).arg(from.popCommand).arg(x, SOURCE).arg(count);
    }
    ListLimit limit = ListLimit.of(x.limits());
    source.remove(from == ListEnd.HEAD ? 0 : source.elements() - count, count, limit);
    for (byte[] element : pushed) {
      target.expect(limit, element.length, 1);
      target.push(to, limit, element, 0, element.length);
    }
    x.putBack(TARGET, target);
    x.notify(EventClass.LIST, to.pushEvent, TARGET);
    if (same) {
      x.notify(EventClass.LIST, from.popEvent, SOURCE);
    } else {
      x.putBackAfterRemoval(SOURCE, source, EventClass.LIST, from.popEvent);
    }
    x.markChanged(count);
    x.reply().array(count);
    (to == ListEnd.HEAD ? pushed.reversed() : pushed).forEach(x.reply()::bulk);
    return true;
  }

  /** Replicates a move within one list, which must never be empty, or it would lose its TTL. */
  private static void replicateInPlace(
      Execution x, ListEnd from, ListEnd to, List<byte[]> pushed, long length) {
    Effects effects = x.effects().together();
    boolean addsPlaceholder = pushed.size() == length;
    ListEnd far = from == ListEnd.HEAD ? ListEnd.TAIL : ListEnd.HEAD;
    if (addsPlaceholder) {
      effects.command(3).arg(far.pushCommand).arg(x, SOURCE).arg("");
    }
    effects.command(3).arg(from.popCommand).arg(x, SOURCE).arg(pushed.size());
    effects.command(2 + pushed.size()).arg(to.pushCommand).arg(x, SOURCE);
    pushed.forEach(effects::arg);
    if (addsPlaceholder) {
      effects.command(2).arg(to == ListEnd.HEAD ? "RPOP" : "LPOP").arg(x, SOURCE);
    }
  }
}
