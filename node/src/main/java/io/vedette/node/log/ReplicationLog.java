package io.vedette.node.log;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The in-memory log of all writes, stored as the RESP bytes that replicas execute.
 *
 * <p>An offset counts the bytes written since the history began. Bytes stay in memory while they
 * are within the last {@code backlogBytes} or a {@link LogReader} still needs them; {@link
 * ReaderLimit} bounds a reader's lag. With no readers and {@linkplain #keepsBacklog no backlog},
 * bytes are only counted. Memory chunks are reused, so an append is only a copy. Large values are
 * shared instead of copied.
 *
 * <p>The log inserts {@code SELECT} when the database changes, and {@code MULTI} and {@code EXEC}
 * around the writes of a transaction. Confined to the shard's thread.
 */
public final class ReplicationLog {
  /** {@code repl-backlog-size} when not configured. */
  public static final long DEFAULT_BACKLOG_BYTES = 16L * 1024 * 1024;

  /** Redis refuses smaller backlogs, too. */
  public static final long MIN_BACKLOG_BYTES = 16L * 1024;

  static final int CHUNK_BYTES = 64 * 1024;
  private static final int MAX_SPARE_CHUNKS = 4;
  private static final int NO_DATABASE = -1;
  private static final byte[] MULTI = CommandText.of("MULTI");
  private static final byte[] EXEC = CommandText.of("EXEC");

  /** A piece of the log: a part of an array, or of a long value. */
  static final class Chunk {
    final byte[] bytes;
    final PagedBytes pages;

    /** Where it begins in its array or value. */
    final int from;

    /** Offset of its first byte. */
    long start;

    int length;
    Chunk next;
    boolean mayBeReused = true;

    /** Whether a later chunk has the rest of the array. */
    private boolean sharesArray;

    private Chunk(byte[] bytes, PagedBytes pages, int from, long start) {
      this.bytes = bytes;
      this.pages = pages;
      this.from = from;
      this.start = start;
    }

    long end() {
      return start + length;
    }

    private int room() {
      return bytes.length - from - length;
    }
  }

  private static final byte[] NO_ROOM = {};

  private final List<LogReader> readers = new ArrayList<>();
  private long backlogBytes;
  private Chunk head;
  private Chunk tail;
  private final ArrayDeque<byte[]> spare = new ArrayDeque<>(MAX_SPARE_CHUNKS);
  private boolean keepsBacklog = true;

  /** The database that the stream's reader has selected. */
  private int database = NO_DATABASE;

  /** What the present transaction has written: it comes into the log as a whole. */
  private final BufferedEffects held = new BufferedEffects();

  private boolean inTransaction;

  /** Where what concerned no data began and ended, the last time. */
  private long asideFrom;

  private long asideTo = -1;

  /**
   * @param backlogBytes how many bytes are kept for replicas that come back, {@code
   *     repl-backlog-size}
   * @param offsetBytes the offset to begin at
   */
  public ReplicationLog(long backlogBytes, long offsetBytes) {
    this.backlogBytes = Math.max(backlogBytes, MIN_BACKLOG_BYTES);
    begin(offsetBytes);
  }

  /** A log at 0 that keeps no backlog until it is {@linkplain #keepBacklog asked to}. */
  public static ReplicationLog withoutBacklog(long backlogBytes) {
    ReplicationLog log = new ReplicationLog(backlogBytes, 0);
    log.keepsBacklog = false;
    log.begin(0);
    return log;
  }

  private void begin(long offsetBytes) {
    asideTo = -1;
    while (head != null) {
      drop(head);
      head = head.next;
    }
    boolean isKept = keepsBacklog || !readers.isEmpty();
    head = new Chunk(isKept ? array() : NO_ROOM, null, 0, offsetBytes);
    tail = head;
  }

  /** Whether the last bytes stay for replicas that come back, and not only what is being read. */
  public boolean keepsBacklog() {
    return keepsBacklog;
  }

