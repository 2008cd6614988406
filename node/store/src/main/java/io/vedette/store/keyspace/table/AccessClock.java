package io.vedette.store.keyspace.table;

import java.util.random.RandomGenerator;

/**
 * Maintains the 24 bits of access data that each entry holds for eviction. For LRU, they hold the
 * second of the last access. For LFU, they hold the minute of the last decay (16 bits) and a
 * logarithmic counter (8 bits).
 *
 * <p>As in Redis, a change of policy does not convert the stored values, so they take some time to
 * become meaningful again.
 */
public final class AccessClock {
  public static final int DEFAULT_LOG_FACTOR = 10;
  public static final int DEFAULT_DECAY_MINUTES = 1;

  static final int MASK = 0xffffff;
  private static final int MINUTES_MASK = 0xffff;
  private static final int COUNTER_MASK = 0xff;

  /** The initial LFU counter, which keeps a new key from being evicted first. */
  private static final int INITIAL_COUNT = 5;

  private final RandomGenerator random;
  private boolean usesLfu;
  private boolean ignoresReads;
  private int logFactor = DEFAULT_LOG_FACTOR;
  private int decayMinutes = DEFAULT_DECAY_MINUTES;
  private int seconds;
  private int minutes;

  public AccessClock(RandomGenerator random) {
    this.random = random;
  }

  public void advanceTo(long nowMs) {
    long nowSeconds = nowMs / 1000;
    if (seconds != ((int) nowSeconds & MASK)) {
      seconds = (int) nowSeconds & MASK;
      minutes = (int) (nowSeconds / 60) & MINUTES_MASK;
    }
  }

  /** Selects LFU if true, and LRU otherwise. */
  public void usesLfu(boolean usesLfu) {
    this.usesLfu = usesLfu;
  }

  public boolean usesLfu() {
    return usesLfu;
  }

  public void setIgnoresReads(boolean isOn) {
    ignoresReads = isOn;
  }

  public boolean ignoresReads() {
    return ignoresReads;
  }

  /** Sets {@code lfu-log-factor}. A higher factor makes the counter grow more slowly. */
  public void logFactor(int factor) {
    logFactor = factor;
  }

  /** Sets {@code lfu-decay-time}: the idle minutes per counter decrement; 0 disables decay. */
  public void decayMinutes(int each) {
    decayMinutes = each;
  }

  /** Returns the access data for a new entry. */
  public int fresh() {
    return usesLfu ? minutes << 8 | INITIAL_COUNT : seconds;
  }

  /** Returns the updated access data after an access. */
  public int used(int before) {
    return usesLfu ? minutes << 8 | counted(decayed(before)) : seconds;
  }

  private int counted(int count) {
    if (count == COUNTER_MASK) {
      return count;
    }
    double steps = Math.max(0, count - INITIAL_COUNT);
    return steps == 0 || random.nextDouble() * (steps * logFactor + 1) < 1 ? count + 1 : count;
  }

  /** Returns an entry's logarithmic LFU counter. */
  public int frequency(Object entry) {
    return decayed(Entry.accessClock(entry));
  }

  private int decayed(int remembered) {
    int count = remembered & COUNTER_MASK;
    if (decayMinutes == 0) {
      return count;
    }
    int elapsed = minutes - (remembered >>> 8) & MINUTES_MASK;
    return Math.max(0, count - elapsed / decayMinutes);
  }

  /** Returns the seconds since an entry's last access. The clock wraps after about half a year. */
  public long idleSeconds(Object entry) {
    return seconds - Entry.accessClock(entry) & MASK;
  }

  /** Sets an entry's idle time. Call {@code Database.changedSilently} afterwards. */
  public void setIdleSeconds(Object entry, long idleSeconds) {
    Entry.setAccessClock(entry, (int) (seconds - idleSeconds) & MASK);
  }

  /** Sets an entry's LFU counter. Call {@code Database.changedSilently} afterwards. */
  public void setFrequency(Object entry, int steps) {
    Entry.setAccessClock(entry, minutes << 8 | steps & COUNTER_MASK);
  }
}
