package io.vedette.backup.archive;

import io.vedette.backup.archive.catalog.ArchivedFlush;
import io.vedette.backup.archive.catalog.ArchivedShard;
import io.vedette.backup.archive.catalog.HistoryBranch;
import io.vedette.backup.archive.catalog.StreamPosition;
import io.vedette.backup.archive.catalog.StreamScanner;
import io.vedette.backup.archive.catalog.Timelines;
import io.vedette.client.Address;
import io.vedette.client.Connections;
import io.vedette.client.ReplicaConnection;
import io.vedette.protocol.psync.PsyncReply;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Copies one shard's replication stream from its master into segments. Thread-safe.
 *
 * <pre>
 * no stream --partial resync at the position of a cut--> following
 * following --new replication ID with shared bytes--> following, after recording the branch
 * following --unrelated history, or backlog too short--> no stream, after recording the gap
 * </pre>
 *
 * <p>It accepts only the replication ID that the master has reported in the latest attempt at a
 * cut. That needs the lease, so a deposed master is never recorded as the successor of the real
 * one.
 */
final class ShardFollower implements Runnable {
  /** The master and its position at the latest attempt at a cut. */
  record Target(Address master, StreamPosition position, long cutMs) {}

  /**
   * How far the stream has been copied.
   *
   * @param start the offset from which it has no gap
   * @param scanned the end of the last complete command that was received
   * @param written the end of the last such command that is not a heartbeat
   */
  record Progress(String history, long start, long stored, long scanned, long written) {}

  /** The limit on the total size of all shards' buffers. */
  private static final int MAX_BUFFERED_BYTES = 16 << 20;

  private static final int READ_BYTES = 16 << 10;
  private static final int MAX_PENDING_FLUSHES = 64;
  private static final int MAX_ASKED_HISTORIES = 16;
  private static final long MAX_ASKED_OFFSET = 999_999_999_999_999_999L;
  private static final long RETRY_MS = 500;

  private final String shard;
  private final ArchiveState state;
  private final String activity;
  private final Semaphore newTarget = new Semaphore(0);
  private final Thread thread;
  private volatile Target target;
  private volatile ReplicaConnection connection;
  private volatile boolean isStreaming;

  /**
   * Null while there is no stream. Volatile, so that it can be read while a write to a slow
   * destination holds this object's lock.
   */
  private volatile Progress progress;

  private final Deque<ArchivedFlush> flushes = new ArrayDeque<>();
  private SegmentBuffer buffer;
  private StreamScanner scanner;
  private String gap = "";

  ShardFollower(String shard, ArchiveState state) {
    this.shard = shard;
    this.state = state;
    this.activity = "archive the stream of " + shard;
    this.thread = Thread.ofVirtual().name("archive-" + shard).unstarted(this);
  }

  /** Continues the stream of an earlier archiver. Call it before {@link #follow}. */
  void resume(ArchivedShard archived, long offset) {
    begin(new StreamPosition(archived.history(), offset), archived.streamStart());
  }

  /** Passes on what the master has reported. Never blocks. */
  void follow(Target latest) {
    Target previous = target;
    target = latest;
    if (previous == null) {
      thread.start();
    } else if (!previous.position.history().equals(latest.position.history())) {
      // The old master may be unreachable without having closed the connection.
      disconnect();
    }
    newTarget.drainPermits();
    newTarget.release();
  }

  void stop() {
    thread.interrupt();
    disconnect();
    state.health.onSuccess(activity);
  }

  private void disconnect() {
    ReplicaConnection open = connection;
    if (open != null) {
      // Closing a TLS socket can block.
      Thread.startVirtualThread(() -> Connections.closeQuietly(open));
    }
  }

  @Override
  public void run() {
    try {
      while (true) {
        newTarget.tryAcquire(RETRY_MS, TimeUnit.MILLISECONDS);
        try {
          copyStream();
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
          if (!thread.isInterrupted()) {
            state.health.onFailure(activity, e);
          }
        }
        isStreaming = false;
      }
    } catch (InterruptedException _) {
      // Stopped.
    }
  }

  private void copyStream() throws IOException {
    // The master should not keep its stream for an archiver that cannot store it.
    store();
    Target wanted = target;
    try (ReplicaConnection master = new ReplicaConnection(wanted.master, state.access.get())) {
      connection = master;
      if (!wanted.position.history().equals(target.position.history()) || !sync(master, wanted)) {
        return;
      }
      isStreaming = true;
      state.baseCheck.release();
      state.health.onSuccess(activity);
      byte[] piece = new byte[READ_BYTES];
      for (int count; (count = master.input().read(piece)) >= 0; ) {
        append(piece, count);
      }
      throw new IOException(wanted.master + " closed the connection");
    }
  }

