package io.vedette.store.type.hash;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ExpiryUnit;
import io.vedette.store.event.EventClass;

/**
 * Implements the commands that end with a list of fields and read their expiry, remove their
 * expiry, or get and delete them.
 */
final class FieldTtlCommands {
  private static final int KEY = 1;
  private static final int FIELDS = 2;
  private static final int COUNT = 3;
  private static final int FIRST_FIELD = 4;

  private static final int NO_FIELD = -2;
  private static final int NO_TIME = -1;

  private FieldTtlCommands() {}

  static void register(Commands commands) {
    commands
        .register("hpersist", FieldTtlCommands::persist)
        .register("hgetdel", FieldTtlCommands::getDelete);
  }

  static void ttl(Execution x, ExpiryUnit unit) {
    HashValue hash = HashLookup.namedFields(x);
    beginReply(x);
    for (int i = FIRST_FIELD; i < x.argumentCount(); i++) {
      long atMs = timeMs(x, hash, i);
      x.reply().integer(atMs < 0 ? atMs : unit.roundedUp(x, atMs));
    }
  }

  /** Validates {@code FIELDS numfields field...} and starts the reply. */
  private static ReplyBuffer beginReply(Execution x) {
    if (!x.is(FIELDS, "FIELDS")) {
      throw new CommandError(
          "ERR Mandatory argument FIELDS is missing or not at the right position");
    }
    long count = x.integerAtLeast(COUNT, 1, "ERR Number of fields must be a positive integer");
    if (count != x.argumentCount() - FIRST_FIELD) {
      throw new CommandError("ERR The `numfields` parameter must match the number of arguments");
    }
    x.reply().array((int) count);
    return x.reply();
  }

  /** Returns a field's expiry time, or the reply code for a missing field or expiry. */
  private static long timeMs(Execution x, HashValue hash, int field) {
    if (hash == null || !hash.contains(x.bytes(), x.offset(field), x.length(field))) {
      return NO_FIELD;
    }
    long atMs = hash.expiresAtMs(x.bytes(), x.offset(field), x.length(field));
    return atMs == FieldTimes.NONE ? NO_TIME : atMs;
  }

  static void persist(Execution x) {
    HashValue hash = HashLookup.forWrite(x);
    ReplyBuffer reply = beginReply(x);
    int persisted = 0;
    for (int i = FIRST_FIELD; i < x.argumentCount(); i++) {
      long atMs = timeMs(x, hash, i);
      if (atMs >= 0 && hash instanceof ExpiringHash expiring) {
        expiring.persist(x.bytes(), x.offset(i), x.length(i));
        persisted++;
        x.addSubkey(i);
      }
      reply.integer(atMs >= 0 ? 1 : atMs);
    }
    if (persisted > 0) {
      x.putBack(KEY, hash);
      x.markChanged(persisted);
      x.notify(EventClass.HASH, "hpersist", KEY);
    }
  }

  static void getDelete(Execution x) {
    HashValue hash = HashLookup.forWrite(x);
    ReplyBuffer reply = beginReply(x);
    int deleted = 0;
    for (int i = FIRST_FIELD; i < x.argumentCount(); i++) {
      if (hash == null) {
        reply.nullBulk();
      } else {
        hash.reply(reply, x.bytes(), x.offset(i), x.length(i));
        if (hash.remove(x.bytes(), x.offset(i), x.length(i))) {
          deleted++;
          x.addSubkey(i);
        }
      }
    }
    if (deleted > 0) {
      x.putBackAfterRemoval(KEY, hash, EventClass.HASH, "hdel");
      x.markChanged(deleted);
      x.effects().command(x.argumentCount() - 2).arg("HDEL").arg(x, KEY);
      for (int i = FIRST_FIELD; i < x.argumentCount(); i++) {
        x.effects().arg(x, i);
      }
    }
  }
}
