package io.vedette.store.type.hash;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ExpiryUnit;

/** Implements HEXPIRE and its variants. */
final class FieldExpireCommands {
  private static final int TIME = 2;
  private static final int FIRST_OPTION = 3;

  private static final int NO_FIELD = -2;
  private static final int CONDITION_NOT_MET = 0;
  private static final int SET = 1;
  private static final int DELETED = 2;

  /** The NX, XX, GT and LT options. */
  private enum Condition {
    NONE,
    NX,
    XX,
    GT,
    LT;

    boolean allows(long currentMs, long newMs) {
      boolean expires = currentMs != FieldTimes.NONE;
      return switch (this) {
        case NONE -> true;
        case NX -> !expires;
        case XX -> expires;
        case GT -> expires && newMs > currentMs;
        case LT -> !expires || newMs < currentMs;
      };
    }
  }

  /** The arguments after the time. */
  private record Options(Condition condition, int firstField, int fields) {}

  private FieldExpireCommands() {}

  static void expire(Execution x, ExpiryUnit unit) {
    HashValue hash = HashLookup.forWrite(x);
    long atMs = FieldTime.of(x, TIME, unit);
    Options options = options(x);
    ReplyBuffer reply = x.reply();
    reply.array(options.fields);
    if (hash == null) {
      for (int i = 0; i < options.fields; i++) {
        reply.integer(NO_FIELD);
      }
      return;
    }
    FieldExpiry expiry = new FieldExpiry(x, hash, atMs);
    for (int i = options.firstField; i < options.firstField + options.fields; i++) {
      reply.integer(expire(x, expiry, i, options.condition, atMs));
    }
    expiry.settle();
  }

  private static int expire(
      Execution x, FieldExpiry expiry, int field, Condition condition, long atMs) {
    HashValue hash = expiry.hash();
    if (!hash.contains(x.bytes(), x.offset(field), x.length(field))) {
      return NO_FIELD;
    }
    long currentMs = hash.expiresAtMs(x.bytes(), x.offset(field), x.length(field));
    if (!condition.allows(currentMs, atMs)) {
      return CONDITION_NOT_MET;
    }
    expiry.expire(field);
    return expiry.isInPast() ? DELETED : SET;
  }

  private static Options options(Execution x) {
    Condition condition = Condition.NONE;
    int conditions = 0;
    int firstField = 0;
    int fields = 0;
    for (int i = FIRST_OPTION; i < x.argumentCount(); i++) {
      if (x.is(i, "FIELDS")) {
        if (firstField > 0) {
          throw FieldOptions.fieldsTwice();
        }
        if (i >= x.argumentCount() - 2) {
          throw new CommandError("ERR FIELDS requires at least numfields and one field argument");
        }
        fields = FieldOptions.count(x, i + 1, 1, "Parameter `numFields` should be greater than 0");
        firstField = i + 2;
        i = firstField + fields - 1;
        continue;
      }
      Condition found = condition(x, i);
      conditions += found == condition ? 0 : 1;
      condition = found;
    }
    if (firstField == 0) {
      throw FieldOptions.noFields();
    }
    if (conditions > 1) {
      throw new CommandError("ERR Multiple condition flags specified");
    }
    return new Options(condition, firstField, fields);
  }

  private static Condition condition(Execution x, int argument) {
    for (Condition condition : Condition.values()) {
      if (condition != Condition.NONE && x.is(argument, condition.name())) {
        return condition;
      }
    }
    throw FieldOptions.unknown(x, argument);
  }
}