  /** There is, or may come, a replica that wants to continue from what is written from now on. */
  public void keepBacklog() {
    keepsBacklog = true;
    if (tail.bytes == NO_ROOM) {
      begin(offset());
    }
  }

  /** Bytes written since the history began. */
  public long offset() {
    return tail.start + tail.length;
  }

  /** Where the last write ends. What stands behind it concerns no data. */
  public long writtenOffset() {
    return asideTo == offset() ? asideFrom : offset();
  }

  /** The offset from which bytes are still there. */
  public long firstOffset() {
    return head.start;
  }

  public long backlogBytes() {
    return backlogBytes;
  }

  /** Changes {@code repl-backlog-size}; bytes beyond a smaller one go as the log grows. */
  public void resizeBacklog(long bytes) {
    backlogBytes = Math.max(bytes, MIN_BACKLOG_BYTES);
  }

  /** Appends a write to a database, given as the RESP bytes that repeat it. */
  public void append(int inDatabase, byte[] bytes, int from, int length) {
    if (inTransaction) {
      held.begin(inDatabase);
      held.add(bytes, from, length);
      return;
    }
    if (inDatabase != database) {
      select(inDatabase);
    }
    appendRaw(bytes, from, length);
  }

  /** Appends more bytes of the write that {@link #append} began. */
  public void appendMore(byte[] bytes, int from, int length) {
    if (inTransaction) {
      held.add(bytes, from, length);
    } else {
      appendRaw(bytes, from, length);
    }
  }

  /** The same of a long value, which is shared and not copied. */
  public void appendMore(PagedBytes pages) {
    if (inTransaction) {
      held.add(pages);
    } else {
      appendRaw(pages);
    }
  }

  /** Appends a write to a database, given as arguments. */
  public void appendCommand(int inDatabase, byte[]... arguments) {
    byte[] command = CommandText.ofBytes(arguments);
    append(inDatabase, command, 0, command.length);
  }

  /** What follows belongs to this database. */
  void select(int inDatabase) {
    if (inDatabase != database) {
      database = inDatabase;
      byte[] command = CommandText.of("SELECT", Integer.toString(inDatabase));
      appendRaw(command, 0, command.length);
    }
  }

  /**
   * What follows belongs together, until {@link #endTransaction}. Till then it is not in the log,
   * to which others may write meanwhile what concerns no data.
   */
  public void beginTransaction() {
    inTransaction = true;
  }

  /**
   * The next write consists of several commands that belong together.
   *
   * @return whether a transaction begins for it, which the caller is to end
   */
  public boolean beginMultiCommand() {
    boolean begins = !inTransaction;
    inTransaction = true;
    held.countAnother();
    return begins;
  }

  /** A place in the present transaction. */
  public BufferedEffects.Mark mark() {
    return held.mark();
  }

  /** Forgets what the transaction has written since. */
  public void rollBackTo(BufferedEffects.Mark mark) {
    held.rollBackTo(mark);
  }

  /** Ends a transaction: one write stands by itself, more stand between MULTI and EXEC. */
  public void endTransaction() {
    inTransaction = false;
    if (held.commands() > 1) {
      appendRaw(MULTI, 0, MULTI.length);
      held.moveTo(this);
      appendRaw(EXEC, 0, EXEC.length);
    } else if (held.commands() > 0) {
      held.moveTo(this);
    }
  }

  /** Appends what concerns no data: a question to replicas, or a sign of life. */
  public void appendControl(byte[] bytes) {
    asideFrom = writtenOffset();
    appendRaw(bytes, 0, bytes.length);
    asideTo = offset();
  }

  /** Appends bytes of the stream as they are: what a replica got, or what concerns no database. */
  public void appendRaw(byte[] bytes, int from, int length) {
    Chunk last = tail;
    if (length <= last.room()) {
      System.arraycopy(bytes, from, last.bytes, last.from + last.length, length);
      last.length += length;
    } else if (last.bytes == NO_ROOM) {
      last.start += length;
    } else {
      appendAcrossChunks(bytes, from, length);
    }
  }

