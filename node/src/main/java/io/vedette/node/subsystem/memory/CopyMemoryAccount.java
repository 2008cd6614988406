package io.vedette.node.subsystem.memory;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.client.ClientStateMemory;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.memory.HeapBudget.CopyData;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.KeyspaceOverhead;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Counts the memory of one shard copy and reports it to the process. Confined to the shard's
 * thread.
 */
final class CopyMemoryAccount {
  /** The memory is counted again after writes of this total size. */
  private static final int UPDATE_EVERY_BYTES = 1024 * 1024;

  private final MemoryShare share;
  private final Keyspace keyspace;
  private final ClientStateMemory clientState;
  private final WriteStream stream;
  private final BooleanSupplier loading;
  private final CopyData data = new CopyData();
  private LongSupplier snapshotBytes = () -> 0;
  private final long[] reported = new long[MemoryKind.values().length];
  private boolean isLoading;
  private long reportedOffset;

  private long uncountedCommandBytes;

  CopyMemoryAccount(MemoryShare share, ShardCopyContext copy, WriteStream stream) {
    this.share = share;
    this.keyspace = copy.keyspace();
    this.clientState = copy.clientState();
    this.stream = stream;
    this.loading = () -> copy.state() != null && copy.state().isLoading();
  }

  void setSnapshotBytes(LongSupplier bytes) {
    snapshotBytes = bytes;
  }

  /** Returns the current size of the data, plus that of the clients' state at the last update. */
  long dataBytes() {
    return keyspace.memoryBytes()
        + keyspace.locks().memoryBytes()
        + keyspace.commitRecords().memoryBytes()
        + reported(MemoryKind.CLIENT_STATE);
  }

  long reported(MemoryKind kind) {
    return reported[kind.ordinal()];
  }

  private void report(MemoryKind kind, long bytes) {
    if (bytes != reported(kind)) {
      share.add(kind, bytes - reported(kind));
      reported[kind.ordinal()] = bytes;
    }
  }

  /** Records a command that is about to run, and returns whether an update is due. */
  boolean addCommand(int commandBytes) {
    uncountedCommandBytes += commandBytes;
    return uncountedCommandBytes
            + Math.abs(dataBytes() - reported(MemoryKind.DATA) - reported(MemoryKind.CLIENT_STATE))
        >= UPDATE_EVERY_BYTES;
  }

  /**
   * Whether the log has grown enough for an update, or a load has begun or ended. This covers
   * writes from a master's stream or from a script.
   */
  boolean isOutdated() {
    return stream.log().offset() - reportedOffset >= UPDATE_EVERY_BYTES
        || isLoading != loading.getAsBoolean();
  }

  /** Makes room for a snapshot that will replace the data; 0 stands for none. */
  void setIncoming(long bytes) {
    share.setIncoming(data, bytes);
  }

  void update() {
    report(
        MemoryKind.CLIENT_STATE, clientState.bytes() + KeyspaceOverhead.clientStateBytes(keyspace));
    ReplicationLog log = stream.log();
    long storedBytes = dataBytes() - reported(MemoryKind.CLIENT_STATE);
    // The part of the writes that has not made the data grow has replaced other data.
    long writtenBytes = Math.max(uncountedCommandBytes, log.offset() - reportedOffset);
    long freedBytes = writtenBytes + reported(MemoryKind.DATA) - storedBytes;
    if (freedBytes > 0) {
      share.process().onFreed(freedBytes);
    }
    report(MemoryKind.DATA, storedBytes);
    if (reported(MemoryKind.LAG) > 0) {
      log.dropConsumed();
    }
    long lagBytes = log.memoryBytes() - (log.keepsBacklog() ? log.backlogBytes() : 0);
    // Every log keeps a few spare chunks.
    report(MemoryKind.LAG, lagBytes < MemoryBackpressure.MIN_TRANSIENT_BYTES ? 0 : lagBytes);
    report(MemoryKind.BACKLOG, log.memoryBytes() - reported(MemoryKind.LAG));
    report(MemoryKind.INTERNAL, KeyspaceOverhead.internalBytes(keyspace));
    report(MemoryKind.SNAPSHOT, snapshotBytes.getAsLong());
    boolean mustHold = isLoading || stream.isReplica();
    if (isLoading != loading.getAsBoolean()) {
      isLoading = !isLoading;
      share.process().onLoading(isLoading);
    }
    share.setData(data, reported(MemoryKind.DATA), mustHold);
    reportedOffset = stream.log().offset();
    uncountedCommandBytes = 0;
  }
}
