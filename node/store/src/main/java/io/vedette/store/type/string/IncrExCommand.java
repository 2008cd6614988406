package io.vedette.store.type.string;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Effects;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ExpiryUnit;
import io.vedette.store.event.EventClass;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.number.LongDouble;

/**
 * Implements INCREX, which increments a number within bounds and sets its expiration. The reply is
 * the new value and the applied increment. A result outside the bounds changes nothing, unless
 * SATURATE replaces it with the bound. The write is propagated as SET.
 */
final class IncrExCommand {
  private static final int KEY = 1;
  private static final int ABSENT = 0;
  private static final LongDouble MAX_FLOAT = LongDouble.largest();
  private static final LongDouble MIN_FLOAT = MAX_FLOAT.negate();
  private static final CommandError CROSSED_BOUNDS =
      new CommandError("ERR LBOUND can't be greater than UBOUND");

  private final Execution x;

  // The indexes of the options' values. Their type is known only after all options are read.
  private int incrementArgument = ABSENT;
  private int lowerArgument = ABSENT;
  private int upperArgument = ABSENT;
  private int expiryArgument = ABSENT;

  private ExpiryUnit unit;
  private boolean byFloat;
  private boolean saturate;
  private boolean persist;
  private boolean onlyWithoutTtl;

  private IncrExCommand(Execution x) {
    this.x = x;
    for (int i = KEY + 1; i < x.argumentCount(); i++) {
      boolean hasValue = i + 1 < x.argumentCount();
      ExpiryUnit named = ExpiryUnit.named(x, i);
      if ((x.is(i, "BYINT") || x.is(i, "BYFLOAT")) && hasValue && incrementArgument == ABSENT) {
        byFloat = x.is(i, "BYFLOAT");
        incrementArgument = ++i;
      } else if (x.is(i, "LBOUND") && hasValue && lowerArgument == ABSENT) {
        lowerArgument = ++i;
      } else if (x.is(i, "UBOUND") && hasValue && upperArgument == ABSENT) {
        upperArgument = ++i;
      } else if (x.is(i, "SATURATE") && !saturate) {
        saturate = true;
      } else if (x.is(i, "ENX") && !onlyWithoutTtl && !persist) {
        onlyWithoutTtl = true;
      } else if (x.is(i, "PERSIST") && unit == null && !onlyWithoutTtl && !persist) {
        persist = true;
      } else if (named != null && hasValue && unit == null && !persist) {
        unit = named;
        expiryArgument = ++i;
      } else {
        throw CommandError.SYNTAX;
      }
    }
  }

  static void register(Commands commands) {
    commands.register("increx", IncrExCommand::incrEx);
  }

  static void incrEx(Execution x) {
    IncrExCommand command = new IncrExCommand(x);
    if (command.byFloat) {
      command.addFloat();
    } else {
      command.addInteger();
    }
  }

  private void addInteger() {
    long increment = integer(incrementArgument, "Increment", 1);
    long lower = integer(lowerArgument, "LBOUND", Long.MIN_VALUE);
    long upper = integer(upperArgument, "UBOUND", Long.MAX_VALUE);
    if (lower > upper) {
      throw CROSSED_BOUNDS;
    }
    long expiresAtMs = expiresAtMs();
    Object entry = find();
    long before = entry == null ? 0 : StringEntry.integer(entry);
    long sum = before + increment;
    boolean overflows = ((before ^ sum) & (increment ^ sum)) < 0;
    long after = overflows ? (increment < 0 ? lower : upper) : Math.clamp(sum, lower, upper);
    if ((overflows || after != sum) && !saturate) {
      reply(before, 0);
      return;
    }
    long applied = after - before;
    if (((after ^ before) & (after ^ applied)) < 0) {
      throw new CommandError("ERR applied increment would overflow");
    }
    store(entry, Long.toString(after), expiresAtMs, "incrby");
    reply(after, applied);
  }

