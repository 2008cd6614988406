package io.vedette.node.subsystem.snapshot;

import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.protocol.rdb.RdbDraft;
import io.vedette.protocol.rdb.RdbDraftSink;
import io.vedette.store.snapshot.KeyspaceSnapshots;
import io.vedette.store.snapshot.SnapshotIdentity;
import java.util.ArrayDeque;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Writes snapshots of a keyspace to files, for RDB saves and AOF bases. It does not fork, duplicate
 * the dataset or block on the disk.
 *
 * <p>The keyspace is scanned in {@linkplain #slice time slices} between client batches. Entries go
 * into buffers that another thread compresses, checksums and writes. If the disk falls behind, the
 * scan pauses. Writes still add the old values of the entries they change (copy-on-write), so they
 * are {@linkplain #holdsWrites held} once the buffers reach {@link #MAX_UNWRITTEN_SNAPSHOT_BYTES}.
 * Confined to the shard's thread.
 */
public final class FileSnapshots {
  /** The buffered snapshot size at which writes are held. */
  public static final long MAX_UNWRITTEN_SNAPSHOT_BYTES = 32L << 20;

  /** The buffered size at which the scan pauses. The remaining space is for copy-on-write. */
  static final long MAX_WALKED_BYTES = 8L << 20;

  /**
   * The size of a snapshot buffer. It is below 256 KiB, because in a heap below 128 MB, ZGC gives
   * an array of that size or more its own page of 2 MB.
   */
  static final int DRAFT_BYTES = 255 * 1024;

  /** The number of buffers kept for reuse; about as many as are usually in flight. */
  private static final int MAX_FREE_DRAFTS = 16;

  /** Receives a snapshot's result on the shard's thread. It may start the next snapshot. */
  public interface Listener {
    /** The file is durable under its final name. */
    void completed(long bytes, long entries);

    /** The snapshot has failed. Any previous file is unchanged. */
    void failed(String reason);
  }

  private final KeyspaceSnapshots keyspace;
  private final SnapshotPorts files;
  private final Supplier<SnapshotSettings> settings;
  private final LongSupplier nanoTime;
  private final ArrayDeque<RdbDraft> free = new ArrayDeque<>();
  private BooleanSupplier isHeld = () -> false;
  private BooleanSupplier isMemoryShort = () -> false;
  private Running running;
  private long lastNumber;
  private long peakUnwrittenBytes;

  /**
   * @param nanoTime a monotonic clock
   */
  public FileSnapshots(
      KeyspaceSnapshots keyspace,
      SnapshotPorts files,
      Supplier<SnapshotSettings> settings,
      LongSupplier nanoTime) {
    this.keyspace = keyspace;
    this.files = files;
    this.settings = settings;
    this.nanoTime = nanoTime;
  }

  /** Sets the condition under which the current files must stay, so that no snapshot starts. */
  public void holdWhile(BooleanSupplier condition) {
    isHeld = condition;
  }

  /** Sets the condition under which the scan keeps only two buffers ahead of the disk. */
  public void setMemoryShortage(BooleanSupplier condition) {
    isMemoryShort = condition;
  }

  /**
   * Starts a point-in-time snapshot.
   *
   * @param identity its position in the replication stream
   * @return false while another snapshot for a file or replica is in progress, or the files are
   *     held; retry later
   */
  public boolean begin(SnapshotTarget target, SnapshotIdentity identity, Listener listener) {
    if (running != null || keyspace.isTaken() || isHeld.getAsBoolean()) {
      return false;
    }
    Running next = new Running(++lastNumber, listener);
    next.file = files.open(target, next.number, settings.get());
    running = next;
    try {
      next.walk = keyspace.beginDrafts(identity, next, target.aofBase()).orElseThrow();
    } catch (RuntimeException | Error e) {
      // Report the failure through the listener later, after this call has returned.
      next.failure = e;
    }
    requestSlice();
    return true;
  }

  private void requestSlice() {
    if (!running.sliceRequested) {
      running.sliceRequested = true;
      files.requestSlice();
    }
  }

  /** Scans one time slice. Called in response to {@link SnapshotPorts#requestSlice}. */
  public void slice() {
    Running current = running;
    if (current == null || current.walked) {
      return;
    }
    current.sliceRequested = false;
    try {
      walk(current);
    } catch (RuntimeException | Error e) {
      // Usually out of memory. Fail the snapshot and keep the process running.
      current.failure = e;
    }
    if (current.failure != null) {
      fail(current, current.failure.toString());
    }
  }

  private void walk(Running current) {
    long untilNs = nanoTime.getAsLong() + BackgroundScheduler.SLICE_NS;
    do {
      if (current.failure != null
          || current.unwrittenBytes >= MAX_WALKED_BYTES
          || current.unwrittenBytes >= 2 * DRAFT_BYTES && isMemoryShort.getAsBoolean()) {
        // The scan resumes when the disk has written some buffers.
        return;
      }
      // Scan one hash table segment, or part of one if its entries are large.
      if (!current.walk.walk(1, DRAFT_BYTES)) {
        return;
      }
    } while (nanoTime.getAsLong() - untilNs < 0);
    requestSlice();
  }

  public void onEvent(SnapshotFileEvent event) {
    Running current = running;
    if (current == null || event.number() != current.number) {
      return;
    }
    switch (event) {
      case SnapshotFileEvent.Written written -> {
        current.unwrittenBytes -= written.draft().length();
        keep(written.draft());
        if (!current.walked && current.unwrittenBytes < MAX_WALKED_BYTES) {
          requestSlice();
        }
      }
      case SnapshotFileEvent.Completed completed -> {
        ended();
        current.listener.completed(completed.bytes(), current.walk.entriesTotal());
      }
      case SnapshotFileEvent.Failed failed -> fail(current, failed.reason());
    }
  }

  private void fail(Running current, String reason) {
    current.file.abort();
    ended();
    current.listener.failed(reason);
  }

  private void keep(RdbDraft draft) {
    if (draft.capacity() == DRAFT_BYTES && free.size() < MAX_FREE_DRAFTS) {
      draft.clear();
      free.push(draft);
    }
  }

  private void ended() {
    running.walk.close();
    running = null;
    free.clear();
  }

  /** Aborts the running snapshot, if any, and passes the reason to its listener. */
  public void abort(String reason) {
    Running current = running;
    if (current != null) {
      fail(current, reason);
    }
  }

  /** Whether a snapshot is being written to a file. */
  public boolean isOpen() {
    return running != null;
  }

  /** Whether a snapshot is being sent to a replica, so that no other can start. */
  public boolean isBusyWithReplica() {
    return running == null && keyspace.isTaken();
  }

  /** Whether writes must wait because the disk cannot keep up with copy-on-write. */
  public boolean holdsWrites() {
    return running != null && !running.walked && unwrittenBytes() >= MAX_UNWRITTEN_SNAPSHOT_BYTES;
  }

  /** Entries of the snapshot that have been walked; 0 if there is none. */
  public long entriesDone() {
    return running == null ? 0 : running.walk.entriesDone();
  }

  /** Entries that the snapshot holds; 0 if there is none. */
  public long entriesTotal() {
    return running == null ? 0 : running.walk.entriesTotal();
  }

  /** Returns the number of snapshot bytes buffered in memory. */
  public long unwrittenBytes() {
    return running == null ? 0 : running.unwrittenBytes + running.walk.waitingBytes();
  }

  /** Returns the memory that only the running snapshot needs, whether for a file or a replica. */
  public long memoryBytes() {
    return keyspace.retainedBytes() + (running == null ? 0 : running.unwrittenBytes);
  }

  /** Returns the peak buffer size of the latest snapshot. */
  public long peakUnwrittenBytes() {
    return peakUnwrittenBytes;
  }

  private final class Running implements RdbDraftSink {
    final long number;
    final Listener listener;
    KeyspaceSnapshots.FileWalk walk = KeyspaceSnapshots.FileWalk.NONE;
    SnapshotFile file;
    Throwable failure;
    long unwrittenBytes;
    boolean walked;
    boolean sliceRequested;

    Running(long number, Listener listener) {
      this.number = number;
      this.listener = listener;
      peakUnwrittenBytes = 0;
    }

    @Override
    public RdbDraft take() {
      RdbDraft draft = free.poll();
      return draft == null ? new RdbDraft(DRAFT_BYTES) : draft;
    }

    @Override
    public void submit(RdbDraft draft) {
      unwrittenBytes += draft.length();
      peakUnwrittenBytes = Math.max(peakUnwrittenBytes, unwrittenBytes);
      file.write(draft);
    }

    @Override
    public void finish() {
      walked = true;
      file.end();
    }
  }
}
