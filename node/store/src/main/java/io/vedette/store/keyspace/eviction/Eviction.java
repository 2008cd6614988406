package io.vedette.store.keyspace.eviction;

import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.EntryTable;
import io.vedette.store.keyspace.table.Segment;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Evicts keys to free memory according to {@code maxmemory-policy}. It samples a few adjacent
 * entries at a random position in each database, and evicts the best candidate from this sample and
 * earlier ones.
 */
public final class Eviction {
  public static final int DEFAULT_SAMPLES = 5;

  /** The result of an eviction run. */
  public enum Outcome {
    /** Memory usage is within the limit. */
    ROOM,
    /** The time budget ran out, and eviction must continue soon. */
    UNDERWAY,
    /**
     * Only keys of a running slot import are left, which cannot be evicted until the import ends.
     */
    DEFERRED,
    /** Memory is full, and no key can be evicted. */
    FULL
  }

  /** The number of keys between two checks of the time budget. */
  private static final int KEYS_PER_CHECK = 16;

  /** The rank of locked and imported keys, which are not evicted. */
  private static final long SPARED = Long.MAX_VALUE;

  /**
   * The number of samples with only locked or imported keys after which eviction stops sampling for
   * a better candidate.
   */
  private static final int SPARING_SAMPLES = 32;

  /** After this many segments, sampling settles for fewer keys than requested. */
  private static final int MANY_SEGMENTS = 16;

  /** Eviction gives up for now after this many candidates that are locked or being imported. */
  private static final int MAX_LOCKED_CANDIDATES = 64;

  private int lockedCandidates;
  private boolean hasImportedCandidate;
  private final Keyspace keyspace;
  private final EvictionListener listener;
  private final EvictionPool pool = new EvictionPool();
  private EvictionPolicy policy = EvictionPolicy.NOEVICTION;
  private int sampleSize = DEFAULT_SAMPLES;
  private int nextDatabase;

  public Eviction(Keyspace keyspace, EvictionListener listener) {
    this.keyspace = keyspace;
    this.listener = listener;
  }

  /** Sets {@code maxmemory-policy}. */
  public void policy(EvictionPolicy policy) {
    this.policy = policy;
    pool.clear();
    keyspace.accessClock().usesLfu(policy.usesLfu());
    keyspace.accessClock().setIgnoresReads(policy.ignoresReads());
  }

  public EvictionPolicy policy() {
    return policy;
  }

  /** Sets {@code maxmemory-samples}. */
  public void samples(int count) {
    sampleSize = count;
  }

  /**
   * Deletes keys until the memory in use is at most the limit.
   *
   * @param used supplies the bytes in use; called after each key
   * @param nanoTime a monotonic clock
   */
  public Outcome run(LongSupplier used, long limitBytes, LongSupplier nanoTime, long budgetNs) {
    if (used.getAsLong() <= limitBytes) {
      return Outcome.ROOM;
    }
    long startedNs = nanoTime.getAsLong();
    int untilCheck = KEYS_PER_CHECK;
    while (evictOne()) {
      if (used.getAsLong() <= limitBytes) {
        return Outcome.ROOM;
      }
      if (--untilCheck == 0) {
        untilCheck = KEYS_PER_CHECK;
        if (nanoTime.getAsLong() - startedNs >= budgetNs) {
          return Outcome.UNDERWAY;
        }
      }
    }
    return hasImportedCandidate ? Outcome.DEFERRED : Outcome.FULL;
  }

