package io.vedette.node.log;

import io.vedette.offheap.PagedBytes;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * Buffers the writes of a transaction until it ends. The buffer is chunked because a transaction
 * has no size limit. Confined to the shard's thread.
 */
public final class BufferedEffects {
  private static final int PIECE_BYTES = 16 * 1024;

  /** The log takes over the pieces of this size, because a large transaction does not fit twice. */
  private static final int LARGE_PIECE_BYTES = ReplicationLog.CHUNK_BYTES;

  /** Consecutive writes to the same database. */
  private static final class Run {
    final int database;
    long bytes;

    Run(int database) {
      this.database = database;
    }
  }

  private final byte[] first = new byte[PIECE_BYTES];
  private final List<byte[]> pieces = new ArrayList<>();
  private final List<Run> runs = new ArrayList<>();
  private int filled;
  private int commands;
  private boolean keepsBytes;

  BufferedEffects() {
    pieces.add(first);
  }

  /**
   * Starts a new command.
   *
   * @param isKept whether the log keeps writes. If it does not at the first command, the bytes of
   *     the whole transaction are only counted.
   */
  void begin(int database, boolean isKept) {
    commands++;
    keepsBytes = runs.isEmpty() ? isKept : keepsBytes;
    if (runs.isEmpty() || runs.getLast().database != database) {
      runs.add(new Run(database));
    }
  }

  /** Appends bytes to the current command. */
  void add(byte[] bytes, int from, int length) {
    runs.getLast().bytes += length;
    int copied = 0;
    while (keepsBytes && copied < length) {
      byte[] piece = pieces.getLast();
      if (filled == piece.length) {
        piece = new byte[LARGE_PIECE_BYTES];
        pieces.add(piece);
        filled = 0;
      }
      int part = Math.min(length - copied, piece.length - filled);
      System.arraycopy(bytes, from + copied, piece, filled, part);
      filled += part;
      copied += part;
    }
  }

  /** Appends a large value to the current command. */
  void add(PagedBytes pages) {
    pages.visit(0, pages.length(), this::add);
  }

  private void add(ByteBuffer bytes) {
    byte[] some = new byte[Math.min(bytes.remaining(), LARGE_PIECE_BYTES)];
    while (bytes.hasRemaining()) {
      int count = Math.min(bytes.remaining(), some.length);
      bytes.get(some, 0, count);
      add(some, 0, count);
    }
  }

  /** Counts an extra command, for a write that consists of several commands. */
  void countExtraCommand() {
    commands++;
  }

  int commands() {
    return commands;
  }

  /** A savepoint in the buffer. */
  public record Mark(int commands, int runs, long lastRunBytes, int pieces, int filled) {}

  /** The savepoint at the start of a transaction. */
  public static final Mark NOTHING = new Mark(0, 0, 0, 1, 0);

  Mark mark() {
    long lastRunBytes = runs.isEmpty() ? 0 : runs.getLast().bytes;
    return new Mark(commands, runs.size(), lastRunBytes, pieces.size(), filled);
  }

  /** Discards everything added since the savepoint. */
  void rollBackTo(Mark mark) {
    runs.subList(mark.runs, runs.size()).clear();
    if (!runs.isEmpty()) {
      runs.getLast().bytes = mark.lastRunBytes;
    }
    pieces.subList(mark.pieces, pieces.size()).clear();
    filled = mark.filled;
    commands = mark.commands;
  }

  /** Appends all writes to the log, with SELECT where needed, and clears the buffer. */
  void moveTo(ReplicationLog log) {
    int piece = 0;
    int at = 0;
    for (Run run : runs) {
      log.select(run.database);
      if (!keepsBytes) {
        log.skip(run.bytes);
        continue;
      }
      for (long left = run.bytes; left > 0; ) {
        if (at == pieces.get(piece).length) {
          // A piece that was copied is garbage now.
          pieces.set(piece++, first);
          at = 0;
        }
        int part = (int) Math.min(left, pieces.get(piece).length - at);
        if (part == LARGE_PIECE_BYTES) {
          log.adopt(pieces.get(piece));
        } else {
          log.appendRaw(pieces.get(piece), at, part);
        }
        at += part;
        left -= part;
      }
    }
    clear();
  }

  void clear() {
    runs.clear();
    if (pieces.size() > 1) {
      pieces.clear();
      pieces.add(first);
    }
    filled = 0;
    commands = 0;
  }
}
