package io.vedette.node.subsystem.confirm;

import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.keyspace.ChangeListener;
import java.util.Arrays;

/**
 * Records the replication offset of each key's last change, so that a read waits only for
 * confirmation of the keys it read. Keys are hashed into a fixed table that ignores the database
 * number; a collision only causes an unnecessary wait. Confined to the shard's thread.
 */
final class UnconfirmedKeys implements ChangeListener {
  /** Marks a change that the running command has not appended to the log yet. */
  static final long OPEN = Long.MAX_VALUE;

  /** An offset before all changes. */
  static final long NONE = -1;

  private static final int PLACE_BITS = 14;
  private static final int PLACES = 1 << PLACE_BITS;
  private static final int SPREAD = 0x9E3779B9;

  private final long[] changedAt = new long[PLACES];
  private final int[] open = new int[PLACES];
  private int openCount;

  /** The offset of the last change that affected all keys. */
  private long allChangedAt;

  /**
   * @param since the offset at which all keys count as changed, or {@link #NONE}
   */
  UnconfirmedKeys(long since) {
    Arrays.fill(changedAt, NONE);
    allChangedAt = since;
  }

  @Override
  public void onChange(int database, byte[] bytes, int offset, int length) {
    int place = place(bytes, offset, length);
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

  /** Returns the offset of the latest change that a command's reply may expose. */
  long offsetExposedBy(CommandSpec spec, CommandBatch batch, int command) {
    if (spec.has(CommandFlag.PUBLISHES)) {
      return OPEN;
    }
    int first = spec.firstKey();
    if (first == 0 || spec.has(CommandFlag.MOVABLEKEYS)) {
      int[] keys = spec.keysIn(batch, command, 0);
      long latest = keys.length == 0 ? OPEN : allChangedAt;
      for (int key : keys) {
        latest = Math.max(latest, changedAt(batch, command, key));
      }
      return latest;
    }
    int count = batch.argumentCount(command);
    int last = Math.min(spec.lastKeyIn(count), count - 1);
    long latest = allChangedAt;
    for (int key = first; key <= last; key += spec.keyStep()) {
      latest = Math.max(latest, changedAt(batch, command, key));
    }
    return latest;
  }

  private long changedAt(CommandBatch batch, int command, int argument) {
    return changedAt[
        place(batch.bytes(), batch.offset(command, argument), batch.length(command, argument))];
  }

  private static int place(byte[] bytes, int offset, int length) {
    int hash = 0;
    for (int i = offset; i < offset + length; i++) {
      hash = 31 * hash + bytes[i];
    }
    return hash * SPREAD >>> Integer.SIZE - PLACE_BITS;
  }
}
