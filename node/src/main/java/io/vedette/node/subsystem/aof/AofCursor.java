package io.vedette.node.subsystem.aof;

import io.vedette.node.log.LogReader;
import io.vedette.node.log.ReplicationLog;
import io.vedette.protocol.aof.AofBlock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Tracks the position of the append-only file in the replication log. It splits the log into blocks
 * that end on command boundaries, and keeps bytes in memory until they are written. Confined to the
 * shard's thread.
 */
final class AofCursor {
  /** The spacing of the recorded command boundaries. */
  private static final long BOUNDARY_EVERY_BYTES = 64 * 1024;

  private final ReplicationLog log;
  private final ArrayDeque<Long> boundaries = new ArrayDeque<>();
  private final ArrayDeque<AofRotationPoint> cuts = new ArrayDeque<>(2);
  private LogReader kept;
  private LogReader next;
  private long lastBoundary;
  private long lastEnd;

  AofCursor(ReplicationLog log) {
    this.log = log;
  }

  /** Begins at the log's end. */
  void open() {
    kept = log.read(log.offset());
    next = log.read(log.offset());
    lastBoundary = log.offset();
    lastEnd = log.offset();
    boundaries.clear();
    cuts.clear();
  }

  boolean isOpen() {
    return next != null;
  }

  /** Releases the log. Arrays that the disk thread may still be reading are not reused. */
  void close() {
    if (next == null) {
      return;
    }
    next.close();
    kept.abandon();
    next = null;
    kept = null;
    boundaries.clear();
    cuts.clear();
  }

  /** Records an offset that is not inside a command or transaction. */
  void boundary(long offset) {
    if (offset - lastBoundary >= BOUNDARY_EVERY_BYTES) {
      if (lastEnd > lastBoundary && offset - lastEnd >= BOUNDARY_EVERY_BYTES) {
        // Allow a block to end just before a large write.
        boundaries.add(lastEnd);
      }
      lastBoundary = offset;
      boundaries.add(offset);
    }
    lastEnd = offset;
  }

  /** Adds a rotation point at the end of the log. */
  void cut(AofRotationPoint cut) {
    cuts.add(cut);
  }

  /** Whether any rotation point is pending. */
  boolean hasCuts() {
    return !cuts.isEmpty();
  }

  /** Returns the rotation point at the current position; null if there is none. */
  AofRotationPoint reachedCut() {
    AofRotationPoint cut = cuts.peek();
    return cut != null && cut.offset() == next.position() ? cut : null;
  }

  void removeCut() {
    cuts.remove();
  }

  /** Returns the log offset at which the next block ends. */
  long blockEnd() {
    long from = next.position();
    AofRotationPoint cut = cuts.peek();
    long end = cut == null ? log.offset() : cut.offset();
    if (end - from <= AofBlock.MAX_BYTES) {
      return end;
    }
    long best = end;
    for (long boundary : boundaries) {
      if (boundary > from && boundary < end) {
        best = boundary;
        if (boundary - from > AofBlock.MAX_BYTES / 2) {
          break;
        }
      }
    }
    return best;
  }

  /** Returns the log's bytes from the current position to the end of a block. */
  List<AofTask.Piece> take(long end) {
    List<AofTask.Piece> pieces = new ArrayList<>(2);
    while (next.position() < end) {
      int length = (int) Math.min(next.readable(), end - next.position());
      pieces.add(new AofTask.Piece(next.pages(), next.array(), next.from(), length));
      next.advance(length);
    }
    while (!boundaries.isEmpty() && boundaries.peek() <= end) {
      boundaries.poll();
    }
    return pieces;
  }

  /** Releases the log's bytes up to {@code end}, which have been written. */
  void written(long end) {
    while (kept.position() < end) {
      kept.advance((int) Math.min(kept.readable(), end - kept.position()));
    }
  }
}
