package io.vedette.cli.importer;

import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.protocol.rdb.RdbException;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.RdbInput;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.KeyspaceDigest;
import io.vedette.store.keyspace.Value;
import io.vedette.store.type.Types;
import io.vedette.store.type.dump.DumpCommands;
import io.vedette.store.type.hash.HashValue;
import io.vedette.store.type.stream.StreamValue;
import java.util.Arrays;
import java.util.Objects;
import java.util.Random;

/**
 * Determines whether two DUMP payloads hold the same value, regardless of their encoding. Not
 * thread-safe.
 */
final class PayloadDigest {
  private static final byte[] KEY = {'k'};

  private final Keyspace keyspace = new Keyspace(1, new Random(0), (database, key) -> {});
  private final Database values = keyspace.database(0);

  private final boolean isExact;

  /**
   * @param isExact whether the groups of streams count, which digests leave out. They are the same
   *     to the millisecond only where one value was restored from the other
   */
  PayloadDigest(boolean isExact) {
    this.isExact = isExact;
  }

  boolean areEqual(byte[] one, byte[] other) {
    if (Arrays.equals(one, other)) {
      return true;
    }
    try {
      Object first = read(one);
      Object second = read(other);
      if (first instanceof Value a && second instanceof Value b) {
        // Far cheaper than digests, and the same unless elements come in another order.
        return Arrays.equals(plain(a), plain(b))
            || !(isExact && a instanceof StreamValue)
                && times(a) == times(b)
                && Arrays.equals(digest(a), digest(b));
      }
      return Objects.deepEquals(first, second);
    } catch (RdbException _) {
      // What can't be read is equal to itself alone.
      return false;
    }
  }

  private Object read(byte[] payload) throws RdbException {
    return DumpPayload.read(
        payload,
        0,
        payload.length,
        type ->
            type == RdbFormat.TYPE_STRING
                ? RdbInput::string
                : Types.decoder(type, keyspace.limits()));
  }

  private static byte[] plain(Value value) {
    return DumpCommands.plainPayload(value);
  }

  private static long times(Value value) {
    return value instanceof HashValue hash ? hash.checksumOfTimes() : 0;
  }

  private byte[] digest(Value value) {
    values.putValue(KEY, 0, KEY.length, value, Database.NO_EXPIRY);
    return KeyspaceDigest.ofValue(values.peek(KEY, 0, KEY.length), Types::value);
  }
}
