package io.vedette.store.type.dump;

import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.store.command.Execution;
import io.vedette.store.command.WorkingMemory;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.value.FrozenValue;
import io.vedette.store.keyspace.value.StringValue;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.keyspace.value.ValueViews;
import io.vedette.store.type.string.StringBytes;
import io.vedette.store.type.string.StringPieces;
import java.nio.ByteBuffer;

/** DUMP: a value as RDB, with version and checksum. */
final class DumpCommand {
  private static final int KEY = 1;

  private final ValueViews values;

  /**
   * @param values finds the values of collections
   */
  DumpCommand(ValueViews values) {
    this.values = values;
  }

  void dump(Execution x) {
    Object entry = x.db().find(x.bytes(), x.offset(KEY), x.length(KEY));
    if (entry == null) {
      x.reply().nullBulk();
    } else {
      new WorkingMemory(x)
          .addSerialized(
              isReadAsBytes(entry)
                  ? StringPieces.of(entry).length()
                  : values.of(entry).serializedBytes());
      x.reply().bulk(payload(entry, values));
    }
  }

  /** A string in a slab is written like a collection, so that it stays in its slab. */
  private static boolean isReadAsBytes(Object entry) {
    return Entry.stringValue(entry) instanceof StringValue string
        ? !string.isInSlab()
        : StringBytes.isString(entry);
  }

  static byte[] payload(Object entry, ValueViews values) {
    if (!isReadAsBytes(entry)) {
      return payload(values.of(entry), true);
    }
    StringPieces pieces = StringPieces.of(entry);
    if (DumpPayload.isLongString(pieces.length())) {
      return DumpPayload.ofLongString(pieces.length(), out -> copy(pieces, out));
    }
    StringBytes bytes = StringBytes.of(entry);
    return DumpPayload.of(
        RdbFormat.TYPE_STRING,
        out -> out.writeString(bytes.array(), bytes.offset(), bytes.length()));
  }

  static byte[] payload(Value value, boolean compresses) {
    return payload(value, compresses, 0);
  }

  static byte[] payload(Value value, boolean compresses, int expectedBytes) {
    FrozenValue frozen = value.freeze();
    return DumpPayload.of(
        frozen.rdbType(), compresses, expectedBytes, out -> writeAll(frozen, out));
  }

  private static void copy(StringPieces pieces, ByteBuffer out) {
    for (int at = 0; at < pieces.length(); ) {
      StringBytes piece = pieces.pieceFrom(at);
      out.put(piece.array(), piece.offset(), piece.length());
      at += piece.length();
    }
  }

  private static void writeAll(FrozenValue value, RdbWriter out) {
    boolean more = true;
    while (more) {
      more = value.writeSome(out, Integer.MAX_VALUE);
    }
  }
}
