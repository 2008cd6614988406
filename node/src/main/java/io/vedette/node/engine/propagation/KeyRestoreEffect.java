package io.vedette.node.engine.propagation;

import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.type.Types;
import io.vedette.store.type.dump.DumpCommands;
import java.nio.charset.StandardCharsets;

/**
 * Appends a key's complete value and expiry to the replication stream as an idempotent {@code
 * RESTORE ... REPLACE} command.
 */
public final class KeyRestoreEffect {
  private static final byte[] RESTORE = ascii("RESTORE");
  private static final byte[] REPLACE = ascii("REPLACE");
  private static final byte[] ABSTTL = ascii("ABSTTL");

  private KeyRestoreEffect() {}

  private static byte[] ascii(String word) {
    return word.getBytes(StandardCharsets.US_ASCII);
  }

  /** Appends a key with its value and its expiry. */
  public static void append(WriteStream stream, int database, byte[] key, Object entry) {
    // RESTORE takes 0 for a key without expiry.
    long untilMs = Math.max(0, Entry.expiresAtMs(entry));
    stream.appendCommand(database, words(key, untilMs, DumpCommands.payload(entry, Types::value)));
  }

  private static byte[][] words(byte[] key, long untilMs, byte[] payload) {
    return new byte[][] {RESTORE, key, ascii(Long.toString(untilMs)), payload, REPLACE, ABSTTL};
  }
}
