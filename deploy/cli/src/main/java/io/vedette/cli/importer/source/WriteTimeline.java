package io.vedette.cli.importer.source;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.OptionalLong;

/**
 * Records when a master reached which replication offset. The time at which a write arrives does
 * not tell when it was executed, because the master holds the stream back during a snapshot.
 * Thread-safe.
 */
public final class WriteTimeline {
  /** If two samples are further apart, the time of a write between them counts as unknown. */
  private static final int MAX_UNCERTAINTY_MS = 1_000;

  /** The master reached the offset between the two times. */
  private record Sample(long offset, long afterMs, long beforeMs) {}

  private final Deque<Sample> samples = new ArrayDeque<>();
  private long lastOffset = -1;
  private long lastRequestMs = Long.MIN_VALUE / 2;

  /** Records the offset that the master reported between a request and its reply. */
  public synchronized void record(long offset, long requestMs, long replyMs) {
    if (offset != lastOffset) {
      samples.add(new Sample(offset, lastRequestMs, replyMs));
    }
    lastOffset = offset;
    lastRequestMs = requestMs;
  }

  /**
   * Returns the minimum time since the write that ends at an offset, or nothing if that is too
   * uncertain. Offsets must not decrease between calls.
   */
  public synchronized OptionalLong ageMs(long offset, long nowMs) {
    forgetBefore(offset);
    Sample sample =
        samples.isEmpty() ? new Sample(offset, lastRequestMs, nowMs) : samples.getFirst();
    return sample.beforeMs - sample.afterMs > MAX_UNCERTAINTY_MS
        ? OptionalLong.empty()
        : OptionalLong.of(Math.max(0, nowMs - sample.beforeMs));
  }

  synchronized void forgetBefore(long offset) {
    while (!samples.isEmpty() && samples.getFirst().offset < offset) {
      samples.removeFirst();
    }
  }
}
