package io.vedette.store.type.bitmap;

import io.vedette.protocol.resp.Decimal;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.event.EventClass;
import io.vedette.store.type.string.StringPieces;
import io.vedette.store.type.string.WritableString;

/** SETBIT and GETBIT. */
final class SingleBitCommands {
  private static final int KEY = 1;
  private static final int HIGHEST_BIT = 0x80;

  private SingleBitCommands() {}

  static void register(Commands commands) {
    commands
        .register("setbit", SingleBitCommands::setBit)
        .register("getbit", SingleBitCommands::getBit);
  }

  static void setBit(Execution x) {
    long bit = BitOffset.of(x, 2);
    boolean on = parseBit(x, 3);
    int at = (int) (bit >> 3);
    int mask = HIGHEST_BIT >> (bit & 7);
    WritableString string = WritableString.open(x, KEY, at + 1);
    byte old = string.byteAt(at);
    boolean was = (old & mask) != 0;
    if (string.grown() || was != on) {
      string.set(at, (byte) (on ? old | mask : old & ~mask));
      string.changed(x, KEY, 1);
      x.notify(EventClass.STRING, "setbit", KEY);
    }
    x.reply().integer(was ? 1 : 0);
  }

  private static boolean parseBit(Execution x, int argument) {
    int at = x.offset(argument);
    int length = x.length(argument);
    if (Decimal.isLong(x.bytes(), at, length)) {
      long value = Decimal.parse(x.bytes(), at, length);
      if (value == 0 || value == 1) {
        return value == 1;
      }
    }
    throw new CommandError("ERR bit is not an integer or out of range");
  }

  static void getBit(Execution x) {
    long bit = BitOffset.of(x, 2);
    StringPieces string = StringPieces.of(x.db().find(x.bytes(), x.offset(KEY), x.length(KEY)));
    boolean on = (string.byteAt((int) (bit >> 3)) & HIGHEST_BIT >> (bit & 7)) != 0;
    x.reply().integer(on ? 1 : 0);
  }
}
