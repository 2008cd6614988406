package io.vedette.store.keys;

import io.vedette.protocol.resp.HelpReply;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.keyspace.table.AccessClock;
import io.vedette.store.keyspace.table.Entry;

/** Implements OBJECT, which inspects how a value is stored. */
final class ObjectCommands {
  private static final int KEY = 2;
  private static final String ADJUSTS =
      " Please note that when switching between policies at runtime LRU and LFU data will take some"
          + " time to adjust.";

  private ObjectCommands() {}

  static void register(Commands commands) {
    commands
        .register("object|encoding", ObjectCommands::encoding)
        .register("object|refcount", ObjectCommands::refCount)
        .register("object|idletime", ObjectCommands::idleTime)
        .register("object|freq", ObjectCommands::freq)
        .register("object|help", ObjectCommands::help);
  }

  static void encoding(Execution x) {
    Object entry = look(x);
    if (entry == null) {
      x.reply().nullBulk();
    } else {
      x.reply().bulk(Entry.encoding(entry));
    }
  }

  /** Implements OBJECT REFCOUNT, which is always 1 because values are never shared. */
  static void refCount(Execution x) {
    if (look(x) == null) {
      x.reply().nullBulk();
    } else {
      x.reply().integer(1);
    }
  }

  static void idleTime(Execution x) {
    Object entry = look(x);
    if (entry == null) {
      x.reply().nullBulk();
      return;
    }
    AccessClock clock = x.keyspace().accessClock();
    if (clock.usesLfu()) {
      throw new CommandError(
          "ERR An LFU maxmemory policy is selected, idle time not tracked." + ADJUSTS);
    }
    x.reply().integer(clock.idleSeconds(entry));
  }

  static void freq(Execution x) {
    Object entry = look(x);
    if (entry == null) {
      x.reply().nullBulk();
      return;
    }
    AccessClock clock = x.keyspace().accessClock();
    if (!clock.usesLfu()) {
      throw new CommandError(
          "ERR An LFU maxmemory policy is not selected, access frequency not tracked." + ADJUSTS);
    }
    x.reply().integer(clock.frequency(entry));
  }

  static void help(Execution x) {
    HelpReply.writeObject(x.reply());
  }

  private static Object look(Execution x) {
    return x.db().findWithoutMissEvent(x.bytes(), x.offset(KEY), x.length(KEY));
  }
}
