package io.vedette.node.subsystem.control.role;

import io.vedette.control.message.ReplicationProgress;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.log.ReplicationHistory;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Records how much a shard copy has acknowledged, in memory that outlasts the process but not the
 * kernel. If the next process finds the record and loads that much from the append-only file, it
 * has lost nothing, and elections treat it like its predecessor. A boot ID alone would also trust a
 * directory that was restored from a backup.
 *
 * <p>The layout is the offset, the replication ID and the holders. An update is a store to memory,
 * so it cannot block. Confined to the shard's thread.
 */
public final class CrashRecord {
  public static final int BYTES = 128;

  /** The number of incarnations that fit. */
  static final int MAX_HOLDERS = 4;

  private static final int ID_AT = Long.BYTES;
  private static final int ID_BYTES = ReplicationHistory.NO_ID.length();
  private static final int HOLDERS_AT = ID_AT + ID_BYTES;
  private static final long INVALID = Long.MAX_VALUE;

  private final ByteBuffer memory;
  private final Runnable delete;
  private String id;
  private List<Long> holders;

  /**
   * @param memory zeros, or what an earlier process of this boot has left
   * @param delete keeps the memory from outlasting this process
   */
  public CrashRecord(ByteBuffer memory, Runnable delete) {
    this.memory = memory;
    this.delete = delete;
  }

  /**
   * Returns the incarnations of the earlier processes whose acknowledged writes are all in this
   * data.
   */
  List<Long> holdersOf(RecoveredState.History loaded) {
    byte[] bytes = new byte[ID_BYTES];
    memory.get(ID_AT, bytes);
    String recordedId = new String(bytes, StandardCharsets.US_ASCII);
    // The last write to the file can have started a new history.
    boolean isSameHistory = recordedId.equals(loaded.id()) || recordedId.equals(loaded.secondId());
    if (!isSameHistory || loaded.offsetBytes() < memory.getLong(0)) {
      return List.of();
    }
    return IntStream.range(0, MAX_HOLDERS)
        .mapToObj(i -> memory.getLong(HOLDERS_AT + i * Long.BYTES))
        .filter(holder -> holder != ReplicationProgress.NO_PREDECESSOR)
        .toList();
  }

  /**
   * Must precede any acknowledgment beyond the previous offset.
   *
   * @param offset {@link Long#MAX_VALUE} if the files may lack acknowledged writes
   */
  void update(List<Long> newHolders, String newId, long offset) {
    if (offset != INVALID && !(newHolders.equals(holders) && newId.equals(id))) {
      // The process can be killed between any two stores.
      memory.putLong(0, INVALID);
      VarHandle.storeStoreFence();
      memory.put(ID_AT, newId.getBytes(StandardCharsets.US_ASCII));
      for (int i = 0; i < MAX_HOLDERS; i++) {
        memory.putLong(
            HOLDERS_AT + i * Long.BYTES,
            i < newHolders.size() ? newHolders.get(i) : ReplicationProgress.NO_PREDECESSOR);
      }
      VarHandle.storeStoreFence();
      holders = newHolders;
      id = newId;
    }
    memory.putLong(0, offset);
  }

  void delete() {
    delete.run();
  }
}
