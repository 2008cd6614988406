package io.vedette.store.type.hash;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.event.EventClass;

/** Implements the commands that set and delete hash fields. */
final class HashWriteCommands {
  private static final int KEY = 1;
  private static final int FIELD = 2;
  private static final int VALUE = 3;

  private HashWriteCommands() {}

  static void register(Commands commands) {
    commands
        .register("hset", HashWriteCommands::set)
        .register("hmset", HashWriteCommands::mSet)
        .register("hsetnx", HashWriteCommands::setNx)
        .register("hdel", HashWriteCommands::delete);
  }

  static void set(Execution x) {
    x.reply().integer(setAll(x));
  }

  static void mSet(Execution x) {
    setAll(x);
    x.reply().ok();
  }

  /** Sets all pairs of the arguments; returns how many fields are new. */
  private static int setAll(Execution x) {
    if (x.argumentCount() % 2 != 0) {
      throw CommandError.wrongArity(x.spec().name());
    }
    HashValue hash = HashLookup.forWriteOrNew(x);
    hash.expectPairs(x, FIELD, x.argumentCount());
    int added = 0;
    for (int i = FIELD; i < x.argumentCount(); i += 2) {
      added += set(x, hash, i, i + 1) ? 1 : 0;
    }
    x.putBack(KEY, hash);
    x.markChanged((x.argumentCount() - FIELD) / 2);
    for (int i = FIELD; i < x.argumentCount(); i += 2) {
      x.addSubkey(i);
    }
    x.notify(EventClass.HASH, "hset", KEY);
    return added;
  }

  private static boolean set(Execution x, HashValue hash, int field, int value) {
    return hash.set(
        x.limits(),
        x.bytes(),
        x.offset(field),
        x.length(field),
        x.bytes(),
        x.offset(value),
        x.length(value));
  }

  static void setNx(Execution x) {
    HashValue hash = HashLookup.forWriteOrNew(x);
    if (hash.contains(x.bytes(), x.offset(FIELD), x.length(FIELD))) {
      x.reply().integer(0);
      return;
    }
    set(x, hash, FIELD, VALUE);
    x.putBack(KEY, hash);
    x.markChanged();
    x.addSubkey(FIELD);
    x.notify(EventClass.HASH, "hset", KEY);
    x.reply().integer(1);
  }

  static void delete(Execution x) {
    HashValue hash = HashLookup.forWrite(x);
    int deleted = 0;
    for (int i = FIELD; hash != null && i < x.argumentCount(); i++) {
      if (hash.remove(x.bytes(), x.offset(i), x.length(i))) {
        deleted++;
        x.addSubkey(i);
      }
    }
    if (deleted > 0) {
      x.putBackAfterRemoval(KEY, hash, EventClass.HASH, "hdel");
      x.markChanged(deleted);
    }
    x.reply().integer(deleted);
  }
}
