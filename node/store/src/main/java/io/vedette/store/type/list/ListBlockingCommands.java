package io.vedette.store.type.list;

import io.vedette.store.command.BlockTimeout;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.KeyWait;
import io.vedette.store.command.PopRequest;
import io.vedette.store.keyspace.value.ValueType;

/** Implements the blocking list commands, which are replicated as their non-blocking variants. */
final class ListBlockingCommands {
  private ListBlockingCommands() {}

  static void register(Commands commands) {
    commands
        .register("blmpop", ListBlockingCommands::popFromFirst)
        .register("blmove", ListBlockingCommands::move)
        .register("brpoplpush", ListBlockingCommands::moveTailToHead);
  }

  static void pop(Execution x, ListEnd end) {
    int timeout = x.argumentCount() - 1;
    long timeoutMs = BlockTimeout.ofSeconds(x, timeout);
    for (int key = 1; key < timeout; key++) {
      ListValue list = x.findForWrite(key, ListValue.KIND);
      if (list != null) {
        x.reply().array(2);
        x.reply().bulk(x.bytes(), x.offset(key), x.length(key));
        list.at(end).reply(x.reply());
        ListPopCommands.taken(x, key, list, end, 1);
        ListPopCommands.popEffect(x, key, end, 2);
        return;
      }
    }
    awaitOrNull(x, 1, timeout - 1, timeoutMs);
  }

  static void popFromFirst(Execution x) {
    PopRequest request = ListPopCommands.request(x, 2);
    long timeoutMs = BlockTimeout.ofSeconds(x, 1);
    if (!ListPopCommands.popped(x, request)) {
      awaitOrNull(x, request.firstKey(), request.keys(), timeoutMs);
    }
  }

  private static void awaitOrNull(Execution x, int firstKey, int keys, long timeoutMs) {
    if (!x.waitFor(new KeyWait(ValueType.LIST, firstKey, keys, timeoutMs))) {
      x.reply().nullArray();
    }
  }

  static void move(Execution x) {
    ListEnd from = ListEnd.of(x, 3);
    ListEnd to = ListEnd.of(x, 4);
    long timeoutMs = BlockTimeout.ofSeconds(x, 5);
    if (!ListMoveCommands.moved(x, from, to)) {
      awaitSource(x, timeoutMs);
    } else if (!x.hasOwnEffects()) {
      x.effects()
          .command(5)
          .arg("LMOVE")
          .arg(x.bytes(), x.offset(1), x.length(1))
          .arg(x.bytes(), x.offset(2), x.length(2))
          .arg(from.word)
          .arg(to.word);
    }
  }

  static void moveTailToHead(Execution x) {
    long timeoutMs = BlockTimeout.ofSeconds(x, 3);
    if (!ListMoveCommands.moved(x, ListEnd.TAIL, ListEnd.HEAD)) {
      awaitSource(x, timeoutMs);
    } else if (!x.hasOwnEffects()) {
      x.effects()
          .command(3)
          .arg("RPOPLPUSH")
          .arg(x.bytes(), x.offset(1), x.length(1))
          .arg(x.bytes(), x.offset(2), x.length(2));
    }
  }

  private static void awaitSource(Execution x, long timeoutMs) {
    if (!x.waitFor(new KeyWait(ValueType.LIST, 1, 1, timeoutMs))) {
      x.reply().nullBulk();
    }
  }
}
