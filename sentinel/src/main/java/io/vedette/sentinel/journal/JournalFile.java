package io.vedette.sentinel.journal;

import io.vedette.runtime.file.DurableFile;
import io.vedette.runtime.file.FileKeys;
import io.vedette.runtime.file.KeptFiles;
import io.vedette.runtime.file.Preallocation;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An append-only file with the events of one persistence id, encoded in {@link RecordFormat}.
 *
 * <p>Space is preallocated beyond the end of the file, so that failovers continue on a full disk.
 *
 * <p>An event is durable once {@link #force} returns or the next event is appended, so at most one
 * event can be torn. After a failed write or force, the content on disk is unknown, and the file
 * rejects writes until {@link #repair} has rewritten it. Not thread-safe.
 */
public final class JournalFile implements Closeable {
  /** How many events of the largest size so far the preallocated space holds. */
  private static final int RESERVED_EVENTS = 128;

  /** The events for which a vote must leave room: the acceptances and commits of its epoch. */
  private static final int EPOCH_EVENTS = 8;

  private static final int MIN_EVENT_BYTES = 8 * 1024;

  private final DurableDirectory directory;
  private final Path path;
  private final List<JournalRecord> events = new ArrayList<>();
  private FileChannel channel;
  private Optional<Object> fileKey;
  private long sizeBytes;
  private long highestSequenceNr;
  private long tornBytes;
  private long allocatedBytes;
  private long largestEventBytes = MIN_EVENT_BYTES;

  /** The last event may not be on the disk yet. */
  private boolean unforced;

  private IOException failure;

  private JournalFile(DurableDirectory directory, Path path) {
    this.directory = directory;
    this.path = path;
  }

  /**
   * Opens or creates a journal, and truncates a torn write.
   *
   * @throws DamagedFileException if the file is corrupt
   */
  public static JournalFile open(DurableDirectory directory, String persistenceId)
      throws IOException {
    JournalFile journal = new JournalFile(directory, directory.file(persistenceId, ".journal"));
    if (!Files.exists(journal.path)) {
      directory.replace(journal.path, RecordFormat.fileHeader());
    }
    journal.recover();
    journal.refillReserve();
    return journal;
  }

  private void recover() throws IOException {
    byte[] bytes = Files.readAllBytes(path);
    String fault = RecordFormat.headerFault(bytes);
    if (fault != null) {
      throw new DamagedFileException(path, 0, fault);
    }
    int position = RecordFormat.FILE_HEADER_BYTES;
    boolean torn = false;
    while (position < bytes.length && !torn) {
      switch (RecordFormat.decode(bytes, position)) {
        case RecordFormat.Read.Sound(JournalRecord record, int end) -> {
          take(record, position);
          position = end;
        }
        case RecordFormat.Read.Torn() -> torn = true;
        case RecordFormat.Read.Damaged(String reason) ->
            throw new DamagedFileException(path, position, reason);
      }
    }
    tornBytes = bytes.length - position;
    sizeBytes = position;
    channel = FileChannel.open(path, StandardOpenOption.WRITE);
    fileKey = FileKeys.of(path);
    if (tornBytes > 0) {
      channel.truncate(sizeBytes);
      channel.force(true);
    }
  }

  private void take(JournalRecord record, int position) throws DamagedFileException {
    switch (record.kind()) {
      case EVENT -> {
        if (record.sequenceNr() != highestSequenceNr + 1) {
          throw new DamagedFileException(
              path,
              position,
              String.format(
                  Locale.ROOT,
                  "event %d follows event %d",
                  record.sequenceNr(),
                  highestSequenceNr));
        }
        events.add(record);
        largestEventBytes = Math.max(largestEventBytes, record.payload().length);
        highestSequenceNr = record.sequenceNr();
      }
      case DELETED_TO -> highestSequenceNr = Math.max(highestSequenceNr, record.sequenceNr());
    }
  }

  /** Adds an event; its number must be the next one. */
  public void append(long sequenceNr, byte[] payload) throws IOException {
    force();
    if (sequenceNr != highestSequenceNr + 1) {
      throw new IOException(
          String.format(
              Locale.ROOT,
              "%s: event %d cannot follow event %d",
              path,
              sequenceNr,
              highestSequenceNr));
    }
    JournalRecord record = JournalRecord.event(sequenceNr, payload);
    ByteBuffer bytes = RecordFormat.encode(record);
    largestEventBytes = Math.max(largestEventBytes, payload.length);
    refillReserve();
    try {
      while (bytes.hasRemaining()) {
        sizeBytes += channel.write(bytes, sizeBytes);
      }
    } catch (IOException e) {
      throw fail(e);
    }
    unforced = true;
    events.add(record);
    highestSequenceNr = sequenceNr;
  }

  /**
   * Checks that the decisions of another epoch can be stored. A leader fences masters once it has
   * the votes, and only a commit lifts those fences.
   *
   * @throws IOException if the disk is full and the reserve is nearly used up
   */
  public void requireRoomForEpoch() throws IOException {
    if (!tryReserve(EPOCH_EVENTS)) {
      throw noSpace();
    }
  }

  private void refillReserve() {
    if (allocatedBytes - sizeBytes < RESERVED_EVENTS / 2 * largestEventBytes) {
      tryReserve(RESERVED_EVENTS);
    }
  }

  /** Returns false only if the disk is known to lack the space for this many more events. */
  private boolean tryReserve(int eventCount) {
    long wantedBytes = sizeBytes + eventCount * largestEventBytes;
    if (wantedBytes > allocatedBytes
        && Preallocation.allocate(path, wantedBytes) != Preallocation.Result.NO_SPACE) {
      allocatedBytes = wantedBytes;
    }
    return wantedBytes <= allocatedBytes;
  }

  /**
   * Checks for the space of a rewrite, which gives up the reserve and blocks appends if it fails.
   */
  private void requireRoomForRewrite() throws IOException {
    Path probe = path.resolveSibling(path.getFileName() + ".tmp");
    try {
      Files.write(probe, new byte[0]);
      if (Preallocation.allocate(probe, sizeBytes + RESERVED_EVENTS * largestEventBytes)
          == Preallocation.Result.NO_SPACE) {
        throw noSpace();
      }
    } finally {
      Files.deleteIfExists(probe);
    }
  }

  private IOException noSpace() {
    return new IOException(path + ": No space left on device");
  }

  /** Returns when everything appended so far is on the disk. */
  public void force() throws IOException {
    checkUsable();
    if (unforced) {
      try {
        channel.force(false);
      } catch (IOException e) {
        events.removeLast();
        highestSequenceNr--;
        unforced = false;
        throw fail(e);
      }
      unforced = false;
    }
  }

  /** Whether a write has failed, so that further writes need {@link #repair} first. */
  public boolean hasFailed() {
    return failure != null;
  }

  /**
   * Rewrites the file after a failure, with the events that are known to have been durable.
   *
   * @throws IOException if the disk still fails; the file is then unchanged
   */
  public void repair() throws IOException {
    long gone = events.isEmpty() ? highestSequenceNr : events.getFirst().sequenceNr() - 1;
    rewrite(gone, events);
    failure = null;
  }

  /** Whether the file has been deleted, renamed or replaced, and is not restored yet. */
  boolean isReplaced() throws IOException {
    Optional<Object> present = FileKeys.of(path);
    return present.isEmpty()
        || !present.equals(fileKey)
        || failure instanceof NoSuchFileException
        || failure == null && Files.size(path) != sizeBytes;
  }

  /** Writes a file that {@link #isReplaced} again, and keeps the one that has taken its place. */
  void restore() throws IOException {
    KeptFiles.keepForeign(path);
    failure = new NoSuchFileException(path.toString());
    repair();
  }

  /** Replays up to {@code max} events in an inclusive range of sequence numbers, in order. */
  public void replay(long from, long to, long max, Consumer<JournalRecord> consumer) {
    long given = 0;
    for (JournalRecord event : List.copyOf(events)) {
      if (event.sequenceNr() >= from && event.sequenceNr() <= to && given < max) {
        consumer.accept(event);
        given++;
      }
    }
  }

  /** Deletes events up to a sequence number by rewriting the file. Numbers are never reused. */
  public void deleteTo(long sequenceNr) throws IOException {
    force();
    long gone = Math.min(sequenceNr, highestSequenceNr);
    if (events.isEmpty() || events.getFirst().sequenceNr() > gone) {
      return;
    }
    requireRoomForRewrite();
    List<JournalRecord> kept = events.stream().filter(e -> e.sequenceNr() > gone).toList();
    try {
      rewrite(gone, kept);
    } catch (IOException e) {
      throw fail(e);
    }
    events.clear();
    events.addAll(kept);
  }

  private void rewrite(long deletedTo, List<JournalRecord> kept) throws IOException {
    List<ByteBuffer> parts = new ArrayList<>();
    parts.add(RecordFormat.fileHeader());
    if (deletedTo > 0) {
      parts.add(RecordFormat.encode(JournalRecord.deletedTo(deletedTo)));
    }
    kept.forEach(event -> parts.add(RecordFormat.encode(event)));
    if (!DurableFile.isPosix(path)) {
      channel.close();
    }
    try {
      directory.replace(path, parts.toArray(ByteBuffer[]::new));
    } finally {
      // Even a failed replacement may have renamed the new file.
      fileKey = FileKeys.of(path);
    }
    channel.close();
    channel = FileChannel.open(path, StandardOpenOption.WRITE);
    sizeBytes = channel.size();
    allocatedBytes = 0;
    refillReserve();
  }

  private void checkUsable() throws IOException {
    if (failure != null) {
      throw new IOException(path + " is in an unknown state after an earlier write error", failure);
    }
  }

  private IOException fail(IOException cause) {
    failure = cause;
    return cause;
  }

  /** Number of the newest event ever written, deleted or not; 0 without one. */
  public long highestSequenceNr() {
    return highestSequenceNr;
  }

  /** Returns the number of torn bytes that were truncated when the file was opened. */
  public long tornBytes() {
    return tornBytes;
  }

  public Path path() {
    return path;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
