package io.vedette.store.type.string;

import io.vedette.offheap.PagedBytes;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ExpiryUnit;
import io.vedette.store.event.EventClass;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.value.StringValue;
import io.vedette.store.keyspace.value.ValueType;

/** SET with all its options, and the older commands that are special cases of it. */
final class SetCommand {
  private static final int KEY = 1;
  private static final int VALUE = 2;
  private static final int FIRST_OPTION = 3;

  private SetCommand() {}

  static void register(Commands commands) {
    commands
        .register("set", SetCommand::set)
        .register("setnx", SetCommand::setNx)
        .register("setex", SetCommand::setEx)
        .register("psetex", SetCommand::pSetEx)
        .register("getset", SetCommand::getSet);
  }

  static void set(Execution x) {
    if (x.argumentCount() == FIRST_OPTION) {
      store(x, VALUE, Database.NO_EXPIRY);
      x.reply().ok();
      return;
    }
    setWithOptions(x);
  }

  private static void setWithOptions(Execution x) {
    boolean ifAbsent = false;
    boolean ifPresent = false;
    boolean get = false;
    boolean keepExpiry = false;
    ExpiryUnit unit = null;
    int expiry = 0;
    StringCondition condition = null;
    int expected = 0;
    for (int i = FIRST_OPTION; i < x.argumentCount(); i++) {
      ExpiryUnit named = ExpiryUnit.named(x, i);
      boolean isFree = !ifAbsent && !ifPresent && condition == null;
      StringCondition asked = StringCondition.named(x, i);
      if (x.is(i, "NX") && (isFree || ifAbsent)) {
        ifAbsent = true;
      } else if (x.is(i, "XX") && (isFree || ifPresent)) {
        ifPresent = true;
      } else if (asked != null && (isFree || asked == condition) && i + 1 < x.argumentCount()) {
        condition = asked;
        expected = ++i;
      } else if (x.is(i, "GET")) {
        get = true;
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
    boolean isConditional = ifAbsent || ifPresent || condition != null;
    Object old = get ? find(x) : isConditional ? peek(x) : null;
    if (get) {
      StringEntry.reply(x.reply(), old);
    }
    if (ifAbsent && old != null
        || ifPresent && old == null
        || condition != null && !condition.holds(old, x, expected)) {
      if (!get) {
        x.reply().nullBulk();
      }
      return;
    }
    store(x, VALUE, keepExpiry ? Database.KEEP_EXPIRY : expiresAtMs);
    if (!get) {
      x.reply().ok();
    }
    if (unit != null) {
      effectWithExpiry(x, VALUE, expiresAtMs);
    } else if (get || condition != null) {
      effect(x, keepExpiry);
    }
  }

  private static void effect(Execution x, boolean keepExpiry) {
    var effect = x.effects().command(keepExpiry ? 4 : 3);
    effect.arg("SET").arg(x, KEY).arg(x, VALUE);
    if (keepExpiry) {
      effect.arg("KEEPTTL");
    }
  }

  private static void effectWithExpiry(Execution x, int value, long expiresAtMs) {
    x.notify(EventClass.GENERIC, "expire", KEY);
    x.effects().command(5).arg("SET").arg(x, KEY).arg(x, value).arg("PXAT").arg(expiresAtMs);
  }

  private static Object find(Execution x) {
    return x.db().find(x.bytes(), x.offset(KEY), x.length(KEY));
  }

  private static Object peek(Execution x) {
    return x.db().peek(x.bytes(), x.offset(KEY), x.length(KEY));
  }

  private static void store(Execution x, int value, long expiresAtMs) {
    ValueType before = x.typeBeforeReplacing(x.db(), KEY);
    PagedBytes pages = x.batch().pages(x.commandIndex(), value);
    if (pages != null) {
      StringValue kept = new StringValue(pages.retain());
      x.db().putValue(x.bytes(), x.offset(KEY), x.length(KEY), kept, expiresAtMs);
    } else {
      x.db()
          .putString(
              x.bytes(),
              x.offset(KEY),
              x.length(KEY),
              x.bytes(),
              x.offset(value),
              x.length(value),
              expiresAtMs);
    }
    x.markChanged();
    x.notifyReplaced(before, ValueType.STRING, x.db(), KEY);
    x.notify(EventClass.STRING, "set", KEY);
  }

  static void setNx(Execution x) {
    if (peek(x) != null) {
      x.reply().integer(0);
      return;
    }
    store(x, VALUE, Database.NO_EXPIRY);
    x.reply().integer(1);
  }

  static void setEx(Execution x) {
    setExpiring(x, ExpiryUnit.EX);
  }

  static void pSetEx(Execution x) {
    setExpiring(x, ExpiryUnit.PX);
  }

  private static void setExpiring(Execution x, ExpiryUnit unit) {
    long expiresAtMs = ExpiryOption.atMs(x, VALUE, unit);
    store(x, VALUE + 1, expiresAtMs);
    effectWithExpiry(x, VALUE + 1, expiresAtMs);
    x.reply().ok();
  }

  static void getSet(Execution x) {
    StringEntry.reply(x.reply(), find(x));
    store(x, VALUE, Database.NO_EXPIRY);
    effect(x, false);
  }
}
