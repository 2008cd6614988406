package io.vedette.store.type.dump;

import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Commands;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.keyspace.value.ValueViews;
import java.util.function.BiFunction;

/** Registers DUMP and RESTORE, and serializes values in their format. */
public final class DumpCommands {
  private DumpCommands() {}

  /**
   * Registers the handlers.
   *
   * @param values returns the value of a collection's entry
   * @param decoders returns the decoder for a non-string RDB type, or null if it is unsupported
   */
  public static void register(
      Commands commands,
      ValueViews values,
      BiFunction<Integer, PackedLimits, RdbDecoder> decoders) {
    commands
        .register("dump", new DumpCommand(values)::dump)
        .register("restore", new RestoreCommand(decoders::apply)::restore);
  }

  /** Returns the length of an entry's DUMP payload. */
  public static long bytes(Object entry, ValueViews values) {
    return DumpCommand.payload(entry, values).length;
  }

  /** Returns the DUMP payload of an entry. */
  public static byte[] payload(Object entry, ValueViews values) {
    return DumpCommand.payload(entry, values);
  }

  /** Returns the DUMP payload of a value. It needs twice {@link Value#serializedBytes} of heap. */
  public static byte[] payload(Value value) {
    return DumpCommand.payload(
        value, true, (int) Math.min(value.serializedBytes(), ReplyBuffer.MAX_REPLY_BYTES));
  }

  /** Returns the uncompressed DUMP payload of a value. */
  public static byte[] plainPayload(Value value) {
    return DumpCommand.payload(value, false);
  }
}
