package io.vedette.protocol.aof;

import io.vedette.protocol.aof.AofAnnotation.Checksum;
import io.vedette.protocol.aof.AofAnnotation.History;
import io.vedette.protocol.aof.AofAnnotation.Timestamp;
import java.io.IOException;
import java.util.Locale;

/**
 * Parses and verifies one incremental AOF file piece by piece, and passes the commands that are
 * safe to execute to a visitor. At the end of the file, {@link #finish} reports whether it is
 * complete, torn or corrupt.
 *
 * <p>A file that begins with a {@link History} annotation is <em>checksummed</em>, and only blocks
 * with a valid checksum are delivered. A tail without a checksum is torn if a crash during a write
 * explains it, and corrupt otherwise. Other files follow Redis's rules: every complete command
 * counts, a tail that ends inside a command is torn, and anything else is corrupt. In both formats,
 * an unfinished transaction at the end is torn at its MULTI.
 *
 * <p>The scanner's memory does not depend on the size of a block, transaction or command. It
 * verifies a large one first, and then reads it again for the visitor. Confined to one thread at a
 * time.
 */
public final class AofScanner {
  public static final int MAX_ARGUMENT_BYTES = 512 * 1024 * 1024;

  /** A visitor must be able to hold a command in one array. */
  private static final int MAX_COMMAND_BYTES = 3 << 29;

  /** In a checksummed file, a crash cannot explain this much data without a checksum. */
  static final int MAX_OPEN_BLOCK_BYTES = 16 * 1024 * 1024;

  private enum Form {
    UNDECIDED,
    CHECKSUMMED,
    PLAIN
  }

  private final AofVisitor visitor;
  private final long untilUnixSeconds;
  private final CommandSkipper skipper = new CommandSkipper();
  private final ScannedRuns runs = new ScannedRuns();
  private final ScanWindow window;
  private Form form;

  /** The end of the last complete command or annotation. */
  private long position;

  /** The position that scanning has reached, which may be inside a command. */
  private long scanned;

  /** The visitor may receive the bytes before this position. */
  private long verified;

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
   * @param filePosition the position of the first command, after any RDB preamble
   * @param untilUnixSeconds commands that were written later are skipped
   */
  public AofScanner(
      AofVisitor visitor, long streamOffset, long filePosition, long untilUnixSeconds) {
    this.visitor = visitor;
    this.streamOffset = streamOffset;
    this.untilUnixSeconds = untilUnixSeconds;
    this.window = new ScanWindow(filePosition);
    this.position = filePosition;
    this.scanned = filePosition;
    this.closedAt = filePosition;
    this.form = filePosition == 0 ? Form.UNDECIDED : Form.PLAIN;
  }

  /** Whether the file carries our checksums; known once its first bytes were scanned. */
  public boolean isChecksummed() {
    return form == Form.CHECKSUMMED;
  }

  /**
   * Scans the next piece of the file, or passes the next verified commands to the visitor. One call
   * delivers at most a few megabytes. Blocking.
   *
   * @param source the same file in every call
   * @return false if nothing is left to do, and {@link #finish} can be called
   * @throws AofException if the visitor throws it
   */
  public boolean advance(AofSource source) throws IOException, AofException {
    if (runs.start() >= verified) {
      long wantedFrom = Math.min(runs.start(), form == Form.CHECKSUMMED ? closedAt : position);
      if (stopped || damage != null || !window.readMore(source, wantedFrom, scanned)) {
        return false;
      }
      scan(source);
    }
    boolean isInMemory = true;
    while (isInMemory && runs.start() < verified) {
      isInMemory = window.contains(runs.start());
      runs.deliverNext(verified, source, window, visitor);
    }
    return true;
  }

  /** Returns the file position up to which the visitor has received the commands. */
  long deliveredPosition() {
    return Math.min(runs.start(), position);
  }

  private void scan(AofSource source) throws IOException {
    if (form == Form.UNDECIDED && !decideForm()) {
      return;
    }
    boolean isComplete = true;
    while (isComplete && scanned < window.end() && damage == null && !stopped) {
      int at = window.indexOf(scanned);
      boolean isAnnotation = !skipper.isInCommand() && window.bytes()[at] == '#';
      isComplete = isAnnotation ? annotation(source, at) : command(at);
    }
    if (form == Form.PLAIN) {
      acceptScanned();
    }
  }

  /** Detects whether the file is checksummed; returns false if more bytes are needed. */
  private boolean decideForm() {
    if (window.limit() == 0
        || window.bytes()[0] == '#' && window.limit() < AnnotationLine.WORD_BYTES) {
      return false;
    }
    form = AnnotationLine.begins(window.bytes(), 0, "#VH:") ? Form.CHECKSUMMED : Form.PLAIN;
    return true;
  }

