package io.vedette.node.subsystem.aof;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.aof.AofAnnotation;
import io.vedette.protocol.aof.AofBlock;
import io.vedette.protocol.resp.CommandText;
import io.vedette.runtime.file.FileKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * Appends checksummed blocks to the open incremental AOF file. After a failed write, it truncates
 * the file to the last complete block. One thread can append while another one fsyncs; the lock
 * keeps a preallocation from overwriting a block.
 */
final class IncrAofFile {
  private static final int BUFFER_BYTES = 256 * 1024;

  /** The size of the pieces in which large values are copied. */
  private static final int COPIED_BYTES = 64 * 1024;

  /** The maximum size of a block's annotations. */
  private static final int MAX_LINES_BYTES =
      AofAnnotation.HISTORY_BYTES + AofAnnotation.MAX_BYTES + AofAnnotation.CHECKSUM_BYTES;

  private final Path path;
  private final Optional<Object> fileKey;
  private final FileChannel channel;
  private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
  private final byte[] line = new byte[AofAnnotation.HISTORY_BYTES];
  private final AofPreallocator reserve;

  private final Runnable onFsync;
  private Runnable onPartWritten = () -> {};
  private AofBlock block;
  private volatile long wholeBytes;
  private long syncNs;
  private long wholeOffset;

  /** Whether the file may end with an incomplete block. */
  private boolean mayHaveTornTail;

  /** The last bytes before {@link #checkedBytes}, as the previous check has read them. */
  private long checkedTail;

  private long checkedBytes;

  private IncrAofFile(Path path, FileChannel channel, AofBlock block, Runnable onFsync)
      throws IOException {
    this.path = path;
    this.fileKey = FileKeys.of(path);
    this.onFsync = onFsync;
    this.channel = channel;
    this.reserve = new AofPreallocator(channel, onFsync);
    this.block = block;
    this.wholeBytes = block.fileBytes();
    this.wholeOffset = block.streamOffset();
  }

  /** Creates a file, writes its header as a separate block, and fsyncs it. */
  static IncrAofFile create(Path path, AofAnnotation.History head, Runnable onFsync)
      throws IOException {
    FileChannel channel =
        FileChannel.open(
            path, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE_NEW);
    try {
      // The stream may not select its database again, so start the file with a SELECT, placed just
      // before the start offset.
      byte[] select = select(head.database());
      long start = head.streamOffset() - select.length;
      IncrAofFile file = new IncrAofFile(path, channel, new AofBlock(start), onFsync);
      file.annotation(at(head, start));
      file.stream(select, 0, select.length);
      file.end();
      channel.force(true);
      onFsync.run();
      return file;
    } catch (IOException e) {
      channel.close();
      Files.deleteIfExists(path);
      throw e;
    }
  }

  private static byte[] select(int database) {
    return database == 0 ? new byte[0] : CommandText.of("SELECT", Integer.toString(database));
  }

  private static AofAnnotation.History at(AofAnnotation.History head, long offset) {
    return offset == head.streamOffset()
        ? head
        : new AofAnnotation.History(
            head.replicationId(),
            offset,
            head.previousId(),
            head.previousEndOffset(),
            head.epoch(),
            0);
  }

