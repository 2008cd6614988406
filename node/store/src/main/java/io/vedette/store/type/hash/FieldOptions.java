package io.vedette.store.type.hash;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ExpiryUnit;

/**
 * The arguments of HGETEX and HSETEX, in any order: the fields, their expiration, and the
 * conditions on the key and the fields.
 *
 * @param firstField the argument index of the first field
 * @param fields the number of fields
 * @param atMs the expiry time in Unix milliseconds; used only if {@code expiry} is {@code AT}
 */
record FieldOptions(
    int firstField,
    int fields,
    Expiry expiry,
    long atMs,
    Presence presence,
    KeyCondition keyCondition) {
  /** The requested change to the fields' expiry. */
  enum Expiry {
    /** No expiry option was given. */
    UNSAID,
    AT,
    PERSIST,
    KEEPTTL
  }

  /** The condition on the existence of the fields. */
  enum Presence {
    ANY,
    /** All fields must exist. */
    FXX,
    /** No field may exist. */
    FNX
  }

  /** Whether the key must exist (XX) or must not exist (NX). */
  enum KeyCondition {
    NONE,
    NX,
    XX;

    boolean holds(boolean keyExists) {
      return this == NONE || keyExists == (this == XX);
    }
  }

  private static final int FIRST_OPTION = 2;

  /**
   * Parses the arguments of the running command.
   *
   * @param sets true for HSETEX, in which a value follows each field
   */
  static FieldOptions of(Execution x, boolean sets) {
    int width = sets ? 2 : 1;
    int firstField = 0;
    int fields = 0;
    Expiry expiry = Expiry.UNSAID;
    long atMs = 0;
    Presence presence = Presence.ANY;
    KeyCondition keyCondition = KeyCondition.NONE;
    for (int i = FIRST_OPTION; i < x.argumentCount(); i++) {
      Expiry givenExpiry = expiry(x, i, sets);
      if (x.is(i, "FIELDS")) {
        if (firstField > 0) {
          throw fieldsTwice();
        }
        if (i + 1 == x.argumentCount()) {
          throw CommandError.wrongArity(x.spec().name());
        }
        fields = count(x, i + 1, width, "invalid number of fields");
        firstField = i + 2;
        i = firstField + fields * width - 1;
      } else if (givenExpiry != Expiry.UNSAID) {
        if (expiry != Expiry.UNSAID) {
          throw new CommandError(
              "ERR Only one of EX, PX, EXAT, PXAT or "
                  + (sets ? "KEEPTTL" : "PERSIST")
                  + " arguments can be specified");
        }
        expiry = givenExpiry;
        if (givenExpiry == Expiry.AT) {
          atMs = time(x, i++);
        }
      } else if (sets && (x.is(i, "FXX") || x.is(i, "FNX"))) {
        if (presence != Presence.ANY) {
          throw new CommandError("ERR Only one of FXX or FNX arguments can be specified");
        }
        presence = x.is(i, "FXX") ? Presence.FXX : Presence.FNX;
      } else if (sets && (x.is(i, "NX") || x.is(i, "XX"))) {
        KeyCondition named = x.is(i, "NX") ? KeyCondition.NX : KeyCondition.XX;
        if (keyCondition != KeyCondition.NONE && keyCondition != named) {
          throw CommandError.SYNTAX;
        }
        keyCondition = named;
      } else {
        throw unknown(x, i);
      }
    }
    if (firstField == 0) {
      throw noFields();
    }
    return new FieldOptions(firstField, fields, expiry, atMs, presence, keyCondition);
  }

  private static Expiry expiry(Execution x, int argument, boolean sets) {
    if (ExpiryUnit.named(x, argument) != null) {
      return Expiry.AT;
    }
    Expiry other = sets ? Expiry.KEEPTTL : Expiry.PERSIST;
    return x.is(argument, other.name()) ? other : Expiry.UNSAID;
  }

  /** Parses the time that follows EX, PX, EXAT or PXAT. */
  private static long time(Execution x, int word) {
    if (word + 1 == x.argumentCount()) {
      throw new CommandError("ERR missing expire time");
    }
    return FieldTime.of(x, word + 1, ExpiryUnit.named(x, word));
  }

  /** Parses the field count. Each field takes {@code width} arguments. */
  static int count(Execution x, int argument, int width, String error) {
    long count = x.integerAtLeast(argument, 1, "ERR " + error);
    if (count > Integer.MAX_VALUE) {
      throw new CommandError("ERR " + error);
    }
    if (count * width > x.argumentCount() - argument - 1) {
      throw new CommandError("ERR wrong number of arguments");
    }
    return (int) count;
  }

  static CommandError fieldsTwice() {
    return new CommandError("ERR FIELDS keyword specified multiple times");
  }

  static CommandError noFields() {
    return new CommandError("ERR missing FIELDS argument");
  }

  static CommandError unknown(Execution x, int argument) {
    return new CommandError("ERR unknown argument: " + x.text(argument));
  }
}
