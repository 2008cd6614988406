package io.vedette.protocol.aof;

import io.vedette.protocol.aof.AofAnnotation.Checksum;
import io.vedette.protocol.aof.AofAnnotation.History;
import io.vedette.protocol.aof.AofAnnotation.Timestamp;
import io.vedette.protocol.rdb.Crc64;
import java.util.Locale;

/**
 * Parses and verifies one incremental AOF file as its bytes arrive, and passes the commands that
 * are safe to execute to a visitor. At the end of the file, {@link #finish} reports whether it is
 * complete, torn or corrupt.
 *
 * <p>A file that begins with a {@link History} annotation is <em>checksummed</em>, and only blocks
 * with a valid checksum are delivered. A tail without a checksum is torn if a crash during a write
 * explains it, and corrupt otherwise. Other files follow Redis's rules: every complete command
 * counts, a tail that ends inside a command is torn, and anything else is corrupt. In both formats,
 * an unfinished transaction at the end is torn at its MULTI.
 *
 * <p>The scanner buffers only the incomplete block or transaction and allocates nothing per
 * command. Confined to one thread at a time.
 */
public final class AofScanner {
  public static final int MAX_ARGUMENT_BYTES = 512 * 1024 * 1024;

  /** Longest command or transaction. */
  public static final int MAX_HELD_BYTES = 1 << 30;

  /** In a checksummed file, a crash cannot explain this much data without a checksum. */
  static final int MAX_OPEN_BLOCK_BYTES = 16 * 1024 * 1024;

  private static final int FIRST_BUFFER_BYTES = 256 * 1024;

  private enum Form {
    UNDECIDED,
    CHECKSUMMED,
    PLAIN
  }

  private final AofVisitor visitor;
  private final long untilUnixSeconds;
  private final CommandSkipper skipper = new CommandSkipper();
  private final ScannedRuns parts = new ScannedRuns();
  private Form form;

  /** {@code buffer[0]} is at file position {@code base}; scanning has reached {@code at}. */
  private byte[] buffer = new byte[FIRST_BUFFER_BYTES];

  private long base;
  private int at;
  private int limit;
  private long streamOffset;

  /** The end of the last block with a valid checksum. */
  private long closedAt;

  private long closedOffset;
  private long unitsSinceClosed;

  /** The start of the open transaction, or of the commands after the time limit. */
  private OpenTransactionStart hold;

  /** The value of {@link #hold} at the end of the last block, in case the rest is discarded. */
  private OpenTransactionStart closedHold;

  private boolean inTransaction;
  private boolean isPastTimeLimit;

  private long damagePosition;
  private String damage;
  private boolean stopped;

  /**
   * Scans a file from its start.
   *
   * @param streamOffset the initial replication offset, unless the file records one
   */
  public AofScanner(AofVisitor visitor, long streamOffset) {
    this(visitor, streamOffset, 0, Long.MAX_VALUE);
  }

  /**
   * Scans a file from a position.
   *
   * @param filePosition the position of the first byte that is fed, after any RDB preamble
   * @param untilUnixSeconds commands that were written later are skipped
   */
  public AofScanner(
      AofVisitor visitor, long streamOffset, long filePosition, long untilUnixSeconds) {
    this.visitor = visitor;
    this.streamOffset = streamOffset;
    this.untilUnixSeconds = untilUnixSeconds;
    this.base = filePosition;
    this.closedAt = filePosition;
    this.form = filePosition == 0 ? Form.UNDECIDED : Form.PLAIN;
  }

  /** Whether the file carries our checksums; known once its first bytes were fed. */
  public boolean isChecksummed() {
    return form == Form.CHECKSUMMED;
  }

  /**
   * Scans the next bytes of the file.
   *
   * @return false if no more input is needed, and {@link #finish} can be called
   * @throws AofException if the visitor throws it
   */
  public boolean feed(byte[] bytes, int offset, int length) throws AofException {
    if (stopped || damage != null) {
      return false;
    }
    if (!append(bytes, offset, length)) {
      return false;
    }
    scan();
    if (form == Form.PLAIN) {
      deliverParts();
    }
    return damage == null && !stopped;
  }