  /** Evicts the best candidate; returns false if no key is evictable. */
  public boolean evictOne() {
    hasImportedCandidate = false;
    if (policy.order == EvictionPolicy.Order.NONE) {
      return false;
    }
    boolean random = policy.order == EvictionPolicy.Order.RANDOM;
    int samples = 0;
    lockedCandidates = 0;
    while (lockedCandidates < MAX_LOCKED_CANDIDATES && (random ? sampleOne() : sampleAll())) {
      if (!pool.isEmpty() && pool.bestRank() == SPARED && ++samples < SPARING_SAMPLES) {
        continue;
      }
      while (!pool.isEmpty()) {
        int database = pool.bestDatabase();
        long hash = pool.bestHash();
        long rank = pool.bestRank();
        pool.removeBest();
        if (evict(database, hash, rank)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Samples every database; returns false if none has an evictable key. */
  private boolean sampleAll() {
    boolean any = false;
    for (int i = 0; i < keyspace.databases(); i++) {
      any |= sampleOf(i, sampleSize);
    }
    return any;
  }

  /** Samples one key from the next database that has any. */
  private boolean sampleOne() {
    for (int i = 0; i < keyspace.databases(); i++) {
      nextDatabase = (nextDatabase + 1) % keyspace.databases();
      if (sampleOf(nextDatabase, 1)) {
        return true;
      }
    }
    return false;
  }

  private boolean sampleOf(int index, int wanted) {
    Database database = keyspace.existing(index);
    if (database == null || (policy.onlyExpiring ? database.expiring() : database.size()) == 0) {
      return false;
    }
    sample(database, wanted);
    return true;
  }

  /**
   * Samples adjacent entries from a random position. A random hash selects a segment roughly in
   * proportion to its entries, so the sample is about uniform.
   */
  private void sample(Database database, int wanted) {
    EntryTable table = database.table();
    RandomGenerator random = keyspace.random();
    Segment segment = table.segmentOf(random.nextLong());
    int found = 0;
    for (int visited = 0; visited < table.segmentCount(); visited++) {
      if ((policy.onlyExpiring ? segment.expiring : segment.count) > 0) {
        int start = random.nextInt(Segment.SLOTS);
        for (int i = 0; i < Segment.SLOTS && found < wanted; i++) {
          int slot = start + i & Segment.MASK;
          if (segment.isUsed(slot) && (!policy.onlyExpiring || segment.expiresAtMs(slot) >= 0)) {
            found++;
            long rank = rank(segment.headInBuffer(slot));
            if (pool.wants(rank)) {
              pool.add(database.index(), segment.hash(table.seed, slot), rank);
            }
          }
        }
      }
      if (found == wanted || found > 0 && visited >= MANY_SEGMENTS) {
        break;
      }
      segment = table.after(segment);
      segment = segment == null ? table.first() : segment;
    }
  }

  /** Returns the eviction rank. Lower ranks are evicted first. */
  private long rank(Object entry) {
    if (keyspace.isPinned(entry)) {
      return keyspace.migration().isLeftOver(entry) ? Long.MIN_VALUE : SPARED;
    }
    return switch (policy.order) {
      case IDLE -> keyspace.nowMs() / 1000 - keyspace.accessClock().idleSeconds(entry);
      case RARE -> keyspace.accessClock().frequency(entry);
      case TTL -> Entry.expiresAtMs(entry);
      case RANDOM, NONE -> 0;
    };
  }

  /** Evicts a pooled candidate, unless it was deleted or accessed after it was sampled. */
  private boolean evict(int index, long hash, long rank) {
    Database database = keyspace.existing(index);
    Segment segment = database.table().segmentOf(hash);
    for (int slot = segment.nextTagMatch(hash, -1);
        slot >= 0;
        slot = segment.nextTagMatch(hash, slot)) {
      Object entry = segment.headInBuffer(slot);
      long present = rank(entry);
      if (keyspace.isLocked(entry)) {
        lockedCandidates++;
      } else if (present == SPARED) {
        // Keep a key that is being imported. The source shard still has it, and its next write
        // would recreate only a part of the value here.
        hasImportedCandidate = true;
        lockedCandidates++;
      } else if (present <= rank && (!policy.onlyExpiring || Entry.expiresAtMs(entry) >= 0)) {
        byte[] key = database.drop(segment, slot);
        keyspace.stats().evictedKeys++;
        listener.onEvicted(index, key, 0, key.length);
        return true;
      }
    }
    return false;
  }
}
