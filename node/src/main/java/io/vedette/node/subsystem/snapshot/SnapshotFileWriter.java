package io.vedette.node.subsystem.snapshot;

import io.vedette.protocol.rdb.RdbDraft;
import io.vedette.protocol.rdb.RdbFinisher;
import io.vedette.runtime.file.DiskStep;
import io.vedette.runtime.file.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Writes a snapshot to a temporary file and renames it once it is durable, so a crash leaves the
 * previous file intact. Uses blocking I/O; confined to one thread at a time.
 */
final class SnapshotFileWriter {
  private static final int BUFFER_BYTES = 256 * 1024;

  /** The interval for incremental fsyncs, the same as in Redis. */
  private static final long SYNC_EVERY_BYTES = 4L << 20;

  private final SnapshotTarget target;
  private final Path temporary;
  private final SnapshotSettings settings;
  private final DiskStep createDirectory;
  private final RdbFinisher finisher;
  private ByteBuffer buffer;
  private FileChannel channel;
  private long bytes;
  private long syncedBytes;

  SnapshotFileWriter(
      SnapshotTarget target, Path temporary, SnapshotSettings settings, DiskStep createDirectory) {
    this.createDirectory = createDirectory;
    this.target = target;
    this.temporary = temporary;
    this.settings = settings;
    this.finisher = new RdbFinisher(this::chunk, settings.checksum());
  }

  void open() throws IOException {
    createDirectory.run();
    buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    channel =
        FileChannel.open(
            temporary,
            StandardOpenOption.WRITE,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING);
  }

  void write(RdbDraft draft) throws IOException {
    try {
      finisher.draft(draft);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void chunk(byte[] from, int offset, int length) {
    try {
      for (int done = 0; done < length; ) {
        int part = Math.min(length - done, buffer.capacity());
        buffer.clear().put(from, offset + done, part).flip();
        while (buffer.hasRemaining()) {
          channel.write(buffer);
        }
        done += part;
      }
      bytes += length;
      if (settings.incrementalSync() && bytes - syncedBytes >= SYNC_EVERY_BYTES) {
        channel.force(false);
        syncedBytes = bytes;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Completes the file; returns its size in bytes. */
  long finish() throws IOException {
    try {
      finisher.finish();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    channel.force(true);
    channel.close();
    if (target.aofBase()) {
      Files.move(temporary, target.path());
      target.onBaseCreated().run();
      DurableFile.syncDirectory(target.path().toAbsolutePath().getParent());
    } else {
      KnownSnapshots.install(temporary, target.path());
    }
    return bytes;
  }

  /** Removes what was written so far. */
  void discard() throws IOException {
    if (channel != null) {
      channel.close();
      Files.deleteIfExists(temporary);
    }
  }
}