  private boolean append(byte[] bytes, int offset, int length) {
    if (buffer.length - limit < length) {
      int from = (int) (heldFrom() - base);
      int kept = limit - from;
      if ((long) kept + length > MAX_HELD_BYTES) {
        damaged(base + at, "a command or transaction longer than " + MAX_HELD_BYTES + " bytes");
        return false;
      }
      byte[] target = buffer;
      if (kept + length > buffer.length) {
        target = new byte[Math.max(kept + length, (int) Math.min(buffer.length * 2L, 1 << 30))];
      }
      System.arraycopy(buffer, from, target, 0, kept);
      buffer = target;
      base += from;
      at -= from;
      limit = kept;
    }
    System.arraycopy(bytes, offset, buffer, limit, length);
    limit += length;
    return true;
  }

  private long heldFrom() {
    long from = base + at;
    if (parts.size() > 0) {
      from = Math.min(from, parts.start(0));
    }
    return form == Form.CHECKSUMMED ? Math.min(from, closedAt) : from;
  }

  private void scan() throws AofException {
    while (at < limit && damage == null && !stopped) {
      if (form == Form.UNDECIDED && !decideForm()) {
        return;
      }
      if (buffer[at] == '#' ? !annotation() : !command()) {
        return;
      }
    }
  }

  /** Detects whether the file is checksummed; returns false if more bytes are needed. */
  private boolean decideForm() {
    if (buffer[0] == '#' && limit < AnnotationLine.WORD_BYTES) {
      return false;
    }
    form = AnnotationLine.begins(buffer, 0, "#VH:") ? Form.CHECKSUMMED : Form.PLAIN;
    return true;
  }

  /** Scans a command; returns false if it is incomplete. */
  private boolean command() {
    return switch (skipper.skip(buffer, at, limit)) {
      case MORE -> false;
      case MALFORMED -> {
        damaged(base + at, skipper.problem());
        yield false;
      }
      case COMPLETE -> {
        completeCommand(base + at, base + at + skipper.done());
        skipper.reset();
        yield true;
      }
    };
  }

  private void completeCommand(long start, long end) {
    boolean opens = skipper.kind() == CommandSkipper.Kind.MULTI;
    if (opens && inTransaction) {
      damaged(start, "nested MULTI");
      return;
    }
    if (skipper.kind() == CommandSkipper.Kind.EXEC && !inTransaction) {
      damaged(start, "EXEC without MULTI");
      return;
    }
    if (opens && !isPastTimeLimit) {
      hold = new OpenTransactionStart(start, streamOffset, parts.size());
    }
    parts.command(start, end, streamOffset, opens);
    streamOffset += end - start;
    at = (int) (end - base);
    if (opens) {
      inTransaction = true;
    } else if (skipper.kind() == CommandSkipper.Kind.EXEC) {
      inTransaction = false;
      hold = isPastTimeLimit ? hold : null;
    }
    unitsSinceClosed += inTransaction ? 0 : 1;
  }

  /** Scans an annotation; returns false if it is incomplete or invalid. */
  private boolean annotation() throws AofException {
    int length = AnnotationLine.length(buffer, at, limit, form == Form.CHECKSUMMED);
    if (limit - at >= AnnotationLine.WORD_BYTES
        && form == Form.PLAIN
        && AnnotationLine.isVedetteFormat(buffer, at)) {
      damaged(base + at, "checksum or history annotation in a file that does not start with one");
      return false;
    }
    if (length == AnnotationLine.ENDLESS) {
      damaged(base + at, "unterminated annotation");
      return false;
    }
    return length != AnnotationLine.INCOMPLETE
        && line(AofAnnotation.parse(buffer, at, length), length);
  }

  private boolean line(AofAnnotation line, int length) throws AofException {
    long start = base + at;
    switch (line) {
      case null -> {
        if (form == Form.CHECKSUMMED) {
          damaged(start, "unknown or malformed annotation");
          return false;
        }
      }
      case Checksum checksum -> {
        return endBlock(checksum, start, length);
      }
      case History history -> {
        if (start == 0) {
          streamOffset = history.streamOffset();
          closedOffset = streamOffset;
        }
        if (history.streamOffset() != streamOffset) {
          damaged(
              start,
              "history annotation has replication offset "
                  + history.streamOffset()
                  + ", expected "
                  + streamOffset);
          return false;
        }
        parts.annotation(start, start + length, streamOffset);
      }
      case Timestamp time -> {
        if (time.unixSeconds() > untilUnixSeconds && !isPastTimeLimit) {
          isPastTimeLimit = true;
          hold = hold != null ? hold : new OpenTransactionStart(start, streamOffset, parts.size());
        }
        parts.annotation(start, start + length, streamOffset);
      }
    }
    at += length;
    return true;
  }

