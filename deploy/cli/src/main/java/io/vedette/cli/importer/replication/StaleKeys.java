package io.vedette.cli.importer.replication;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which writes of a replication stream are applied to the target and which keys are copied
 * again, so that every write takes effect exactly once. It performs no I/O. A key is in one of
 * three states:
 *
 * <pre>
 * current  the target's value matches the position in the stream; writes are applied
 * stale    the target's value is unknown; writes are skipped until the key is copied again
 * ahead    the key was copied at a later offset; writes up to that offset are skipped
 * </pre>
 *
 * <p>Skipping a multi-key write makes its other keys stale. Copying only those keys never ends if
 * writes keep linking them, as LMOVE between two lists does. Copying all linked keys at one offset
 * never ends if writes keep linking a new key to a busy one, as RENAME of temporary keys does. The
 * rounds therefore alternate between both methods while the number of such keys does not shrink.
 * Once the source accepts no more writes, one round suffices.
 */
public final class StaleKeys {
  /** The most keys that are read from the source in one transaction. */
  public static final int MAX_KEYS_PER_READ = 1_000;

  /** A key with one char per byte, and its database. */
  public record Key(int database, String name) {}

  private final Set<Key> stale = new LinkedHashSet<>();
  private final Map<Key, Long> ahead = new HashMap<>();
  private long aheadUntilOffset;

  /** The keys of the skipped multi-key writes that made more keys stale in consecutive rounds. */
  private final Set<Key> linked = new LinkedHashSet<>();

  private int spreadCount;
  private int previousSpreadCount;
  private boolean copiedLinkedKeys;

  /**
   * Takes the next write of the stream, and returns whether to send it to the target.
   *
   * @param offset the offset after the write, or after its transaction
   */
  boolean admit(WriteKeys write, long offset) {
    if (areAllCurrent(offset)) {
      return true;
    }
    if (write.overwrites()) {
      write.written().forEach(stale::remove);
      write.written().forEach(ahead::remove);
      return true;
    }
    if (write.all().stream().noneMatch(key -> stale.contains(key) || isAhead(key, offset))) {
      return true;
    }
    int before = stale.size();
    skip(write, offset);
    if (stale.size() > before && write.all().size() > 1) {
      spreadCount++;
      linked.addAll(write.all());
    }
    return false;
  }

  /** Takes the next write of the stream, which cannot be sent to the target. */
  void skip(WriteKeys write, long offset) {
    for (Key key : write.written()) {
      if (!isAhead(key, offset)) {
        markStale(key);
      }
    }
  }

  /** Records that an admitted write failed, or that its result is unknown. */
  void onFailed(WriteKeys write) {
    write.written().forEach(this::markStale);
  }

  /** Records that an admitted write succeeded after an earlier write of its batch had failed. */
  void onSucceededAfterFailure(WriteKeys write) {
    if (write.all().stream().anyMatch(stale::contains)) {
      onFailed(write);
    }
  }

  /**
   * Handles FLUSHALL or FLUSHDB. The flush also deletes the keys that were copied at a later
   * offset, so those are copied again.
   */
  void onFlush(long offset) {
    keysAhead(offset).forEach(this::markStale);
  }

  /** Records SWAPDB, which moves stale values and values that are ahead to the other database. */
  void onSwap(int first, int second, long offset) {
    for (Key key : Stream.concat(stale.stream(), keysAhead(offset).stream()).toList()) {
      if (key.database == first || key.database == second) {
        markStale(new Key(first, key.name));
        markStale(new Key(second, key.name));
      }
    }
  }

  private List<Key> keysAhead(long offset) {
    return ahead.keySet().stream().filter(key -> isAhead(key, offset)).toList();
  }

  private boolean isAhead(Key key, long offset) {
    return ahead.getOrDefault(key, -1L) >= offset;
  }

  private void markStale(Key key) {
    ahead.remove(key);
    stale.add(key);
  }

  /** Returns whether the target has every write that was taken so far. */
  public boolean isEmpty() {
    return stale.isEmpty();
  }

  /** Returns whether no key is stale or ahead for the write that ends at this offset. */
  boolean areAllCurrent(long offset) {
    return stale.isEmpty() && offset > aheadUntilOffset;
  }

  /**
   * Returns the keys to copy again, with the keys of each multi-key write adjacent. There are none
   * until the stream has reached the offsets at which the previous round copied its keys.
   *
   * @param offset the position in the stream; the target has answered all writes sent to it
   */
  public List<Key> beginRound(long offset) {
    if (offset < aheadUntilOffset) {
      return List.of();
    }
    ahead.clear();
    if (spreadCount == 0 || linked.size() > MAX_KEYS_PER_READ) {
      linked.clear();
    }
    copiedLinkedKeys =
        !copiedLinkedKeys && !linked.isEmpty() && 2 * spreadCount > previousSpreadCount;
    previousSpreadCount = spreadCount;
    spreadCount = 0;
    Set<Key> keys = new LinkedHashSet<>(copiedLinkedKeys ? linked : Set.of());
    keys.addAll(stale);
    return List.copyOf(keys);
  }

  /** Records that the target has the value that the source had at this offset. */
  public void onCopied(Key key, long offset) {
    stale.remove(key);
    ahead.put(key, offset);
    aheadUntilOffset = Math.max(aheadUntilOffset, offset);
  }
}