  /**
   * Truncates a file to the given size and opens it for appending.
   *
   * @param offset the replication offset at that point
   */
  static IncrAofFile reopen(Path path, long bytes, long offset, Runnable onFsync)
      throws IOException {
    FileChannel channel = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      if (channel.size() < bytes) {
        throw new IOException(path + " has shrunk to less than " + bytes + " bytes");
      }
      channel.truncate(bytes);
      channel.position(bytes);
      return new IncrAofFile(path, channel, new AofBlock(offset, bytes), onFsync);
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  /** Sets the action that runs after each system call within a large block. */
  void setPartListener(Runnable listener) {
    onPartWritten = listener;
  }

  /** Appends a block. A failure leaves the file unchanged. */
  synchronized void append(AofTask.Write write) throws IOException {
    if (mayHaveTornTail) {
      truncateToLastBlock();
    }
    try {
      long maxBytes = write.endOffset() - wholeOffset + MAX_LINES_BYTES;
      if (!reserve.takes(wholeBytes, maxBytes, write.syncs())) {
        reserve.giveUp(wholeBytes);
      }
      if (write.unixSeconds() >= 0) {
        annotation(new AofAnnotation.Timestamp(write.unixSeconds()));
      }
      if (write.history() != null) {
        annotation(write.history());
      }
      for (AofTask.Piece piece : write.stream()) {
        if (piece.pages() == null) {
          stream(piece.bytes(), piece.from(), piece.length());
        } else {
          stream(piece.pages(), piece.from(), piece.length());
        }
      }
      end();
    } catch (IOException e) {
      mayHaveTornTail = true;
      block = new AofBlock(wholeOffset, wholeBytes);
      try {
        truncateToLastBlock();
      } catch (IOException cutting) {
        // The truncation is retried, and must succeed, before the next block is written.
        e.addSuppressed(cutting);
      }
      throw e;
    }
  }

  /** Whether a block without an fsync must truncate the file first. */
  boolean needsTruncation() {
    return mayHaveTornTail || reserve.isOpen();
  }

  private void truncateToLastBlock() throws IOException {
    buffer.clear();
    reserve.giveUp(wholeBytes);
    channel.position(wholeBytes);
    mayHaveTornTail = false;
  }

  private void annotation(AofAnnotation annotation) throws IOException {
    put(line, 0, block.annotation(annotation, line, 0));
  }

  private void stream(byte[] bytes, int from, int length) throws IOException {
    block.stream(bytes, from, length);
    put(bytes, from, length);
  }

  private void stream(PagedBytes pages, int from, int length) throws IOException {
    byte[] some = new byte[Math.min(length, COPIED_BYTES)];
    for (int done = 0; done < length; done += some.length) {
      int part = Math.min(some.length, length - done);
      pages.copyTo(from + done, some, 0, part);
      stream(some, 0, part);
    }
  }

  private void end() throws IOException {
    put(line, 0, block.close(line, 0));
    flush();
    wholeBytes = block.fileBytes();
    wholeOffset = block.streamOffset();
  }

  private void put(byte[] bytes, int from, int length) throws IOException {
    int done = 0;
    while (done < length) {
      int part = Math.min(length - done, buffer.remaining());
      buffer.put(bytes, from + done, part);
      done += part;
      if (!buffer.hasRemaining()) {
        flush();
        onPartWritten.run();
      }
    }
  }

  private void flush() throws IOException {
    buffer.flip();
    while (buffer.hasRemaining()) {
      channel.write(buffer);
    }
    buffer.clear();
  }

  /** Blocks until all written data is durable. */
  void sync() throws SyncFailedException {
    sync(false);
  }

  private void sync(boolean metadata) throws SyncFailedException {
    long startNs = System.nanoTime();
    try {
      channel.force(metadata);
      onFsync.run();
    } catch (IOException e) {
      throw new SyncFailedException(e);
    } finally {
      syncNs += System.nanoTime() - startNs;
    }
  }

  /** Returns the time spent in fsyncs since the last call. */
  long takeSyncNs() {
    long taken = syncNs;
    syncNs = 0;
    return taken;
  }

  /** Preallocates space. Call it when all data is fsynced and no task is waiting. */
  synchronized void reserve() {
    if (!mayHaveTornTail) {
      reserve.extend(wholeBytes);
    }
  }

  /** Releases the preallocated space and fsyncs the file. */
  void complete() throws IOException {
    if (reserve.isOpen()) {
      reserve.giveUp(wholeBytes);
      sync(true);
    } else {
      sync();
    }
  }

  Path path() {
    return path;
  }

  /** Whether the name still leads to this file. */
  boolean isLinked() throws IOException {
    return fileKey.isPresent() && fileKey.equals(FileKeys.of(path));
  }

  /**
   * Whether another program has overwritten the file, as {@code cp} does. The size does not show
   * that, because the next append fills the gap with zeros. Call it only on the fsync thread.
   */
  boolean checkOverwritten() {
    long bytes = wholeBytes;
    try {
      long tail = tailBefore(bytes);
      // No block starts with zeros, but the gap after a copy from an idle period does.
      boolean hasGap = bytes > checkedBytes && tailBefore(checkedBytes + Long.BYTES) == 0;
      if (hasGap || tailBefore(checkedBytes) != checkedTail || channel.size() < bytes) {
        return true;
      }
      checkedBytes = bytes;
      checkedTail = tail;
    } catch (IOException _) {
      // A disk that fails shows in the next write or fsync.
    }
    return false;
  }

  private long tailBefore(long position) throws IOException {
    ByteBuffer tail = ByteBuffer.allocate(Long.BYTES);
    if (position >= Long.BYTES) {
      channel.read(tail, position - Long.BYTES);
    }
    return tail.getLong(0);
  }

  /** Returns the total size of the complete blocks. */
  long bytes() {
    return wholeBytes;
  }

  /** Closes the file without an fsync. */
  void close() {
    try {
      channel.close();
    } catch (IOException _) {
      // Safe to ignore: any bytes that matter were fsynced before.
    }
  }
}
