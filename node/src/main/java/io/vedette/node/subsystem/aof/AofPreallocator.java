package io.vedette.node.subsystem.aof;

import io.vedette.protocol.aof.AofPreallocation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * Preallocates space at the end of an incremental AOF file, in the format of {@link
 * AofPreallocation}. It does so only during a run of small blocks that are each fsynced, where
 * preallocation saves most of the fsync time. With large blocks or rare fsyncs, it would only write
 * the space twice. Guarded by its {@link IncrAofFile}.
 */
final class AofPreallocator {
  /** The number of consecutive small fsynced blocks after which space is preallocated. */
  static final int AFTER_BLOCKS = 32;

  private static final ByteBuffer FILL = AofPreallocation.bytes();

  private final FileChannel channel;
  private final Runnable onFsync;

  /** The end of the preallocated space; 0 if there is none. */
  private long end;

  private int smallBlocks;

  AofPreallocator(FileChannel channel, Runnable onFsync) {
    this.channel = channel;
    this.onFsync = onFsync;
  }

  /** Counts a block; returns false if the preallocated space must be released before it. */
  boolean takes(long position, long length, boolean synced) {
    boolean small = synced && length <= AofPreallocation.MAX_BLOCK_BYTES;
    smallBlocks = small ? smallBlocks + 1 : 0;
    return end == 0 || small && position + length < end;
  }

  /** Truncates the file to {@code bytes}. This is not durable until the next fsync. */
  void giveUp(long bytes) throws IOException {
    channel.truncate(bytes);
    end = 0;
  }

  /** Preallocates more space if that is worthwhile. The content must already be fsynced. */
  void extend(long bytes) {
    if (smallBlocks < AFTER_BLOCKS || end - bytes >= AofPreallocation.BYTES / 2) {
      return;
    }
    long from = Math.max(end, bytes);
    try {
      ByteBuffer fill = FILL.duplicate().limit((int) (bytes + AofPreallocation.BYTES - from));
      for (long at = from; fill.hasRemaining(); ) {
        at += channel.write(fill, at);
      }
      channel.force(false);
      onFsync.run();
      end = bytes + AofPreallocation.BYTES;
    } catch (IOException _) {
      // The disk is full or failing. The next block truncates the file and reports any error.
      smallBlocks = 0;
      end = bytes + 1;
    }
  }

  /** Whether there is preallocated space to release before the file is complete. */
  boolean isOpen() {
    return end != 0;
  }
}
