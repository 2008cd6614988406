package io.vedette.store.type;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.table.ValueKind;
import io.vedette.store.keyspace.value.FrozenValue;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.snapshot.SnapshotLoader;
import java.io.ByteArrayOutputStream;
import java.util.function.Consumer;

/** An RDB that holds one value, for tests of a type's encodings. */
public final class OneValueRdb {
  private static final byte[] KEY = {'k'};

  private OneValueRdb() {}

  /** The whole RDB; the consumer writes the value. */
  public static byte[] of(int type, Consumer<RdbWriter> value) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    RdbWriter out = new RdbWriter((b, offset, length) -> bytes.write(b, offset, length), true);
    out.writeHeader();
    out.beginEntry(type, KEY, 0, 1, RdbFormat.NO_EXPIRY);
    value.accept(out);
    out.finish();
    return bytes.toByteArray();
  }

  /** Returns the whole RDB for a view, which is written in several parts. */
  public static byte[] of(FrozenValue value) {
    return of(
        value.rdbType(),
        out -> {
          boolean more = true;
          while (more) {
            more = value.writeSome(out, 100_000);
          }
        });
  }

  /** Loads an RDB at once, and returns its entry. */
  public static Object load(Keyspace keyspace, byte[] rdb) throws RdbException {
    return loadEntry(keyspace, rdb, rdb.length);
  }

  /** Writes a string; one byte for each character. */
  public static void string(RdbWriter out, String text) {
    out.writeString(text.getBytes(ISO_8859_1), 0, text.length());
  }

  /**
   * Loads an RDB in chunks of {@code step} bytes; returns null if the value was skipped as empty.
   */
  public static <V extends Value> V load(Keyspace keyspace, ValueKind<V> kind, byte[] rdb, int step)
      throws RdbException {
    Object entry = loadEntry(keyspace, rdb, step);
    return entry == null ? null : kind.of(entry);
  }

  private static Object loadEntry(Keyspace keyspace, byte[] rdb, int step) throws RdbException {
    RdbReader reader = new RdbReader(new SnapshotLoader(keyspace));
    for (int at = 0; at < rdb.length; at += step) {
      reader.feed(rdb, at, Math.min(step, rdb.length - at));
    }
    assertThat(reader.isComplete()).isTrue();
    return keyspace.database(0).peek(KEY, 0, 1);
  }
}
