package io.vedette.node.subsystem.slots;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.log.MigrationMark;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.slot.SlotSweep;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Deletes the keys of slots that belong to another shard. It runs on the master, in time slices
 * between client batches, and the deletions reach the replicas and the append-only file. Confined
 * to the shard's thread.
 */
public final class UnownedKeyCleaner {
  private static final byte[] UNLINK = "UNLINK".getBytes(StandardCharsets.US_ASCII);

  /** The retry delay while deletions are not allowed. */
  private static final long RETRY_DELAY_MS = 20;

  private final ShardCopyContext copy;
  private final BooleanSupplier scriptPaused;
  private final WriteStream stream;
  private final BackgroundScheduler.Job job;

  /** Null before {@link #begin} and after {@link #stop}. */
  private SlotSweep sweep;

  public UnownedKeyCleaner(
      ShardCopyContext copy, WriteStream stream, BooleanSupplier scriptPaused) {
    this.copy = copy;
    this.scriptPaused = scriptPaused;
    this.stream = stream;
    this.job = copy.background().newJob(BackgroundScheduler.Kind.SLOT_CLEANUP, this::slice);
  }

  /** Starts to delete the keys of these slots, replacing any running cleanup. */
  public void begin(SlotSet slots) {
    sweep = new SlotSweep(copy.keyspace(), slots, this::deleted);
    job.request();
  }

  /** Stops the cleanup and leaves the remaining keys. */
  public void stop() {
    sweep = null;
  }

  /** Whether a full scan has found no more keys to delete. */
  public boolean isDone() {
    return sweep != null && sweep.isDone();
  }

  /** Returns whether the cleanup is done and DBSIZE will exclude the keys imported from now on. */
  boolean isReadyForImport() {
    return isDone() && copy.keyspace().migration().isCounted();
  }

  /** Returns the number of keys deleted since {@link #begin}. */
  public long keysDeleted() {
    return sweep == null ? 0 : sweep.deleted();
  }

  private void slice() {
    if (sweep == null || sweep.isDone()) {
      return;
    }
    if (!mayDelete()) {
      job.requestAfter(RETRY_DELAY_MS);
      return;
    }
    long startOffset = stream.offset();
    sweep.run(copy.clock()::monotonicNs, BackgroundScheduler.SLICE_NS);
    MigrationMark.append(stream.log(), startOffset);
    if (!sweep.isDone()) {
      job.request();
    }
  }

  /** Whether this copy may delete keys on its own and write that to the stream. */
  private boolean mayDelete() {
    return !stream.isReplica()
        && copy.keyspace().expiryPolicy().mayDelete()
        && !scriptPaused.getAsBoolean();
  }

  private void deleted(int database, List<byte[]> keys) {
    byte[][] words = new byte[keys.size() + 1][];
    words[0] = UNLINK;
    for (int i = 0; i < keys.size(); i++) {
      words[i + 1] = keys.get(i);
    }
    stream.appendCommand(database, words);
  }
}
