package io.vedette.node.subsystem.transaction.workspace;

import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import io.vedette.store.type.stream.command.StreamPlaceholder;

/** Builds the stubs that stand for large values where only their existence and type matter. */
public final class ValueStubs {
  private static final int RDB_LIST = 1;
  private static final int RDB_SET = 2;
  private static final int RDB_HASH = 4;
  private static final int RDB_ZSET = 5;

  private static final byte[] ELEMENT = {0};

  private ValueStubs() {}

  /** Returns a minimal value with an entry's type and expiry. A stream keeps its groups. */
  public static KeyValue of(DatabaseKey key, Object entry) {
    return new KeyValue(key, Math.max(0, Entry.expiresAtMs(entry)), dump(entry));
  }

  private static byte[] dump(Object entry) {
    return switch (Entry.type(entry)) {
      case LIST -> DumpPayload.of(RDB_LIST, out -> writeElement(out, 1));
      case SET -> DumpPayload.of(RDB_SET, out -> writeElement(out, 1));
      case HASH -> DumpPayload.of(RDB_HASH, out -> writeElement(out, 2));
      case ZSET ->
          DumpPayload.of(
              RDB_ZSET,
              out -> {
                writeElement(out, 1);
                out.writeLittleEndian(0, Double.BYTES);
              });
      case STREAM -> StreamPlaceholder.dump(entry);
      case STRING, MODULE -> DumpPayload.of(RdbFormat.TYPE_STRING, out -> out.writeInteger(0));
    };
  }

  /** Writes a collection with one element that consists of the given number of strings. */
  private static void writeElement(RdbWriter out, int strings) {
    out.length(1);
    for (int i = 0; i < strings; i++) {
      out.writeString(ELEMENT, 0, ELEMENT.length);
    }
  }
}
