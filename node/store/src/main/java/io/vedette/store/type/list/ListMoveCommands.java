package io.vedette.store.type.list;

import io.vedette.store.command.Commands;
import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.event.EventClass;
import io.vedette.store.keyspace.Bytes;

/** Commands that move an element from an end of a list to an end of the same or another. */
final class ListMoveCommands {
  private static final int SOURCE = 1;
  private static final int TARGET = 2;

  private ListMoveCommands() {}

  static void register(Commands commands) {
    commands
        .register("lmove", ListMoveCommands::move)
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
    boolean same =
        x.length(SOURCE) == x.length(TARGET)
            && Bytes.equal(
                x.bytes(), x.offset(SOURCE), x.bytes(), x.offset(TARGET), x.length(SOURCE));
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
}