  private void appendAcrossChunks(byte[] bytes, int from, int length) {
    int copied = 0;
    while (copied < length) {
      if (tail.room() == 0) {
        trim();
        add(new Chunk(array(), null, 0, tail.end()));
      }
      int part = Math.min(length - copied, tail.room());
      System.arraycopy(bytes, from + copied, tail.bytes, tail.from + tail.length, part);
      tail.length += part;
      copied += part;
    }
  }

  /** Appends a long value as a part of the stream. */
  public void appendRaw(PagedBytes pages) {
    Chunk last = tail;
    if (last.bytes == NO_ROOM) {
      last.start += pages.length();
      return;
    }
    trim();
    Chunk value = new Chunk(null, pages.retain(), 0, last.end());
    value.length = pages.length();
    add(value);
    // What follows goes on in the array of what came before.
    last.sharesArray = true;
    add(new Chunk(last.bytes, null, last.from + last.length, value.end()));
    tail.mayBeReused = last.mayBeReused;
  }

  private void add(Chunk chunk) {
    tail.next = chunk;
    tail = chunk;
  }

  private byte[] array() {
    byte[] free = spare.pollLast();
    return free != null ? free : new byte[CHUNK_BYTES];
  }

  private void trim() {
    long needed = keepsBacklog ? offset() - backlogBytes : offset();
    for (LogReader reader : readers) {
      needed = Math.min(needed, reader.position());
    }
    while (head != tail && head.end() <= needed) {
      drop(head);
      head = head.next;
    }
  }

  private void drop(Chunk chunk) {
    if (!chunk.mayBeReused || chunk.bytes == NO_ROOM) {
      return;
    }
    if (chunk.pages != null) {
      chunk.pages.release();
    } else if (!chunk.sharesArray && spare.size() < MAX_SPARE_CHUNKS) {
      spare.addLast(chunk.bytes);
    }
  }

  /** The next write says its database again, whatever was selected before. */
  public void forgetDatabase() {
    database = NO_DATABASE;
  }

  /** The database that the stream's reader has selected, or -1 when the next write will say. */
  public int selectedDatabase() {
    return database;
  }

  /** Tells which database the stream has selected, where its bytes came from a master. */
  public void setSelectedDatabase(int index) {
    database = index;
  }

  /**
   * Forgets all bytes and goes on at another offset, as a replica does that loads a snapshot.
   *
   * @throws IllegalStateException if somebody is still reading
   */
  public void restart(long offsetBytes) {
    if (!readers.isEmpty()) {
      throw new IllegalStateException(
          readers.size() + " readers are still open; cannot restart the replication log");
    }
    keepsBacklog = true;
    begin(offsetBytes);
    database = NO_DATABASE;
    inTransaction = false;
    held.clear();
  }

  /** Bytes of memory in use; long values count where they are kept. */
  public long memoryBytes() {
    long chunks = spare.size();
    for (Chunk chunk = head; chunk != null; chunk = chunk.next) {
      chunks += chunk.pages != null || chunk.sharesArray || chunk.bytes == NO_ROOM ? 0 : 1;
    }
    return chunks * CHUNK_BYTES;
  }

  /**
   * Reads from an offset on.
   *
   * @throws IllegalArgumentException if the bytes there are gone, or not written yet
   */
  public LogReader read(long fromOffset) {
    if (fromOffset < firstOffset() || fromOffset > offset()) {
      throw new IllegalArgumentException(
          "offset " + fromOffset + " is outside " + firstOffset() + ".." + offset());
    }
    if (tail.bytes == NO_ROOM) {
      head = new Chunk(array(), null, 0, tail.start);
      tail = head;
    }
    Chunk chunk = head;
    while (fromOffset > chunk.end()) {
      chunk = chunk.next;
    }
    LogReader reader = new LogReader(this, chunk, (int) (fromOffset - chunk.start));
    readers.add(reader);
    return reader;
  }

  void close(LogReader reader) {
    readers.remove(reader);
    if (readers.isEmpty() && !keepsBacklog) {
      begin(offset());
    }
  }
}