  private void addFloat() {
    LongDouble increment = decimal(incrementArgument, "Increment", LongDouble.ZERO);
    if (increment.isInfinite()) {
      throw new CommandError("ERR BYFLOAT increment cannot be Infinity");
    }
    LongDouble lower = decimal(lowerArgument, "LBOUND", MIN_FLOAT);
    LongDouble upper = decimal(upperArgument, "UBOUND", MAX_FLOAT);
    if (lower.compareTo(upper) > 0) {
      throw CROSSED_BOUNDS;
    }
    long expiresAtMs = expiresAtMs();
    Object entry = find();
    LongDouble before = entry == null ? LongDouble.ZERO : finiteValue(entry);
    LongDouble sum = before.plus(increment);
    boolean isBelow = sum == null ? increment.isNegative() : sum.compareTo(lower) < 0;
    boolean isAbove = sum == null ? !increment.isNegative() : sum.compareTo(upper) > 0;
    if ((isBelow || isAbove) && !saturate) {
      reply(before, LongDouble.ZERO);
      return;
    }
    LongDouble after = isBelow ? lower : isAbove ? upper : sum;
    LongDouble applied = after.plus(before.negate());
    if (applied == null) {
      throw new CommandError("ERR applied increment would be Infinity");
    }
    store(entry, after.toString(), expiresAtMs, "incrbyfloat");
    reply(after, applied);
  }

  private long expiresAtMs() {
    if (onlyWithoutTtl && unit == null) {
      throw new CommandError("ERR ENX flag requires an expiration");
    }
    return ExpiryOption.atMs(x, expiryArgument, unit);
  }

  private Object find() {
    return x.db().findForWrite(x.bytes(), x.offset(KEY), x.length(KEY));
  }

  private static LongDouble finiteValue(Object entry) {
    StringEntry.requireString(entry);
    LongDouble value = LongDouble.parse(new String(StringEntry.copy(entry), ISO_8859_1));
    if (value == null) {
      throw CommandError.NOT_A_FLOAT;
    }
    if (value.isInfinite()) {
      throw new CommandError("ERR value cannot be Infinity");
    }
    return value;
  }

  private long integer(int argument, String name, long byDefault) {
    return argument == ABSENT
        ? byDefault
        : x.integerAtLeast(
            argument, Long.MIN_VALUE, "ERR " + name + " is not an integer or out of range");
  }

  private LongDouble decimal(int argument, String name, LongDouble byDefault) {
    LongDouble number = argument == ABSENT ? byDefault : LongDouble.parse(x.text(argument));
    if (number == null) {
      throw new CommandError("ERR " + name + " is not a valid float");
    }
    return number;
  }

  private void store(Object old, String number, long expiresAtMs, String event) {
    boolean hadTtl = old != null && Entry.expiresAtMs(old) >= 0;
    boolean setsTtl = expiresAtMs != Database.NO_EXPIRY && !(onlyWithoutTtl && hadTtl);
    if (setsTtl && expiresAtMs <= x.nowMs() && x.keyspace().expiryPolicy() == ExpiryPolicy.DELETE) {
      if (old != null) {
        GetCommands.deleteKey(x, x.keyspace().lazyFree().expired);
      }
      return;
    }
    boolean keepsTtl = !setsTtl && !persist;
    byte[] value = number.getBytes(ISO_8859_1);
    long expiry = keepsTtl ? Database.KEEP_EXPIRY : expiresAtMs;
    x.db().putString(x.bytes(), x.offset(KEY), x.length(KEY), value, 0, value.length, expiry);
    x.markChanged();
    x.notify(EventClass.STRING, event, KEY);
    Effects set = x.effects().command(setsTtl ? 5 : keepsTtl ? 4 : 3);
    set.arg("SET").arg(x, KEY).arg(value);
    if (setsTtl) {
      set.arg("PXAT").arg(expiresAtMs);
      x.notify(EventClass.GENERIC, "expire", KEY);
    } else if (keepsTtl) {
      set.arg("KEEPTTL");
    } else if (hadTtl) {
      x.notify(EventClass.GENERIC, "persist", KEY);
    }
  }

  private void reply(long value, long applied) {
    x.reply().array(2);
    x.reply().integer(value);
    x.reply().integer(applied);
  }

  private void reply(LongDouble value, LongDouble applied) {
    x.reply().array(2);
    x.reply().doubleText(value.toString());
    x.reply().doubleText(applied.toString());
  }
}
