package io.vedette.store.type.string;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.event.EventClass;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.table.PackedEntry;
import io.vedette.store.keyspace.value.StringValue;

/** The commands that read and write ranges of strings. */
final class RangeCommands {
  private static final int KEY = 1;
  private static final byte[] EMPTY = {};

  private RangeCommands() {}

  static void register(Commands commands) {
    commands
        .register("append", RangeCommands::append)
        .register("setrange", RangeCommands::setRange)
        .register("getrange", RangeCommands::getRange)
        .register("substr", RangeCommands::getRange);
  }

  static void append(Execution x) {
    int added = x.length(2);
    Object entry = findForWrite(x);
    if (entry == null) {
      x.db()
          .putString(
              x.bytes(),
              x.offset(KEY),
              x.length(KEY),
              x.bytes(),
              x.offset(2),
              added,
              Database.NO_EXPIRY);
      x.reply().integer(added);
    } else {
      int length = StringEntry.length(entry);
      StringEntry.requireLength(x, (long) length + added);
      write(x, entry, length, 2);
      x.reply().integer(length + added);
    }
    x.markChanged();
    x.notify(EventClass.STRING, "append", KEY);
  }

  static void setRange(Execution x) {
    long at = x.integer(2);
    if (at < 0) {
      throw new CommandError("ERR offset is out of range");
    }
    int added = x.length(3);
    Object entry = findForWrite(x);
    int length = StringEntry.length(entry);
    if (added == 0) {
      x.reply().integer(length);
      return;
    }
    StringEntry.requireLength(x, Math.clamp(at, 0, Integer.MAX_VALUE) + (long) added);
    write(x, entry, (int) at, 3);
    x.markChanged();
    x.notify(EventClass.STRING, "setrange", KEY);
    x.reply().integer(Math.max(length, at + added));
  }

  private static Object findForWrite(Execution x) {
    Object entry = x.db().findForWrite(x.bytes(), x.offset(KEY), x.length(KEY));
    StringEntry.requireString(entry);
    return entry;
  }

  /** Writes an argument into the string, converting it to a growable value. */
  private static void write(Execution x, Object entry, int at, int argument) {
    if (entry == null || entry instanceof byte[]) {
      byte[] before = StringEntry.copy(entry);
      StringValue value = new StringValue(before, before.length);
      StringEntry.write(x, value, at, x.bytes(), x.offset(argument), x.length(argument));
      long expiry = entry == null ? Database.NO_EXPIRY : Database.KEEP_EXPIRY;
      x.db().putValue(x.bytes(), x.offset(KEY), x.length(KEY), value, expiry);
    } else {
      StringValue value = StringEntry.value(entry);
      StringEntry.write(x, value, at, x.bytes(), x.offset(argument), x.length(argument));
      x.db().changed(entry);
    }
  }

  static void getRange(Execution x) {
    long start = x.integer(2);
    long end = x.integer(3);
    Object entry = x.db().find(x.bytes(), x.offset(KEY), x.length(KEY));
    int length = StringEntry.length(entry);
    if (start < 0 && end < 0 && start > end) {
      x.reply().bulk(EMPTY);
      return;
    }
    long from = Math.max(0, start < 0 ? start + length : start);
    long last = Math.min(length - 1, Math.max(0, end < 0 ? end + length : end));
    if (from > last) {
      x.reply().bulk(EMPTY);
      return;
    }
    int count = (int) (last - from) + 1;
    if (entry instanceof byte[] packed && !PackedEntry.isInteger(packed)) {
      x.reply().bulk(packed, PackedEntry.valueOffset(packed) + (int) from, count);
    } else if (entry instanceof byte[]) {
      x.reply().bulk(StringEntry.copy(entry), (int) from, count);
    } else {
      StringEntry.value(entry).reply(x.reply(), (int) from, count);
    }
  }
}
