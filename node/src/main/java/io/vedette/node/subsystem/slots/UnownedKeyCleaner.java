package io.vedette.node.subsystem.slots;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.WriteStream;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.SlotSweep;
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

  /** Clients come first: a slice takes up to a third of the time. */
  private static final long SLICE_NS = 500_000;

  private static final long PAUSE_MS = 1;

  /** How soon to look again whether keys may be deleted. */
  private static final long AGAIN_MS = 20;

  private final ShardCopyContext copy;
  private final BooleanSupplier scriptPaused;
  private final WriteStream stream;

  /** Null before the first, and after {@link #stop}. */
  private SlotSweep sweep;

  public UnownedKeyCleaner(
      ShardCopyContext copy, WriteStream stream, BooleanSupplier scriptPaused) {
    this.copy = copy;
    this.scriptPaused = scriptPaused;
    this.stream = stream;
  }

  /** Begins to delete all keys of these slots, in place of what it did before. */
  public void begin(SlotSet slots) {
    SlotSweep next = new SlotSweep(copy.keyspace(), slots, this::deleted);
    sweep = next;
    later(next, 0);
  }

  /** Leaves what is not deleted yet. */
  public void stop() {
    sweep = null;
  }

  /** Whether no such key is left: a whole walk has found none. */
  public boolean isDone() {
    return sweep != null && sweep.isDone();
  }

  /** How many keys it has deleted since it began. */
  public long keysDeleted() {
    return sweep == null ? 0 : sweep.deleted();
  }

  private void later(SlotSweep which, long delayMs) {
    copy.ports().schedule(delayMs, new SlotsMessage.ContinueCleanup(this, which));
  }

  /** Deletes keys for one time slice, if the sweep is still the current one. */
  void slice(SlotSweep which) {
    if (which != sweep || which.isDone()) {
      return;
    }
    boolean may = mayDelete();
    if (may) {
      which.run(copy.clock()::monotonicNs, SLICE_NS);
    }
    if (!which.isDone()) {
      later(which, may ? PAUSE_MS : AGAIN_MS);
    }
  }

  /** Whether keys may go that no client deletes: then the stream is this copy's to write, too. */
  private boolean mayDelete() {
    return stream.isMaster()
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
