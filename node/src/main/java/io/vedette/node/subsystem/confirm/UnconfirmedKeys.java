package io.vedette.node.subsystem.confirm;

import io.vedette.protocol.reads.KeyBuckets;
import io.vedette.store.keyspace.listener.AccessListener;
import io.vedette.store.keyspace.listener.ChangeListener;
import java.util.Arrays;

/**
 * Records the replication offset of each key's last change, so that a read waits only for
 * confirmation of the keys it read. Keys are hashed into a fixed table that ignores the database
 * number; a collision only causes an unnecessary wait. The keyspace reports each access, so it does
 * not matter which keys a command declares. Confined to the shard's thread.
 */
final class UnconfirmedKeys implements ChangeListener, AccessListener {
  /** Marks a change that the running command has not appended to the log yet. */
  static final long OPEN = Long.MAX_VALUE;

  /** An offset before all changes. */
  static final long NONE = -1;

  private static final int PLACE_BITS = 14;
  private static final int PLACES = 1 << PLACE_BITS;

  /** The index of the extra table entry that stands for all function libraries. */
  private static final int LIBRARIES = PLACES;

  private final long[] changedAt = new long[PLACES + 1];
  private final int[] open = new int[PLACES + 1];
  private int openCount;

  /** The offset of the last change that affected all keys. */
  private long allChangedAt;

  /** The offset of the latest change that the accesses of the running command have exposed. */
  private long exposed = NONE;

  /**
   * @param since the offset at which all keys count as changed, or {@link #NONE}
   */
  UnconfirmedKeys(long since) {
    Arrays.fill(changedAt, NONE);
    allChangedAt = since;
  }

  @Override
  public void onChange(int database, byte[] bytes, int offset, int length) {
    markChanged(place(bytes, offset, length));
  }

  @Override
  public void onSilentChange(byte[] bytes, int offset, int length) {
    markChanged(place(bytes, offset, length));
  }

  @Override
  public void onLibrariesChange() {
    markChanged(LIBRARIES);
  }

  private void markChanged(int place) {
    // A read that deletes an expired key exposes that deletion.
    exposed = OPEN;
    if (changedAt[place] != OPEN) {
      changedAt[place] = OPEN;
      open[openCount++] = place;
    }
  }

  @Override
  public void onExchange() {
    allChangedAt = OPEN;
  }

  /** Assigns the log's end offset to the changes marked {@link #OPEN}. */
  void settle(long writtenOffset) {
    for (int i = 0; i < openCount; i++) {
      changedAt[open[i]] = writtenOffset;
    }
    openCount = 0;
    if (allChangedAt == OPEN) {
      allChangedAt = writtenOffset;
    }
  }

  @Override
  public void onRead(byte[] bytes, int offset, int length) {
    expose(place(bytes, offset, length));
  }

  @Override
  public void onLibrariesRead() {
    expose(LIBRARIES);
  }

  @Override
  public void onReadAll() {
    exposed = OPEN;
  }

  private void expose(int place) {
    exposed = Math.max(exposed, Math.max(allChangedAt, changedAt[place]));
  }

  /** Implements {@link io.vedette.node.engine.reply.WriteConfirmation#swapExposedOffset}. */
  long swapExposedOffset(long next) {
    long before = exposed;
    exposed = next;
    return before > 0 ? before : NONE;
  }

  private static int place(byte[] bytes, int offset, int length) {
    return KeyBuckets.of(bytes, offset, length) >>> KeyBuckets.BITS - PLACE_BITS;
  }
}