  private boolean endBlock(Checksum line, long start, int length) throws AofException {
    int from = (int) (closedAt - base);
    long crc = Crc64.update(0, buffer, from, at - from);
    if (line.crc() != crc) {
      damaged(
          start,
          String.format(
              Locale.ROOT,
              "wrong checksum for bytes %d to %d: expected %016x, got %016x",
              closedAt,
              start,
              line.crc(),
              crc));
      return false;
    }
    if (line.streamOffset() != streamOffset) {
      damaged(
          start,
          "checksum annotation has replication offset "
              + line.streamOffset()
              + ", expected "
              + streamOffset);
      return false;
    }
    if (hold != null && hold.position() >= closedAt) {
      int before = (int) (hold.position() - closedAt);
      hold.sawBlock(closedAt, Crc64.update(0, buffer, from, before));
    }
    at += length;
    closedAt = base + at;
    closedOffset = streamOffset;
    closedHold = hold;
    unitsSinceClosed = 0;
    deliverParts();
    stopped = isPastTimeLimit;
    return true;
  }

  private void deliverParts() throws AofException {
    int count = hold != null ? hold.part() : parts.size();
    if (count > 0) {
      parts.deliverParts(count, buffer, base, visitor);
      if (hold != null) {
        hold.onPartsDelivered(count);
      }
    }
    stopped = stopped || isPastTimeLimit && form == Form.PLAIN;
  }

  private void damaged(long position, String what) {
    damagePosition = position;
    damage = what;
  }

  /**
   * Checks for a checksum line after the last valid block, which indicates corruption rather than a
   * torn write: a bit flip in a length can make whole blocks look like one incomplete argument.
   * This is checked only at the end, because a complete value may contain any bytes.
   */
  private void checkForSkippedBlocks() {
    if (form == Form.CHECKSUMMED && damage == null && !stopped) {
      int from = (int) (closedAt - base);
      long found = BlockSearch.find(buffer, from, limit, closedAt, closedOffset);
      if (found >= 0) {
        damaged(base + at, "corrupt data before the block that ends at position " + found);
      }
    }
  }

  /**
   * Treats a very long tail without a checksum as corruption. A crash leaves at most one such
   * block, and blocks are rarely this large.
   */
  private void checkTailLength() {
    boolean isLong = base + at - closedAt > MAX_OPEN_BLOCK_BYTES;
    if (form == Form.CHECKSUMMED && damage == null && unitsSinceClosed > 1 && isLong) {
      damaged(closedAt, "commands without checksums; did another server write to this file?");
    }
  }

  /** Returns the result. Call it at the end of the file, or when {@link #feed} returns false. */
  public AofScanResult finish() {
    checkForSkippedBlocks();
    checkTailLength();
    OpenTransactionStart cut = form == Form.PLAIN ? hold : closedHold;
    boolean holds = cut != null;
    long keep = form == Form.PLAIN ? base + at : closedAt;
    long keepOffset = form == Form.PLAIN ? streamOffset : closedOffset;
    byte[] closing = new byte[0];
    if (holds) {
      keep = cut.position();
      keepOffset = cut.streamOffset();
      closing = cut.closingLine();
    }
    if (damage != null) {
      return new AofScanResult.Damaged(damagePosition, keep, closing, keepOffset, damage);
    }
    boolean ended = at == limit;
    if (!holds && ended && keep == base + at) {
      return new AofScanResult.Complete(keep, keepOffset);
    }
    return new AofScanResult.Torn(keep, closing, keepOffset, tornTailReason(holds, ended));
  }

  private String tornTailReason(boolean holds, boolean ended) {
    if (holds && isPastTimeLimit) {
      return "the remaining commands are past the requested stop point";
    }
    if (holds && ended) {
      return "reached the end of the file before reading EXEC for MULTI";
    }
    return ended ? "the last block has no checksum" : "the last block or command is incomplete";
  }
}