  /** Requests the stream. Returns false after a gap; the next attempt starts a new stream. */
  private boolean sync(ReplicaConnection master, Target wanted) throws IOException {
    String history = wanted.position.history();
    Progress before = progress;
    boolean isBranch = before != null && !before.history.equals(history);
    master.announceArchiver();
    long shared = isBranch ? master.sharedBytes(pathOf(before.history)) : Timelines.UNRELATED;
    long from = wanted.position.offset();
    if (shared != Timelines.UNRELATED) {
      from = Math.min(shared, before.scanned);
    } else if (before != null && !isBranch) {
      from = before.stored;
    }
    PsyncReply reply = master.requestPartialResync(history, from);
    String served =
        switch (reply) {
          case PsyncReply.Continue partial -> partial.replicationId();
          case PsyncReply.FullResync full -> full.replicationId();
          default ->
              throw new IOException(wanted.master + ": " + ReplicaConnection.reasonOf(reply));
        };
    if (!history.equals(served)) {
      throw new IOException(wanted.master + " is no longer the master");
    }
    if (isBranch && shared == Timelines.UNRELATED) {
      endStream("the master of " + shard + " has an unrelated replication history");
      return false;
    }
    if (isBranch) {
      state.addBranch(
          new HistoryBranch(wanted.cutMs, before.history, history, shared, state.files.term()));
      state.health.log("The archive follows " + shard + " to a new history at offset " + shared);
      begin(new StreamPosition(history, from), Math.min(before.start, from));
    }
    if (reply instanceof PsyncReply.FullResync) {
      String reason = "the backlog of " + shard + " was too short (see repl-backlog-size)";
      if (before == null) {
        throw new IOException(reason);
      }
      endStream(reason);
      return false;
    }
    if (before == null) {
      begin(wanted.position, from);
    }
    return true;
  }

  /**
   * Lists a history and its related histories, with their shared offsets, for the master. The
   * current history is listed without its end offset, so that the master replies with the true
   * branch point.
   */
  private String pathOf(String history) {
    return state.timelines().family(history).entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(MAX_ASKED_HISTORIES)
        .map(member -> member.getKey() + ":" + Math.min(member.getValue(), MAX_ASKED_OFFSET))
        .collect(Collectors.joining(","));
  }

  private synchronized void begin(StreamPosition at, long streamStart) {
    buffer = new SegmentBuffer(state.files, shard, at);
    scanner =
        new StreamScanner(
            at.offset(),
            (command, offset) -> {
              if (flushes.size() < MAX_PENDING_FLUSHES) {
                flushes.add(
                    new ArchivedFlush(command, shard, new StreamPosition(at.history(), offset)));
              }
            });
    flushes.removeIf(flush -> state.timelines().isDiscarded(flush.position()));
    publish(at.history(), streamStart);
  }

  private synchronized void endStream(String reason) {
    progress = null;
    gap = reason;
    state.health.onGap(reason);
  }

  private synchronized void append(byte[] piece, int count) throws IOException {
    int share = MAX_BUFFERED_BYTES / Math.max(1, state.followers.size());
    buffer.append(piece, count, Math.min(share, SegmentFiles.MAX_SEGMENT_BYTES));
    scanner.scan(piece, 0, count);
    publish(progress.history, progress.start);
  }

  /** Stores the bytes that have been received. */
  synchronized void store() throws IOException {
    if (progress != null) {
      buffer.store();
      publish(progress.history, progress.start);
    }
  }

  private void publish(String history, long start) {
    progress =
        new Progress(
            history, start, buffer.storedOffset(), scanner.commandEnd(), scanner.writeEnd());
  }

  Optional<Progress> progress() {
    return Optional.ofNullable(progress);
  }

  Optional<Target> target() {
    return Optional.ofNullable(target);
  }

  /** Whether the master is connected and has sent no write since the latest cut. */
  boolean isIdle() {
    Progress current = progress;
    return isStreaming
        && current != null
        && current.written <= target.position.offset()
        && current.scanned >= target.position.offset();
  }

  /** Removes and returns the flushes up to a position, and those of an unrelated history. */
  synchronized List<ArchivedFlush> takeFlushes(StreamPosition upTo) {
    Set<String> family = state.timelines().family(upTo.history()).keySet();
    List<ArchivedFlush> taken = new ArrayList<>();
    while (!flushes.isEmpty()) {
      StreamPosition next = flushes.peek().position();
      if (family.contains(next.history()) && next.offset() > upTo.offset()) {
        break;
      }
      taken.add(flushes.remove());
    }
    return taken;
  }

  /** Removes and returns the reason for a gap since the last call; empty if there was none. */
  synchronized String takeGap() {
    String reason = gap;
    gap = "";
    return reason;
  }
}
