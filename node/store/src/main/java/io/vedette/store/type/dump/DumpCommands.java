package io.vedette.store.type.dump;

import io.vedette.protocol.rdb.RdbDecoder;
import io.vedette.store.command.Commands;
import io.vedette.store.keyspace.PackedLimits;
import io.vedette.store.keyspace.Value;
import io.vedette.store.keyspace.ValueViews;
import java.util.function.BiFunction;

/** The commands of values as RDB and their handlers. */
public final class DumpCommands {
  private DumpCommands() {}

  /**
   * Adds the handlers.
   *
   * @param values finds the value in an entry of a collection
   * @param decoders what reads an RDB type other than strings; null for one that cannot be read
   */
  public static void register(
      Commands commands,
      ValueViews values,
      BiFunction<Integer, PackedLimits, RdbDecoder> decoders) {
    commands
        .register("dump", new DumpCommand(values)::dump)
        .register("restore", new RestoreCommand(decoders::apply)::restore);
  }

  /** Length of what DUMP answers for an entry. */
  public static long bytes(Object entry, ValueViews values) {
    return DumpCommand.payload(entry, values).length;
  }

  /** What DUMP answers for an entry. */
  public static byte[] payload(Object entry, ValueViews values) {
    return DumpCommand.payload(entry, values);
  }

  /** What DUMP answers for a value. */
  public static byte[] payload(Value value) {
    return DumpCommand.payload(value, true);
  }

  /** The same without compression. */
  public static byte[] plainPayload(Value value) {
    return DumpCommand.payload(value, false);
  }
}