  /** Scans a command; returns false if it is incomplete. */
  private boolean command(int at) {
    CommandSkipper.Step step = skipper.skip(window.bytes(), at, window.limit());
    scanned = window.positionOf(skipper.next());
    if (step == CommandSkipper.Step.MALFORMED) {
      damaged(position, skipper.problem());
    } else if (scanned - position > MAX_COMMAND_BYTES) {
      damaged(position, "a command longer than " + MAX_COMMAND_BYTES + " bytes");
    } else if (step == CommandSkipper.Step.COMPLETE) {
      completeCommand(position, scanned);
    }
    return step == CommandSkipper.Step.COMPLETE;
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
      hold = new OpenTransactionStart(start, streamOffset, closedAt);
    }
    runs.addCommand(start, end, streamOffset);
    streamOffset += end - start;
    position = end;
    if (opens) {
      inTransaction = true;
    } else if (skipper.kind() == CommandSkipper.Kind.EXEC) {
      inTransaction = false;
      hold = isPastTimeLimit ? hold : null;
    }
    unitsSinceClosed += inTransaction ? 0 : 1;
  }

  /** Scans an annotation; returns false if it is incomplete or invalid. */
  private boolean annotation(AofSource source, int at) throws IOException {
    byte[] buffer = window.bytes();
    int limit = window.limit();
    int length = AnnotationLine.length(buffer, at, limit, form == Form.CHECKSUMMED);
    if (limit - at >= AnnotationLine.WORD_BYTES
        && form == Form.PLAIN
        && AnnotationLine.isVedetteFormat(buffer, at)) {
      damaged(position, "checksum or history annotation in a file that does not start with one");
      return false;
    }
    if (length == AnnotationLine.ENDLESS) {
      damaged(position, "unterminated annotation");
      return false;
    }
    return length != AnnotationLine.INCOMPLETE
        && line(source, AofAnnotation.parse(buffer, at, length), length);
  }

  private boolean line(AofSource source, AofAnnotation line, int length) throws IOException {
    long start = position;
    switch (line) {
      case null -> {
        if (form == Form.CHECKSUMMED) {
          damaged(start, "unknown or malformed annotation");
          return false;
        }
      }
      case Checksum checksum -> {
        return endBlock(source, checksum, start, length);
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
        runs.addAnnotation(line, start);
      }
      case Timestamp time -> {
        if (time.unixSeconds() > untilUnixSeconds && !isPastTimeLimit) {
          isPastTimeLimit = true;
          hold = hold != null ? hold : new OpenTransactionStart(start, streamOffset, closedAt);
        }
        runs.addAnnotation(line, start);
      }
    }
    position += length;
    scanned = position;
    return true;
  }

  private boolean endBlock(AofSource source, Checksum line, long start, int length)
      throws IOException {
    long crc = window.checksum(source, closedAt, start);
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
    position += length;
    scanned = position;
    closedAt = position;
    closedOffset = streamOffset;
    closedHold = hold;
    unitsSinceClosed = 0;
    acceptScanned();
    return true;
  }

  /** Releases the complete commands and transactions for delivery. */
  private void acceptScanned() {
    verified = hold != null ? hold.position() : position;
    stopped = isPastTimeLimit;
  }

  private void damaged(long at, String what) {
    damagePosition = at;
    damage = what;
  }

  /**
   * Checks for a checksum line after the last valid block, which indicates corruption rather than a
   * torn write: a bit flip in a length can make whole blocks look like one incomplete argument.
   * This is checked only at the end, because a complete value may contain any bytes.
   */
  private void checkForSkippedBlocks(AofSource source) throws IOException {
    if (form == Form.CHECKSUMMED && damage == null && !stopped) {
      long found = BlockSearch.find(source, closedAt, window.end(), closedOffset);
      if (found >= 0) {
        damaged(position, "corrupt data before the block that ends at position " + found);
      }
    }
  }

  /**
   * Treats a very long tail without a checksum as corruption. A crash leaves at most one such
   * block, and blocks are rarely this large.
   */
  private void checkTailLength() {
    boolean isLong = position - closedAt > MAX_OPEN_BLOCK_BYTES;
    if (form == Form.CHECKSUMMED && damage == null && unitsSinceClosed > 1 && isLong) {
      damaged(closedAt, "commands without checksums; did another server write to this file?");
    }
  }

  /** Returns the result. Call it when {@link #advance} has returned false. */
  public AofScanResult finish(AofSource source) throws IOException {
    checkForSkippedBlocks(source);
    checkTailLength();
    OpenTransactionStart cut = form == Form.PLAIN ? hold : closedHold;
    boolean holds = cut != null;
    long keep = form == Form.PLAIN ? position : closedAt;
    long keepOffset = form == Form.PLAIN ? streamOffset : closedOffset;
    byte[] closing = new byte[0];
    if (holds) {
      keep = cut.position();
      keepOffset = cut.streamOffset();
      closing = closingLine(source, cut);
    }
    if (damage != null) {
      return new AofScanResult.Damaged(damagePosition, keep, closing, keepOffset, damage);
    }
    boolean ended = position == window.end();
    if (!holds && ended && keep == position) {
      return new AofScanResult.Complete(keep, keepOffset);
    }
    return new AofScanResult.Torn(keep, closing, keepOffset, tornTailReason(holds, ended));
  }

  /** Returns the checksum line needed to truncate at a position; empty at a block boundary. */
  private byte[] closingLine(AofSource source, OpenTransactionStart cut) throws IOException {
    if (form == Form.PLAIN || cut.position() == cut.blockStart()) {
      return new byte[0];
    }
    long crc = window.checksum(source, cut.blockStart(), cut.position());
    return new Checksum(cut.streamOffset(), crc).toBytes();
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
