package io.vedette.node.subsystem.snapshot;

import io.vedette.node.engine.BackgroundScheduler;
import io.vedette.protocol.rdb.RdbDraft;
import io.vedette.protocol.rdb.RdbDraftSink;
import io.vedette.store.snapshot.KeyspaceSnapshots;
import io.vedette.store.snapshot.SnapshotIdentity;
import java.util.ArrayDeque;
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
  /** Most bytes of a snapshot in memory before writes are held. */
  public static final long MAX_UNWRITTEN_SNAPSHOT_BYTES = 32L << 20;

  /** The walk pauses at this many, so that the rest is left to writes. */
  static final long MAX_WALKED_BYTES = 8L << 20;

  /** In a heap below 128 MB, ZGC gives an array of 256 KiB or more its own page of 2 MB. */
  static final int DRAFT_BYTES = 255 * 1024;

  /** Drafts kept for use again: what is usually on its way. */
  private static final int MAX_FREE_DRAFTS = 16;

  /** Hears of the end of a snapshot, on the shard's thread; it may begin the next one. */
  public interface Listener {
    /** The file is durable and in its place. */
    void completed(long bytes, long entries);

    /** There is no file, or still the one of before. */
    void failed(String reason);
  }

  private final KeyspaceSnapshots keyspace;
  private final SnapshotPorts files;
  private final Supplier<SnapshotSettings> settings;
  private final LongSupplier nanoTime;
  private final ArrayDeque<RdbDraft> free = new ArrayDeque<>();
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

  /**
   * Begins a snapshot of the data as they are now.
   *
   * @param identity what it stands for in the replication stream
   * @return false while another snapshot is being taken, be it for a file or for a replica: to be
   *     tried again later
   */
  public boolean begin(SnapshotTarget target, SnapshotIdentity identity, Listener listener) {
    if (running != null || keyspace.isTaken()) {
      return false;
    }
    Running next = new Running(++lastNumber, listener);
    next.file = files.open(target, next.number, settings.get());
    running = next;
    try {
      next.walk = keyspace.beginDrafts(identity, next, target.aofBase()).orElseThrow();
    } catch (RuntimeException | Error e) {
      // The caller hears of it as of any other failure, when he knows that it has begun.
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

  /** Goes on with the walk for a moment; to be called as requested of the port. */
  public void slice() {
    Running now = running;
    if (now == null || now.walked) {
      return;
    }
    now.sliceRequested = false;
    try {
      walk(now);
    } catch (RuntimeException | Error e) {
      // Usually there is no memory: that costs the snapshot, not the process.
      now.failure = e;
    }
    if (now.failure != null) {
      fail(now, now.failure.toString());
    }
  }

  private void walk(Running now) {
    long untilNs = nanoTime.getAsLong() + BackgroundScheduler.SLICE_NS;
    do {
      if (now.failure != null || now.unwrittenBytes >= MAX_WALKED_BYTES) {
        // Goes on when the disk has taken some.
        return;
      }
      // One segment, or less if its entries are large.
      if (!now.walk.walk(1, DRAFT_BYTES)) {
        return;
      }
    } while (nanoTime.getAsLong() - untilNs < 0);
    requestSlice();
  }

  /** News of the file. */
  public void onEvent(SnapshotFileEvent event) {
    Running now = running;
    if (now == null || event.number() != now.number) {
      return;
    }
    switch (event) {
      case SnapshotFileEvent.Written written -> {
        now.unwrittenBytes -= written.draft().length();
        keep(written.draft());
        if (!now.walked && now.unwrittenBytes < MAX_WALKED_BYTES) {
          requestSlice();
        }
      }
      case SnapshotFileEvent.Completed completed -> {
        ended();
        now.listener.completed(completed.bytes(), now.walk.entriesTotal());
      }
      case SnapshotFileEvent.Failed failed -> fail(now, failed.reason());
    }
  }

  private void fail(Running now, String reason) {
    now.file.abort();
    ended();
    now.listener.failed(reason);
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

  /** Gives up the snapshot that is being taken, if any; its listener hears the reason. */
  public void abort(String reason) {
    Running now = running;
    if (now != null) {
      fail(now, reason);
    }
  }

  /** Whether a snapshot is on its way to a file. */
  public boolean isOpen() {
    return running != null;
  }

  /** Whether a snapshot is on its way to a replica, so that none can begin. */
  public boolean isTakenElsewhere() {
    return running == null && keyspace.isTaken();
  }

  /** Whether writes must wait, since the disk does not take what they preserve. */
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

  /** Bytes of the snapshot in memory: what it costs. */
  public long unwrittenBytes() {
    return running == null ? 0 : running.unwrittenBytes + running.walk.waitingBytes();
  }

  /** The most bytes that the latest snapshot has had in memory. */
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
