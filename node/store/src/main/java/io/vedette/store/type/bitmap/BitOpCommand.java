package io.vedette.store.type.bitmap;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.SourceKeys;
import io.vedette.store.event.EventClass;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.layout.SplitBytes;
import io.vedette.store.keyspace.value.StringValue;
import io.vedette.store.keyspace.value.ValueType;
import io.vedette.store.type.string.StringBytes;
import io.vedette.store.type.string.StringPieces;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;

/** Implements BITOP. Shorter strings are padded with zeros. */
final class BitOpCommand {
  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private static final int TARGET = 2;
  private static final int FIRST_SOURCE = 3;

  private enum Operation {
    AND,
    OR,
    XOR,
    NOT,
    /** Bits set in the first source and in no other. */
    DIFF,
    /** Bits set in any other source but not in the first. */
    DIFF1,
    /** Bits set in the first source and in at least one other. */
    ANDOR,
    /** Bits set in exactly one source. */
    ONE;

    boolean setsFirstApart() {
      return this == DIFF || this == DIFF1 || this == ANDOR;
    }

    /** Whether older replicas lack this operation, so that its result must be replicated. */
    boolean isNewer() {
      return setsFirstApart() || this == ONE;
    }
  }

  private BitOpCommand() {}

  static void register(Commands commands) {
    commands.register("bitop", BitOpCommand::bitOp);
  }

  static void bitOp(Execution x) {
    Operation operation = operation(x);
    if (operation == Operation.NOT && x.argumentCount() != FIRST_SOURCE + 1) {
      throw new CommandError("ERR BITOP NOT must be called with a single source key.");
    }
    if (operation.setsFirstApart() && x.argumentCount() == FIRST_SOURCE + 1) {
      throw new CommandError(
          "ERR BITOP " + operation + " must be called with at least two source keys.");
    }
    List<StringPieces> sources =
        SourceKeys.find(x, FIRST_SOURCE, x.argumentCount(), StringPieces::of);
    int longest = 0;
    for (StringPieces source : sources) {
      longest = Math.max(longest, source.length());
    }
    if (longest > 0) {
      StringValue value = result(operation, sources, longest);
      ValueType before = x.typeBeforeReplacing(x.db(), TARGET);
      x.db().putValue(x.bytes(), x.offset(TARGET), x.length(TARGET), value, Database.NO_EXPIRY);
      x.notifyReplaced(before, ValueType.STRING, x.db(), TARGET);
      x.markChanged();
      x.notify(EventClass.STRING, "set", TARGET);
      if (operation.isNewer()) {
        x.effects().command(3).arg("SET").arg(x, TARGET).arg(value.toByteArray());
      }
    } else if (x.db().delete(x.bytes(), x.offset(TARGET), x.length(TARGET))) {
      x.markChanged();
      x.notify(EventClass.GENERIC, "del", TARGET);
      if (operation.isNewer()) {
        x.effects().deletion(x, TARGET, false);
      }
    }
    x.reply().integer(longest);
  }

  private static Operation operation(Execution x) {
    for (Operation operation : Operation.values()) {
      if (x.is(1, operation.name())) {
        return operation;
      }
    }
    throw CommandError.SYNTAX;
  }

  private static StringValue result(Operation operation, List<StringPieces> sources, int length) {
    StringValue result =
        SplitBytes.isLarge(length)
            ? new StringValue(SplitBytes.ofZeros(length))
            : new StringValue(new byte[length], length);
    StringBytes[] pieces = new StringBytes[sources.size()];
    for (int at = 0; at < length; at += SplitBytes.PIECE_BYTES) {
      for (int i = 0; i < pieces.length; i++) {
        pieces[i] = sources.get(i).pieceFrom(at);
      }
      int count = Math.min(SplitBytes.PIECE_BYTES, length - at);
      byte[] piece =
          operation.isNewer()
              ? compare(operation, pieces, count)
              : combine(operation, pieces, count);
      result.write(at, piece, 0, count);
    }
    return result;
  }

  private static byte[] combine(Operation operation, StringBytes[] sources, int longest) {
    byte[] result = new byte[longest];
    System.arraycopy(sources[0].array(), sources[0].offset(), result, 0, sources[0].length());
    if (operation == Operation.NOT) {
      invert(result);
    }
    for (int i = 1; i < sources.length; i++) {
      StringBytes source = sources[i];
      switch (operation) {
        case AND -> {
          and(result, source);
          Arrays.fill(result, source.length(), longest, (byte) 0);
        }
        case OR -> or(result, source);
        case XOR -> xor(result, source);
        default ->
            throw new IllegalStateException(operation + " cannot be applied one source at a time");
      }
    }
    return result;
  }

  private static byte[] compare(Operation operation, StringBytes[] sources, int longest) {
    byte[] result = new byte[longest];
    for (int at = 0; at < longest; at++) {
      int first = byteAt(sources[0], at);
      int others = 0;
      int repeated = 0;
      for (int i = 1; i < sources.length; i++) {
        int bits = byteAt(sources[i], at);
        repeated |= others & bits;
        others |= bits;
      }
      result[at] =
          (byte)
              switch (operation) {
                case DIFF -> first & ~others;
                case DIFF1 -> ~first & others;
                case ANDOR -> first & others;
                default -> (first ^ others) & ~repeated;
              };
    }
    return result;
  }

  private static int byteAt(StringBytes source, int at) {
    return at < source.length() ? source.array()[source.offset() + at] : 0;
  }

  private static void invert(byte[] target) {
    int at = 0;
    for (; at + Long.BYTES <= target.length; at += Long.BYTES) {
      LONG.set(target, at, ~(long) LONG.get(target, at));
    }
    for (; at < target.length; at++) {
      target[at] = (byte) ~target[at];
    }
  }

  private static void and(byte[] target, StringBytes source) {
    byte[] from = source.array();
    int offset = source.offset();
    int length = source.length();
    int at = 0;
    for (; at + Long.BYTES <= length; at += Long.BYTES) {
      LONG.set(target, at, (long) LONG.get(target, at) & (long) LONG.get(from, offset + at));
    }
    for (; at < length; at++) {
      target[at] &= from[offset + at];
    }
  }

  private static void or(byte[] target, StringBytes source) {
    byte[] from = source.array();
    int offset = source.offset();
    int length = source.length();
    int at = 0;
    for (; at + Long.BYTES <= length; at += Long.BYTES) {
      LONG.set(target, at, (long) LONG.get(target, at) | (long) LONG.get(from, offset + at));
    }
    for (; at < length; at++) {
      target[at] |= from[offset + at];
    }
  }

  private static void xor(byte[] target, StringBytes source) {
    byte[] from = source.array();
    int offset = source.offset();
    int length = source.length();
    int at = 0;
    for (; at + Long.BYTES <= length; at += Long.BYTES) {
      LONG.set(target, at, (long) LONG.get(target, at) ^ (long) LONG.get(from, offset + at));
    }
    for (; at < length; at++) {
      target[at] ^= from[offset + at];
    }
  }
}
