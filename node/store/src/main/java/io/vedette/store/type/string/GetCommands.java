package io.vedette.store.type.string;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ExpiryUnit;
import io.vedette.store.event.EventClass;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.table.Entry;

/** Implements the commands that read whole strings, including GETDEL and GETEX. */
final class GetCommands {
  private static final int KEY = 1;

  private GetCommands() {}

  static void register(Commands commands) {
    commands
        .register("get", GetCommands::get)
        .register("mget", GetCommands::mGet)
        .register("getdel", GetCommands::getDel)
        .register("delifeq", GetCommands::delIfEqual)
        .register("delex", GetCommands::delIf)
        .register("digest", GetCommands::digest)
        .register("getex", GetCommands::getEx)
        .register("strlen", GetCommands::strLen);
  }

  static void get(Execution x) {
    StringEntry.reply(x.reply(), findInBuffer(x, KEY));
  }

  private static Object findInBuffer(Execution x, int key) {
    return x.db().findInBuffer(x.bytes(), x.offset(key), x.length(key));
  }

  private static Object find(Execution x, int key) {
    return x.db().find(x.bytes(), x.offset(key), x.length(key));
  }

  static void mGet(Execution x) {
    x.reply().array(x.argumentCount() - 1);
    for (int i = 1; i < x.argumentCount(); i++) {
      Object entry = findInBuffer(x, i);
      StringEntry.reply(x.reply(), StringEntry.isString(entry) ? entry : null);
    }
  }

  static void strLen(Execution x) {
    Object entry = find(x, KEY);
    x.reply().integer(StringEntry.length(entry));
  }

  static void getDel(Execution x) {
    Object entry = find(x, KEY);
    StringEntry.reply(x.reply(), entry);
    if (entry != null) {
      deleteKey(x, false);
    }
  }

  /** DELIFEQ: deletes a string if it has the expected value, typically to release a lock. */
  static void delIfEqual(Execution x) {
    Object entry = x.db().peek(x.bytes(), x.offset(KEY), x.length(KEY));
    boolean equal = StringEntry.equalsArgument(entry, x, KEY + 1);
    if (equal) {
      deleteKey(x, false);
    }
    x.reply().integer(equal ? 1 : 0);
  }

  /** DELEX: deletes a key, with an optional condition on its value. */
  static void delIf(Execution x) {
    Object entry = x.db().peek(x.bytes(), x.offset(KEY), x.length(KEY));
    boolean deletes = entry != null;
    if (x.argumentCount() != 2 && x.argumentCount() != 4) {
      throw CommandError.wrongArity(x.spec().name());
    }
    if (deletes && x.argumentCount() > 2) {
      if (!StringEntry.isString(entry)) {
        throw new CommandError("ERR Key should be of string type if conditions are specified");
      }
      StringCondition condition = StringCondition.named(x, 2);
      if (condition == null) {
        throw new CommandError("ERR Invalid condition. Use IFEQ, IFNE, IFDEQ, or IFDNE");
      }
      deletes = condition.holds(entry, x, 3);
    }
    if (deletes) {
      deleteKey(x, false);
    }
    x.reply().integer(deletes ? 1 : 0);
  }

  static void digest(Execution x) {
    Object entry = find(x, KEY);
    StringEntry.requireString(entry);
    if (entry == null) {
      x.reply().nullBulk();
    } else {
      x.reply().bulk(StringCondition.digest(entry));
    }
  }

  static void deleteKey(Execution x, boolean lazily) {
    x.db().delete(x.bytes(), x.offset(KEY), x.length(KEY));
    x.markChanged();
    x.notify(EventClass.GENERIC, "del", KEY);
    x.effects().deletion(x, KEY, lazily);
  }

  static void getEx(Execution x) {
    boolean persist = false;
    ExpiryUnit unit = null;
    int expiry = 0;
    for (int i = 2; i < x.argumentCount(); i++) {
      ExpiryUnit named = ExpiryUnit.named(x, i);
      if (x.is(i, "PERSIST") && unit == null) {
        persist = true;
      } else if (named != null
          && !persist
          && (unit == null || unit == named)
          && i + 1 < x.argumentCount()) {
        unit = named;
        expiry = ++i;
      } else {
        throw CommandError.SYNTAX;
      }
    }
    Object entry = find(x, KEY);
    if (entry == null) {
      x.reply().nullBulk();
      return;
    }
    StringEntry.requireString(entry);
    long expiresAtMs = ExpiryOption.atMs(x, expiry, unit);
    StringEntry.reply(x.reply(), entry);
    if (unit != null) {
      expire(x, expiresAtMs, unit);
    } else if (persist && Entry.expiresAtMs(entry) >= 0) {
      x.db().setExpiry(x.bytes(), x.offset(KEY), x.length(KEY), Database.NO_EXPIRY);
      x.markChanged();
      x.notify(EventClass.GENERIC, "persist", KEY);
      x.effects().command(2).arg("PERSIST").arg(x.bytes(), x.offset(KEY), x.length(KEY));
    }
  }

  private static void expire(Execution x, long expiresAtMs, ExpiryUnit unit) {
    boolean over = unit.isAbsolute() && expiresAtMs <= x.nowMs();
    if (over && x.keyspace().expiryPolicy() == ExpiryPolicy.DELETE) {
      deleteKey(x, x.keyspace().lazyFree().expired);
      return;
    }
    x.db().setExpiry(x.bytes(), x.offset(KEY), x.length(KEY), expiresAtMs);
    x.markChanged();
    x.notify(EventClass.GENERIC, "expire", KEY);
    x.effects()
        .command(3)
        .arg("PEXPIREAT")
        .arg(x.bytes(), x.offset(KEY), x.length(KEY))
        .arg(expiresAtMs);
  }
}
