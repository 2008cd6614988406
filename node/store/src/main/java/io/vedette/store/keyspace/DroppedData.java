package io.vedette.store.keyspace;

import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Warns about data that a file, a master or a RESTORE payload supplied but the keyspace did not
 * keep. To avoid flooding the log, only the first {@value #MAX_NAMED_PER_KIND} cases of each kind
 * are named; {@link #flush} reports how many more there were. Confined to the keyspace's thread.
 */
public final class DroppedData {
  static final int MAX_NAMED_PER_KIND = 10;
  public static final int MAX_QUOTED_BYTES = 128;

  private final Map<String, Long> counts = new LinkedHashMap<>();
  private Consumer<String> warnings = _ -> {};

  /** Sets the receiver of the warnings. */
  public void reportTo(Consumer<String> receiver) {
    warnings = receiver;
  }

  /**
   * Records one case.
   *
   * @param kind what was dropped, in the same words for all similar cases
   * @param detail identifies this case
   */
  public void record(String kind, String detail) {
    if (counts.merge(kind, 1L, Long::sum) <= MAX_NAMED_PER_KIND) {
      warnings.accept("Dropped " + kind + ": " + detail);
    }
  }

  /** Records a case that concerns one key. */
  public void recordKey(String kind, int database, byte[] key) {
    record(kind, "key " + quote(key) + " in database " + database);
  }

  /** Reports the number of cases that were not named, and starts to name cases again. */
  public void flush() {
    counts.forEach((kind, count) -> {
      if (count > MAX_NAMED_PER_KIND) {
        warnings.accept("Dropped " + kind + ": " + (count - MAX_NAMED_PER_KIND) + " more");
      }
    });
    counts.clear();
  }

  /** Quotes a name for a one-line message: escapes unprintable bytes and shortens a long name. */
  public static String quote(byte[] name) {
    StringBuilder text = new StringBuilder("'");
    for (int i = 0; i < Math.min(name.length, MAX_QUOTED_BYTES); i++) {
      if (name[i] >= ' ' && name[i] <= '~') {
        text.append((char) name[i]);
      } else {
        text.append(String.format(Locale.ROOT, "\\x%02x", name[i]));
      }
    }
    return text.append(name.length > MAX_QUOTED_BYTES ? "'..." : "'").toString();
  }
}
