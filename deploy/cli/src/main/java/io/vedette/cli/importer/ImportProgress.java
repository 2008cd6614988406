package io.vedette.cli.importer;

import io.vedette.runtime.MonotonicClock;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;

/** The progress counters of an import. Many threads update them, and one thread reports them. */
public final class ImportProgress {
  private static final int MIN_ESTIMATE_MS = 2_000;

  private final long expectedKeys;
  private final long startMs = MonotonicClock.nowMs();
  private final LongAdder copied = new LongAdder();
  private final LongAdder recopiedKeys = new LongAdder();
  private final LongAdder skipped = new LongAdder();
  private final LongAdder writes = new LongAdder();
  private long reportedWrites;

  public ImportProgress(long expectedKeys) {
    this.expectedKeys = expectedKeys;
  }

  void copied(long keys) {
    copied.add(keys);
  }

  /** Counts keys that were copied because a write to them could not be replicated. */
  void recopiedKeys(long keys) {
    recopiedKeys.add(keys);
  }

  /** Counts keys with module data. */
  void skipped(long keys) {
    skipped.add(keys);
  }

  /** Counts writes of the replication stream. */
  void wrote(long commands) {
    writes.add(commands);
  }

  /** Resets the key counts when the import starts over. */
  void resetKeys() {
    copied.reset();
    skipped.reset();
  }

  long expectedKeys() {
    return expectedKeys;
  }

  long copied() {
    return copied.sum();
  }

  long recopiedKeys() {
    return recopiedKeys.sum();
  }

  long skipped() {
    return skipped.sum();
  }

  double elapsedSeconds() {
    return (MonotonicClock.nowMs() - startMs) / 1000.0;
  }

  /** Describes the progress of the initial copy. */
  public String text() {
    long keys = copied();
    long elapsedMs = MonotonicClock.nowMs() - startMs;
    String text = String.format(Locale.ROOT, "%,d of about %,d keys", keys, expectedKeys);
    if (keys > 0 && keys < expectedKeys && elapsedMs > MIN_ESTIMATE_MS) {
      long leftMs = (long) ((double) elapsedMs / keys * (expectedKeys - keys));
      text += String.format(Locale.ROOT, ", about %,d s left", leftMs / 1000 + 1);
    }
    return text;
  }

  /** Returns the number of writes since the previous call. */
  long takeNewWrites() {
    long all = writes.sum();
    long fresh = all - reportedWrites;
    reportedWrites = all;
    return fresh;
  }
}
