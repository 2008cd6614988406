package io.vedette.store.type.list;

import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;

/** Registers the list commands, and implements the read-only ones and shared helpers. */
public final class ListCommands {
  static final int KEY = 1;

  private ListCommands() {}

  public static void register(Commands commands) {
    commands
        .register("lpush", x -> ListPushCommands.push(x, ListEnd.HEAD))
        .register("rpush", x -> ListPushCommands.push(x, ListEnd.TAIL))
        .register("lpushx", x -> ListPushCommands.pushExisting(x, ListEnd.HEAD))
        .register("rpushx", x -> ListPushCommands.pushExisting(x, ListEnd.TAIL))
        .register("lpop", x -> ListPopCommands.pop(x, ListEnd.HEAD))
        .register("rpop", x -> ListPopCommands.pop(x, ListEnd.TAIL))
        .register("blpop", x -> ListBlockingCommands.pop(x, ListEnd.HEAD))
        .register("brpop", x -> ListBlockingCommands.pop(x, ListEnd.TAIL))
        .register("llen", ListCommands::length)
        .register("lindex", ListCommands::index)
        .register("lrange", ListCommands::range);
    ListPushCommands.register(commands);
    ListPopCommands.register(commands);
    ListMoveCommands.register(commands);
    ListBlockingCommands.register(commands);
    ListPositionCommand.register(commands);
  }

  private static void length(Execution x) {
    ListValue list = x.find(KEY, ListValue.KIND);
    x.reply().integer(list == null ? 0 : list.elements());
  }

  private static void index(Execution x) {
    ListValue list = x.find(KEY, ListValue.KIND);
    if (list == null) {
      x.reply().nullBulk();
      return;
    }
    ListCursor at = list.at(x.integer(2));
    if (at == null) {
      x.reply().nullBulk();
    } else {
      at.reply(x.reply());
    }
  }

  private static void range(Execution x) {
    long from = x.integer(2);
    long to = x.integer(3);
    ListValue list = x.find(KEY, ListValue.KIND);
    long size = list == null ? 0 : list.elements();
    long first = Math.max(0, fromStart(from, size));
    long last = Math.min(size - 1, fromStart(to, size));
    if (first > last) {
      x.reply().array(0);
      return;
    }
    reply(x, ListCursor.at(list, first), ListEnd.HEAD, last - first + 1);
  }

  /** Resolves a negative index. The result is negative if it lies before the first element. */
  static long fromStart(long index, long size) {
    return index < 0 ? index + size : index;
  }

  /** Replies with {@code count} elements, moving away from the given end. */
  static void reply(Execution x, ListCursor at, ListEnd end, long count) {
    x.reply().array(Math.toIntExact(count));
    for (long i = 0; i < count; i++) {
      at.reply(x.reply());
      at.advanceFrom(end);
    }
  }
}
