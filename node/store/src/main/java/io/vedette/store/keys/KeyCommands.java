package io.vedette.store.keys;

import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ExpiryUnit;
import io.vedette.store.event.EventClass;
import io.vedette.store.keyspace.table.Entry;

/** Registers the generic key commands, and implements those that only query or delete keys. */
public final class KeyCommands {
  private KeyCommands() {}

  public static void register(Commands commands) {
    ExpiryUnit.register(commands, "", ExpireCommands::expire, TtlCommands::ttl);
    commands
        .register("exists", KeyCommands::exists)
        .register("touch", KeyCommands::touch)
        .register("del", KeyCommands::delete)
        .register("unlink", KeyCommands::delete)
        .register("type", KeyCommands::type)
        .register("dbsize", KeyCommands::dbSize)
        .register("randomkey", KeyCommands::randomKey);
    registerExpiry(commands);
    IterationCommands.register(commands);
    MoveCommands.register(commands);
    DatabaseCommands.register(commands);
    ObjectCommands.register(commands);
  }

  private static void registerExpiry(Commands commands) {
    commands.register("persist", TtlCommands::persist);
  }

  /**
   * Returns the entry of a key argument, or null. Counts a hit or miss, but does not update the
   * key's LRU or LFU data.
   */
  static Object look(Execution x, int argument) {
    return x.db().findUntouched(x.bytes(), x.offset(argument), x.length(argument));
  }

  private static void exists(Execution x) {
    int found = 0;
    for (int i = 1; i < x.argumentCount(); i++) {
      found += look(x, i) != null ? 1 : 0;
    }
    x.reply().integer(found);
  }

  private static void touch(Execution x) {
    // TOUCH updates the access time even with CLIENT NO-TOUCH.
    x.keyspace().recordsAccess(true);
    int found = 0;
    for (int i = 1; i < x.argumentCount(); i++) {
      found += x.db().find(x.bytes(), x.offset(i), x.length(i)) != null ? 1 : 0;
    }
    x.reply().integer(found);
    x.keyspace().recordsAccess(x.session().touchesKeys());
  }

  private static void delete(Execution x) {
    int deleted = 0;
    for (int i = 1; i < x.argumentCount(); i++) {
      if (x.db().delete(x.bytes(), x.offset(i), x.length(i))) {
        deleted++;
        x.notify(EventClass.GENERIC, "del", i);
      }
    }
    x.markChanged(deleted);
    x.reply().integer(deleted);
  }

  private static void type(Execution x) {
    Object entry = look(x, 1);
    x.reply().simple(entry == null ? "none" : Entry.type(entry).wireName());
  }

  private static void dbSize(Execution x) {
    // A new master has to count the keys of migrating slots first. That can take seconds, so each
    // attempt counts a part, and other clients run in between.
    if (!x.db().isVisibleSizeExact()
        && x.session().proxy() != null
        && x.mayBlock()
        && !x.keyspace().migration().countIncrementally()) {
      throw new CommandError(ProxyCommands.COUNTING);
    }
    x.keyspace().listeners().accessListener().onReadAll();
    x.reply().integer(x.db().visibleSize());
  }

  private static void randomKey(Execution x) {
    Object entry = x.db().randomEntry();
    if (entry == null) {
      x.reply().nullBulk();
    } else {
      x.reply().bulk(Entry.keyBytes(entry), Entry.keyOffset(entry), Entry.keyLength(entry));
    }
  }
}
