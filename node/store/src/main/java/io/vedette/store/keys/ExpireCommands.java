package io.vedette.store.keys;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ExpiryUnit;
import io.vedette.store.event.EventClass;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.table.Entry;

/**
 * Implements EXPIRE and its variants. Every variant is replicated as an absolute time, or as a
 * deletion if that time has passed.
 */
final class ExpireCommands {
  private static final int KEY = 1;
  private static final int TIME = 2;
  private static final int FIRST_OPTION = 3;

  /** The NX, XX, GT and LT options. */
  private record Condition(boolean nx, boolean xx, boolean gt, boolean lt) {
    boolean allows(long currentMs, long newMs) {
      boolean none = currentMs < 0;
      return (!nx || none)
          && (!xx || !none)
          && (!gt || !none && newMs > currentMs)
          && (!lt || none || newMs < currentMs);
    }
  }

  private ExpireCommands() {}

  static void expire(Execution x, ExpiryUnit unit) {
    Condition condition = condition(x);
    long atMs = unit.atMs(x, x.integer(TIME));
    Object entry = x.db().peek(x.bytes(), x.offset(KEY), x.length(KEY));
    if (entry == null || !condition.allows(Entry.expiresAtMs(entry), atMs)) {
      x.reply().integer(0);
      return;
    }
    if (atMs <= x.nowMs() && x.keyspace().expiryPolicy() == ExpiryPolicy.DELETE) {
      x.db().delete(x.bytes(), x.offset(KEY), x.length(KEY));
      x.notify(EventClass.GENERIC, "del", KEY);
      x.effects().deletion(x, KEY, x.keyspace().lazyFree().expired);
    } else {
      x.db().setExpiry(x.bytes(), x.offset(KEY), x.length(KEY), Math.max(0, atMs));
      x.notify(EventClass.GENERIC, "expire", KEY);
      x.effects()
          .command(3)
          .arg("PEXPIREAT")
          .arg(x.bytes(), x.offset(KEY), x.length(KEY))
          .arg(atMs);
    }
    x.markChanged();
    x.reply().integer(1);
  }

  private static Condition condition(Execution x) {
    boolean nx = false;
    boolean xx = false;
    boolean gt = false;
    boolean lt = false;
    for (int i = FIRST_OPTION; i < x.argumentCount(); i++) {
      if (x.is(i, "NX")) {
        nx = true;
      } else if (x.is(i, "XX")) {
        xx = true;
      } else if (x.is(i, "GT")) {
        gt = true;
      } else if (x.is(i, "LT")) {
        lt = true;
      } else {
        throw new CommandError("ERR Unsupported option " + x.text(i));
      }
    }
    if (nx && (xx || gt || lt)) {
      throw new CommandError("ERR NX and XX, GT or LT options at the same time are not compatible");
    }
    if (gt && lt) {
      throw new CommandError("ERR GT and LT options at the same time are not compatible");
    }
    return new Condition(nx, xx, gt, lt);
  }
}
