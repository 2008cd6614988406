package io.vedette.node.subsystem.lostwrites;

import io.vedette.node.log.LogReader;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.subsystem.lostwrites.OffsetTimeline.Moment;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.aof.AofSource;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The tail of a replication log that a full resync is about to discard, for another thread to read.
 * It references the log's memory, because copying would stall the shard copy during a failover.
 *
 * @param moments the timeline of the tail, starting at the first piece; empty if there are no
 *     pieces
 */
record DivergedLogTail(List<Moment> moments, List<Piece> pieces) {
  /** A range of an array or of a large value. */
  record Piece(PagedBytes pages, byte[] array, int from, int length) {}

  /**
   * Captures the tail.
   *
   * @param from the start offset, if the log still has it
   * @param maxBytes the maximum number of bytes to retain
   */
  static DivergedLogTail of(ReplicationLog log, OffsetTimeline known, long from, long maxBytes) {
    List<Moment> moments = known.from(from, log.firstOffset());
    if (moments.isEmpty() || moments.getFirst().offset() >= log.offset()) {
      return new DivergedLogTail(List.of(), List.of());
    }
    long begin = moments.getFirst().offset();
    long maximum = Math.min(maxBytes, log.offset() - Math.max(from, begin));
    long end = Math.max(from, begin) + maximum;
    LogReader kept = log.read(begin);
    List<Piece> pieces = new ArrayList<>();
    try (LogReader next = log.read(begin)) {
      while (next.position() < end) {
        int length = (int) Math.min(next.readable(), end - next.position());
        pieces.add(new Piece(next.pages(), next.array(), next.from(), length));
        next.advance(length);
      }
    }
    kept.abandon();
    return new DivergedLogTail(moments, pieces);
  }

  /** Returns the pieces as one file of commands. */
  AofSource source() {
    return new AofSource(this::read, pieces.stream().mapToLong(Piece::length).sum());
  }

  private int read(ByteBuffer target, long position) {
    int before = target.position();
    long skipped = position;
    for (int i = 0; i < pieces.size() && target.hasRemaining(); i++) {
      Piece piece = pieces.get(i);
      if (skipped < piece.length) {
        int from = piece.from + (int) skipped;
        int count = Math.min(piece.length - (int) skipped, target.remaining());
        if (piece.pages == null) {
          target.put(piece.array, from, count);
        } else {
          piece.pages.visit(from, count, target::put);
        }
      }
      skipped = Math.max(0, skipped - piece.length);
    }
    return target.position() > before ? target.position() - before : -1;
  }
}
