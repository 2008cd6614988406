package io.vedette.cli.importer;

import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;

/** The progress counters of an import. Many threads update them, and one thread reports them. */
final class ImportProgress {
  private static final int SHORTEST_GUESS_MS = 2_000;

  private final LongAdder copied = new LongAdder();
  private final LongAdder skipped = new LongAdder();
  private final LongAdder writes = new LongAdder();
  private long toldWrites;

  void copied(long keys) {
    copied.add(keys);
  }

  /** Keys that are left out on purpose. */
  void skipped(long keys) {
    skipped.add(keys);
  }

  /** Writes of the source that came after its snapshot. */
  void wrote(long commands) {
    writes.add(commands);
  }

  long copied() {
    return copied.sum();
  }

  long skipped() {
    return skipped.sum();
  }

  /** What is left to do, as far as that can be told. */
  String text(long expectedKeys, long sinceMs) {
    long keys = copied();
    String text = String.format(Locale.ROOT, "%,d of about %,d keys", keys, expectedKeys);
    if (keys > 0 && keys < expectedKeys && sinceMs > SHORTEST_GUESS_MS) {
      long leftMs = (long) ((double) sinceMs / keys * (expectedKeys - keys));
      text += String.format(Locale.ROOT, ", about %,d s left", leftMs / 1000 + 1);
    }
    return text;
  }

  /** Writes since the last time that this was asked. */
  long newWrites() {
    long all = writes.sum();
    long fresh = all - toldWrites;
    toldWrites = all;
    return fresh;
  }
}
