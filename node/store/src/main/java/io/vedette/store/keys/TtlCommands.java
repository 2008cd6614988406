package io.vedette.store.keys;

import io.vedette.store.command.Execution;
import io.vedette.store.command.ExpiryUnit;
import io.vedette.store.event.EventClass;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.table.Entry;

/** Implements the commands that read or remove the expiry of a key, such as TTL and PERSIST. */
final class TtlCommands {
  private static final int KEY = 1;
  private static final int NO_KEY = -2;
  private static final int NO_EXPIRY = -1;

  private TtlCommands() {}

  static void ttl(Execution x, ExpiryUnit unit) {
    Object entry = KeyCommands.look(x, KEY);
    if (entry == null) {
      x.reply().integer(NO_KEY);
      return;
    }
    long expiresAtMs = Entry.expiresAtMs(entry);
    if (expiresAtMs < 0) {
      x.reply().integer(NO_EXPIRY);
      return;
    }
    x.reply().integer(unit.nearest(x, expiresAtMs));
  }

  static void persist(Execution x) {
    Object entry = x.db().peek(x.bytes(), x.offset(KEY), x.length(KEY));
    if (entry == null || Entry.expiresAtMs(entry) < 0) {
      x.reply().integer(0);
      return;
    }
    x.db().setExpiry(x.bytes(), x.offset(KEY), x.length(KEY), Database.NO_EXPIRY);
    x.markChanged();
    x.notify(EventClass.GENERIC, "persist", 1);
    x.reply().integer(1);
  }
}
