package io.vedette.node.subsystem.recovery;

import io.vedette.protocol.rdb.RdbReader;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotLoader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Loads RDB files with blocking I/O. The calling thread must own the keyspace. */
public final class RdbFile {
  /** The read size, large enough to make system call overhead negligible. */
  private static final int BLOCK_BYTES = 256 * 1024;

  private RdbFile() {}

  /**
   * Loads a file into an empty keyspace. Expired keys are included, so that replicas that continue
   * from this data receive their deletion.
   *
   * @param observer receives the progress within this file
   * @throws LoadException if the file is unreadable, corrupt, truncated or unsupported; the
   *     keyspace must then be discarded
   */
  public static RdbContents load(Path file, Keyspace into, LoadObserver observer)
      throws LoadException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
      observer.onStart(channel.size());
      RdbContents contents = load(file, channel, into, observer);
      long extraBytes = channel.size() - contents.bytes();
      if (extraBytes > 0) {
        into.dropped().record("data after the end of the RDB", extraBytes + " bytes of " + file);
      }
      return contents;
    } catch (IOException e) {
      throw new LoadException(file, String.valueOf(e.getMessage()));
    }
  }

  /** Loads an RDB from the channel's current position, ignoring any data after it. */
  static RdbContents load(Path file, FileChannel channel, Keyspace into, LoadObserver observer)
      throws IOException, LoadException {
    SnapshotLoader loader = new SnapshotLoader(into);
    loader.setRdbSize(channel.size());
    RdbFileVisitor visitor = new RdbFileVisitor(loader, observer);
    long bytes = read(file, channel, visitor, observer);
    return visitor.contents(bytes);
  }

  private static long read(
      Path file, FileChannel channel, RdbFileVisitor visitor, LoadObserver observer)
      throws IOException, LoadException {
    RdbReader reader = new RdbReader(visitor);
    ByteBuffer block = ByteBuffer.allocateDirect(BLOCK_BYTES);
    byte[] bytes = new byte[BLOCK_BYTES];
    long fed = 0;
    while (!reader.isComplete()) {
      block.clear();
      int count = channel.read(block);
      if (count < 0) {
        throw LoadException.damaged(
            file, reader.consumedBytes(), "the file ends in the middle of the data");
      }
      block.flip();
      block.get(bytes, 0, count);
      try {
        fed += reader.feed(bytes, 0, count);
      } catch (RdbException e) {
        throw e.isConfigurationError()
            ? new LoadException(file, reader.consumedBytes(), e.getMessage())
            : LoadException.damaged(file, reader.consumedBytes(), e.getMessage());
      }
      observer.onProgress(fed);
    }
    return fed;
  }
}
