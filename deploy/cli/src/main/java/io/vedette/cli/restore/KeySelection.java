package io.vedette.cli.restore;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.protocol.rdb.Slice;
import io.vedette.runtime.glob.Glob;
import java.util.Arrays;

/** Decides which keys of a file are restored, apart from duplicates. Thread-safe. */
final class KeySelection {
  private static final byte[] MARKER = Latin1.bytes(RestoreMarker.KEY);

  private final RdbSource file;

  /** Null for all keys. */
  private final byte[] pattern;

  KeySelection(RdbSource file, RestoreOptions options) {
    this.file = file;
    this.pattern = options.pattern().map(Latin1::bytes).orElse(null);
  }

  static boolean isMarker(int database, Slice key) {
    return database == 0
        && key.length() == MARKER.length
        && Arrays.equals(
            key.bytes(), key.offset(), key.offset() + key.length(), MARKER, 0, MARKER.length);
  }

  boolean includes(int database, Slice key) {
    return !isMarker(database, key)
        && (!file.skipsOtherSlots() || file.slots().contains(file.slotOf(key)))
        && (pattern == null
            || Glob.matches(
                pattern, 0, pattern.length, key.bytes(), key.offset(), key.length(), false));
  }
}
