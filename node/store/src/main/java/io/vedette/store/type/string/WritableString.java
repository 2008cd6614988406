package io.vedette.store.type.string;

import io.vedette.store.command.Execution;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.layout.SplitBytes;
import io.vedette.store.keyspace.table.PackedEntry;
import io.vedette.store.keyspace.value.StringValue;

/**
 * A string opened for modification in place. It is valid for one command, which must report its
 * changes with {@link #changed}.
 */
public final class WritableString extends StringPieces {
  /** Strings up to this length are unpacked, so that OBJECT ENCODING reports {@code raw}. */
  private static final int EMBEDDED_BYTES = 44;

  /** The longest new string that is packed. For a longer one, a value object adds little. */
  private static final int MAX_NEW_PACKED_BYTES = 2048;

  private static final byte[] NOTHING = {};

  private final boolean grown;

  /** Null for a new string that {@link #changed} stores. */
  private final Object entry;

  private WritableString(
      byte[] array, int offset, int length, SplitBytes split, boolean grown, Object entry) {
    super(array, offset, length, split);
    this.grown = grown;
    this.entry = entry;
  }

  /**
   * Opens the string at a key argument. It is created, or padded with zero bytes, if it is shorter
   * than the minimum.
   *
   * @throws io.vedette.store.command.CommandError if the key holds no string
   */
  public static WritableString open(Execution x, int key, int minimumBytes) {
    Object entry = x.db().findForWrite(x.bytes(), x.offset(key), x.length(key));
    StringEntry.requireString(entry);
    if (entry == null && minimumBytes > EMBEDDED_BYTES && minimumBytes <= MAX_NEW_PACKED_BYTES) {
      return new WritableString(new byte[minimumBytes], 0, minimumBytes, null, true, null);
    }
    int length = StringEntry.length(entry);
    if (length >= minimumBytes && entry instanceof byte[] packed && length > EMBEDDED_BYTES) {
      return new WritableString(
          packed, PackedEntry.valueOffset(packed), length, null, false, packed);
    }
    boolean isPacked = entry == null || entry instanceof byte[];
    StringValue value =
        isPacked ? new StringValue(StringEntry.copy(entry), length) : StringEntry.value(entry);
    StringEntry.write(x, value, Math.max(length, minimumBytes), NOTHING, 0, 0);
    if (isPacked) {
      // Do not notify watchers yet: the command decides whether anything has changed.
      int at = x.offset(key);
      entry = x.db().putSilently(x.bytes(), at, x.length(key), value, Database.KEEP_EXPIRY);
    }
    boolean grown = value.length() > length;
    return value.isLarge()
        ? new WritableString(null, 0, value.length(), value.split(), grown, entry)
        : new WritableString(value.bytes(), 0, value.length(), null, grown, entry);
  }

  /** Overwrites a byte within the string. */
  public void set(int at, byte value) {
    if (split == null) {
      array[offset + at] = value;
    } else {
      split.set(at, value);
    }
  }

  /** Whether the string was created or extended, which is a change by itself. */
  public boolean grown() {
    return grown;
  }

  /**
   * Updates watchers, memory accounting and replication after the string grew or changed.
   *
   * @param key the key argument that was opened
   * @param changes the number of changes to count toward the save points
   */
  public void changed(Execution x, int key, int changes) {
    if (entry == null) {
      int at = x.offset(key);
      x.db().putString(x.bytes(), at, x.length(key), array, 0, length(), Database.NO_EXPIRY);
    } else {
      x.db().changed(entry);
    }
    x.markChanged(changes);
  }
}
