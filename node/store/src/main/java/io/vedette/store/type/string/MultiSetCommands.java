package io.vedette.store.type.string;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ExpiryUnit;
import io.vedette.store.event.EventClass;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.value.ValueType;

/** Implements the commands that set several strings at once. */
final class MultiSetCommands {
  private static final int FIRST_PAIR = 2;
  private static final String INVALID_COUNT = "ERR invalid numkeys value";

  private MultiSetCommands() {}

  static void register(Commands commands) {
    commands
        .register("mset", MultiSetCommands::mSet)
        .register("msetnx", MultiSetCommands::mSetNx)
        .register("msetex", MultiSetCommands::mSetEx);
  }

  static void mSet(Execution x) {
    requirePairs(x);
    storeAll(x, 1, x.argumentCount(), Database.NO_EXPIRY);
    x.reply().ok();
  }

  static void mSetNx(Execution x) {
    requirePairs(x);
    if (present(x, 1, x.argumentCount()) > 0) {
      x.reply().integer(0);
      return;
    }
    storeAll(x, 1, x.argumentCount(), Database.NO_EXPIRY);
    x.reply().integer(1);
  }

  /** MSETEX: takes a key count, key-value pairs, and options like those of SET. */
  static void mSetEx(Execution x) {
    long keys = x.integerAtLeast(1, 1, INVALID_COUNT);
    if (keys > Integer.MAX_VALUE) {
      throw new CommandError(INVALID_COUNT);
    }
    if (keys > (x.argumentCount() - FIRST_PAIR) / 2) {
      throw new CommandError("ERR wrong number of key-value pairs");
    }
    int end = FIRST_PAIR + 2 * (int) keys;
    boolean ifAbsent = false;
    boolean ifPresent = false;
    boolean keepExpiry = false;
    ExpiryUnit unit = null;
    int expiry = 0;
    for (int i = end; i < x.argumentCount(); i++) {
      ExpiryUnit named = ExpiryUnit.named(x, i);
      if (x.is(i, "NX") && !ifPresent) {
        ifAbsent = true;
      } else if (x.is(i, "XX") && !ifAbsent) {
        ifPresent = true;
      } else if (x.is(i, "KEEPTTL") && unit == null) {
        keepExpiry = true;
      } else if (named != null
          && !keepExpiry
          && (unit == null || unit == named)
          && i + 1 < x.argumentCount()) {
        unit = named;
        expiry = ++i;
      } else {
        throw CommandError.SYNTAX;
      }
    }
    long expiresAtMs = ExpiryOption.atMs(x, expiry, unit);
    if (ifAbsent && present(x, FIRST_PAIR, end) > 0
        || ifPresent && present(x, FIRST_PAIR, end) < keys) {
      x.reply().integer(0);
      return;
    }
    storeAll(x, FIRST_PAIR, end, keepExpiry ? Database.KEEP_EXPIRY : expiresAtMs);
    effect(x, end, keepExpiry, unit == null ? 0 : expiresAtMs);
    x.reply().integer(1);
  }

  /** Replicates as MSET, or as one SET per key, which older replicas understand. */
  private static void effect(Execution x, int end, boolean keepsExpiry, long expiresAtMs) {
    Effects effects = x.effects().together();
    boolean isPlain = !keepsExpiry && expiresAtMs == 0;
    if (isPlain) {
      effects.command(end - 1).arg("MSET");
    }
    for (int i = FIRST_PAIR; i < end; i += 2) {
      if (isPlain) {
        effects.arg(x, i).arg(x, i + 1);
      } else if (keepsExpiry) {
        effects.command(4).arg("SET").arg(x, i).arg(x, i + 1).arg("KEEPTTL");
      } else {
        effects.command(5).arg("SET").arg(x, i).arg(x, i + 1).arg("PXAT").arg(expiresAtMs);
      }
    }
  }

  private static int present(Execution x, int from, int to) {
    int present = 0;
    for (int i = from; i < to; i += 2) {
      present += x.db().peek(x.bytes(), x.offset(i), x.length(i)) == null ? 0 : 1;
    }
    return present;
  }

  private static void requirePairs(Execution x) {
    if (x.argumentCount() % 2 == 0) {
      throw CommandError.wrongArity(x.spec().name());
    }
  }

  private static void storeAll(Execution x, int from, int to, long expiresAtMs) {
    Database db = x.db();
    byte[] bytes = x.bytes();
    for (int i = from; i < to; i += 2) {
      ValueType before = x.typeBeforeReplacing(db, i);
      db.putString(
          bytes, x.offset(i), x.length(i), bytes, x.offset(i + 1), x.length(i + 1), expiresAtMs);
      x.notifyReplaced(before, ValueType.STRING, db, i);
      if (expiresAtMs > 0) {
        x.notify(EventClass.GENERIC, "expire", i);
      }
      x.notify(EventClass.STRING, "set", i);
    }
    x.markChanged((to - from) / 2);
  }
}
