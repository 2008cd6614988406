package io.vedette.node.log;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The in-memory log of all writes, stored as the RESP bytes that replicas execute.
 *
 * <p>An offset counts the bytes written since the history began. Bytes stay in memory while they
 * are within the last {@code backlogBytes} or a {@link LogReader} still needs them; {@link
 * io.vedette.store.client.OutputBufferLimit} bounds a reader's lag. A {@linkplain #share shared
 * budget} can shorten the backlog. With no readers and {@linkplain #keepsBacklog no backlog}, bytes
 * are only counted. Memory chunks are reused, so an append is only a copy. Large values are shared
 * instead of copied.
 *
 * <p>The log inserts {@code SELECT} when the database changes, and {@code MULTI} and {@code EXEC}
 * around the writes of a transaction. Confined to the shard's thread.
 */
public final class ReplicationLog {
  /** The default of {@code repl-backlog-size}. */
  public static final long DEFAULT_BACKLOG_BYTES = 16L * 1024 * 1024;

  /** The smallest backlog, the same as in Redis. */
  public static final long MIN_BACKLOG_BYTES = 16L * 1024;

  static final int CHUNK_BYTES = 64 * 1024;
  private static final int MAX_SPARE_CHUNKS = 4;
  private static final int NO_DATABASE = -1;
  private static final byte[] MULTI = CommandText.of("MULTI");
  private static final byte[] EXEC = CommandText.of("EXEC");

  private static final byte[] EMPTY_BUFFER = {};

  private final List<LogReader> readers = new ArrayList<>();
  private long backlogBytes;
  private LogChunk head;
  private LogChunk tail;
  private final ArrayDeque<byte[]> spare = new ArrayDeque<>(MAX_SPARE_CHUNKS);

  /** The number of arrays that the chunks use. */
  private long usedArrays;

  private boolean keepsBacklog = true;

  // Null unless the backlog is shared.
  private BacklogBudget budget;
  private LongSupplier neededOffset;

  /** The database that is currently selected in the stream. */
  private int database = NO_DATABASE;

  /** The writes of the current transaction, which enter the log together when it ends. */
  private final BufferedEffects held = new BufferedEffects();

  private boolean inTransaction;

  /** See {@link #beginGroup}. */
  private enum Group {
    NONE,
    EMPTY,
    OPEN
  }

  private Group group = Group.NONE;

  /** The start and end offsets of the latest run of control commands, which change no data. */
  private long controlRunStart;

  private long controlRunEnd = -1;

  /** The start and end offsets of the latest run of messages that need no confirmation. */
  private long messageRunStart;

  private long messageRunEnd = -1;

  /**
   * @param backlogBytes how many bytes are kept for partial resyncs ({@code repl-backlog-size})
   * @param offsetBytes the initial offset
   */
  public ReplicationLog(long backlogBytes, long offsetBytes) {
    this.backlogBytes = Math.max(backlogBytes, MIN_BACKLOG_BYTES);
    begin(offsetBytes);
  }

  /** Creates a log at offset 0 that keeps no backlog until {@link #keepBacklog} is called. */
  public static ReplicationLog withoutBacklog(long backlogBytes) {
    ReplicationLog log = new ReplicationLog(backlogBytes, 0);
    log.keepsBacklog = false;
    log.begin(0);
    return log;
  }

  private void begin(long offsetBytes) {
    controlRunEnd = -1;
    messageRunEnd = -1;
    while (head != null) {
      drop(head);
      head = head.next;
    }
    head = new LogChunk(keepsWrites() ? array() : EMPTY_BUFFER, null, 0, offsetBytes);
    tail = head;
  }

  /** Whether a backlog or a reader needs the writes. Otherwise their bytes are only counted. */
  public boolean keepsWrites() {
    return keepsBacklog || !readers.isEmpty();
  }

  /**
   * Advances the offset past writes that were only counted. A reader starts with a snapshot, so
   * none can have been opened during their transaction.
   */
  void skip(long bytes) {
    if (tail.bytes == EMPTY_BUFFER) {
      tail.start += bytes;
    } else if (readers.isEmpty()) {
      begin(offset() + bytes);
    } else {
      throw new IllegalStateException("a reader was opened during a transaction");
    }
  }

  /** Whether recent bytes are kept for partial resyncs, even if no reader needs them. */
  public boolean keepsBacklog() {
    return keepsBacklog;
  }

  /** Starts to keep a backlog, because a replica may later resume from the current offset. */
  public void keepBacklog() {
    keepsBacklog = true;
    if (tail.bytes == EMPTY_BUFFER) {
      begin(offset());
    }
  }

  /** Returns the number of bytes written since the history began. */
  public long offset() {
    return tail.start + tail.length;
  }

  /** Returns the end offset of the last write. Only control commands follow it. */
  public long writtenOffset() {
    return controlRunEnd == offset() ? controlRunStart : offset();
  }

  /** Like {@link #writtenOffset}, but ignores the messages of {@link #markMessagesSince}. */
  public long dataOffset() {
    long written = writtenOffset();
    return messageRunEnd == written ? messageRunStart : written;
  }

  /** Declares that the writes since an earlier {@link #dataOffset} only publish messages. */
  public void markMessagesSince(long dataOffset) {
    messageRunStart = dataOffset;
    messageRunEnd = writtenOffset();
  }

  /** Returns the offset of the oldest byte that is still in memory. */
  public long firstOffset() {
    return head.start;
  }

  public long backlogBytes() {
    return backlogBytes;
  }

  /** Changes {@code repl-backlog-size}. Excess bytes are dropped as the log grows. */
  public void resizeBacklog(long bytes) {
    backlogBytes = Math.max(bytes, MIN_BACKLOG_BYTES);
  }

  /**
   * Limits the backlog by a budget that it shares with other logs.
   *
   * @param neededOffset bytes from this offset on are exempt from the budget; only {@code
   *     backlogBytes} limits them
   */
  public void share(BacklogBudget budget, LongSupplier neededOffset) {
    this.budget = budget;
    this.neededOffset = neededOffset;
  }

  /** Frees all memory that exceeds the shared budget. */
  public void shrink() {
    trim(Long.MAX_VALUE);
    spare.clear();
  }

  /** Appends a write to a database, given as the RESP bytes that replay it. */
  public void append(int inDatabase, byte[] bytes, int from, int length) {
    if (inTransaction) {
      held.begin(inDatabase, keepsWrites());
      held.add(bytes, from, length);
      return;
    }
    if (group == Group.EMPTY) {
      openGroup();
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

  /** Appends a large value to the write that {@link #append} began. It is shared, not copied. */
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

  /** Appends SELECT, unless the database is already selected. */
  void select(int inDatabase) {
    if (inDatabase != database) {
      database = inDatabase;
      byte[] command = CommandText.of("SELECT", Integer.toString(inDatabase));
      appendRaw(command, 0, command.length);
    }
  }

  /**
   * Begins a transaction. Its writes are buffered until {@link #endTransaction}; control commands
   * may still be appended to the log in the meantime.
   */
  public void beginTransaction() {
    inTransaction = true;
  }

  /**
   * Declares that the next write consists of several commands that must be applied atomically.
   *
   * @return whether this began a transaction, which the caller must end
   */
  public boolean beginMultiCommand() {
    boolean begins = !inTransaction;
    inTransaction = true;
    held.countExtraCommand();
    return begins;
  }

  /** Returns whether writes are being buffered, and so have no offset yet. */
  public boolean isInTransaction() {
    return inTransaction;
  }

  /** Returns a savepoint in the current transaction. */
  public BufferedEffects.Mark mark() {
    return held.mark();
  }

  /** Discards what the transaction has written since the savepoint. */
  public void rollBackTo(BufferedEffects.Mark mark) {
    held.rollBackTo(mark);
  }

  /**
   * Ends a transaction. A single write is appended as is; several are wrapped in MULTI and EXEC.
   */
  public void endTransaction() {
    inTransaction = false;
    if (group != Group.NONE && held.commands() > 0) {
      openGroup();
      held.moveTo(this);
    } else if (held.commands() > 1) {
      appendRaw(MULTI, 0, MULTI.length);
      held.moveTo(this);
      appendRaw(EXEC, 0, EXEC.length);
    } else if (held.commands() > 0) {
      held.moveTo(this);
    }
  }

  /**
   * Begins a group: the writes and transactions until {@link #endGroup} share one MULTI block.
   * Unlike a transaction it is not buffered, so large values are not copied. The caller must end it
   * while handling the same message as its first write, before any reader or control command sees
   * the log.
   */
  public void beginGroup() {
    group = Group.EMPTY;
  }

  private void openGroup() {
    if (group == Group.EMPTY) {
      group = Group.OPEN;
      appendRaw(MULTI, 0, MULTI.length);
    }
  }

  /** Whether anything has been written since {@link #beginGroup}. */
  public boolean hasGroupWrites() {
    return group == Group.OPEN;
  }

  public void endGroup() {
    if (group == Group.OPEN) {
      appendRaw(EXEC, 0, EXEC.length);
    }
    group = Group.NONE;
  }

  /**
   * Appends a control command that changes no data, such as an acknowledgment request or a
   * heartbeat.
   */
  public void appendControl(byte[] bytes) {
    controlRunStart = writtenOffset();
    appendRaw(bytes, 0, bytes.length);
    controlRunEnd = offset();
  }

  /**
   * Appends bytes unchanged: the stream that a replica received, or a command that belongs to no
   * database.
   */
  public void appendRaw(byte[] bytes, int from, int length) {
    LogChunk last = tail;
    if (length <= last.room()) {
      System.arraycopy(bytes, from, last.bytes, last.from + last.length, length);
      last.length += length;
    } else if (last.bytes == EMPTY_BUFFER) {
      last.start += length;
    } else {
      appendAcrossChunks(bytes, from, length);
    }
  }

  private void appendAcrossChunks(byte[] bytes, int from, int length) {
    int copied = 0;
    while (copied < length) {
      if (tail.room() == 0) {
        trim(CHUNK_BYTES);
        add(new LogChunk(array(), null, 0, tail.end()));
      }
      int part = Math.min(length - copied, tail.room());
      System.arraycopy(bytes, from + copied, tail.bytes, tail.from + tail.length, part);
      tail.length += part;
      copied += part;
    }
  }

  /** Appends a full array of {@link #CHUNK_BYTES}, which then belongs to this log. */
  void adopt(byte[] array) {
    if (tail.bytes == EMPTY_BUFFER) {
      tail.start += array.length;
      return;
    }
    trim(CHUNK_BYTES);
    usedArrays++;
    add(new LogChunk(array, null, 0, tail.end()));
    tail.length = array.length;
  }

  /** Appends a large value to the stream without copying it. */
  public void appendRaw(PagedBytes pages) {
    LogChunk last = tail;
    if (last.bytes == EMPTY_BUFFER) {
      last.start += pages.length();
      return;
    }
    trim(pages.length());
    LogChunk value = new LogChunk(null, pages.retain(), 0, last.end());
    value.length = pages.length();
    add(value);
    // Later bytes continue in the array of the chunk before the value.
    last.sharesArray = true;
    add(new LogChunk(last.bytes, null, last.from + last.length, value.end()));
    tail.mayBeReused = last.mayBeReused;
  }

  private void add(LogChunk chunk) {
    if (budget != null) {
      tail.budgetPosition = budget.record(tail.length);
    }
    tail.next = chunk;
    tail = chunk;
  }

  private byte[] array() {
    usedArrays++;
    byte[] free = spare.pollLast();
    return free != null ? free : new byte[CHUNK_BYTES];
  }

  /**
   * Frees what the readers have consumed since the last append. Writes may be waiting for that
   * memory.
   */
  public void dropConsumed() {
    trim(0);
  }

  /**
   * Drops the chunks that neither the backlog nor a reader needs.
   *
   * @param wantedBytes how much to drop for the budget. An append frees only what it needs, so that
   *     a steady load reuses its memory although acknowledgments release it in bursts.
   */
  private void trim(long wantedBytes) {
    long needed = keepsBacklog ? offset() - backlogBytes : offset();
    if (budget != null) {
      needed = Math.max(needed, offsetWithinBudget(wantedBytes));
    }
    for (LogReader reader : readers) {
      needed = Math.min(needed, reader.position());
    }
    while (head != tail && head.end() <= needed) {
      drop(head);
      head = head.next;
    }
  }

  private long offsetWithinBudget(long wantedBytes) {
    long expired = budget.expiredPosition();
    long limit = Math.min(neededOffset.getAsLong(), offset() - MIN_BACKLOG_BYTES);
    LogChunk first = head;
    while (first != tail
        && first.budgetPosition <= expired
        && first.end() <= limit
        && first.start - head.start < wantedBytes) {
      first = first.next;
    }
    return first.start;
  }

  private void drop(LogChunk chunk) {
    if (chunk.pages == null && !chunk.sharesArray && chunk.bytes != EMPTY_BUFFER) {
      usedArrays--;
    }
    if (!chunk.mayBeReused || chunk.bytes == EMPTY_BUFFER) {
      return;
    }
    if (chunk.pages != null) {
      chunk.pages.release();
    } else if (!chunk.sharesArray && spare.size() < MAX_SPARE_CHUNKS) {
      spare.addLast(chunk.bytes);
    }
  }

  /** Forces a SELECT before the next write. */
  public void forgetDatabase() {
    database = NO_DATABASE;
  }

  /** Returns the database selected in the stream, or -1 if the next write will select one. */
  public int selectedDatabase() {
    return database;
  }

  /** Records the database selected in a stream that was received from a master. */
  public void setSelectedDatabase(int index) {
    database = index;
  }

  /**
   * Discards all bytes and continues at another offset, as when a replica loads a snapshot.
   *
   * @throws IllegalStateException if a reader is still open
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

  /** Returns the memory in use, in bytes. Large values are accounted for elsewhere. */
  public long memoryBytes() {
    return (usedArrays + spare.size()) * CHUNK_BYTES;
  }

  /**
   * Opens a reader at an offset.
   *
   * @throws IllegalArgumentException if the bytes at that offset were dropped or are not written
   *     yet
   */
  public LogReader read(long fromOffset) {
    if (fromOffset < firstOffset() || fromOffset > offset()) {
      throw new IllegalArgumentException(
          "offset " + fromOffset + " is outside " + firstOffset() + ".." + offset());
    }
    if (tail.bytes == EMPTY_BUFFER) {
      head = new LogChunk(array(), null, 0, tail.start);
      tail = head;
    }
    LogChunk chunk = head;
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
