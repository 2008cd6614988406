package io.vedette.node.subsystem.aof;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/**
 * Occupies disk space that the append-only file gets when the disk is full. The writes that were
 * already executed can then still be stored and confirmed, while new ones are refused.
 *
 * <p>The space belongs to a file that is unlinked when it is opened, so no backup or later process
 * sees it. The methods block. Only one thread at a time may call them, except for {@link
 * #shortage}.
 */
final class SpaceReserve {
  static final int MIN_BYTES = 256 * 1024;
  private static final long MAX_BYTES = 16L << 20;

  /** How many blocks of the largest size so far the reserve should hold. */
  private static final int BLOCKS = 4;

  /**
   * The free space beyond the reserve that ends a shortage, so that the next write does not start
   * another.
   */
  private static final int MARGIN_BYTES = 256 * 1024;

  /**
   * Some file systems report less free space than they have, so one in this many retries ignores
   * the report.
   */
  private static final int PROBE_EVERY = 100;

  /** Random bytes, because a file system may compress others. */
  private static final ByteBuffer FILL = randomBytes(128 * 1024);

  private final Path path;
  private final LongSupplier freeBytes;
  private final SpaceShortages shortages;
  private FileChannel channel;

  /** The size of the reserve; during a shortage, the size to restore. */
  private long bytes = MIN_BYTES;

  private long wantedBytes = MIN_BYTES;
  private long retries;
  private volatile String shortage;

  SpaceReserve(Path path, LongSupplier freeBytes, SpaceShortages shortages) {
    this.shortages = shortages;
    this.path = path;
    this.freeBytes = freeBytes;
  }

  private static ByteBuffer randomBytes(int length) {
    byte[] fill = new byte[length];
    new SplittableRandom(0).nextBytes(fill);
    return ByteBuffer.allocateDirect(length).put(fill).flip().asReadOnlyBuffer();
  }

  /**
   * Returns the error that keeps this or another copy from reserving space on this disk, or null.
   */
  String shortage() {
    String own = shortage;
    return own == null ? shortages.affecting(freeBytes) : own;
  }

  /**
   * Whether the reserve has its full size, and no copy of this process lacks space. Does not block.
   */
  boolean isComplete() {
    return channel != null && bytes >= wantedBytes && shortages.isEmpty();
  }

  /** Reserves the space when a file is opened. */
  void open() {
    if (channel == null) {
      acquire();
    }
  }

  /** Frees the space after a failed write; returns whether there was any. */
  boolean release(IOException cause) {
    if (channel == null) {
      return false;
    }
    beginShortage(cause);
    return true;
  }

  /**
   * Restores the reserve if there is room, or grows it by a step that is too small to delay the
   * next block much.
   */
  void onWritten(long blockBytes) {
    wantedBytes = Math.clamp(BLOCKS * blockBytes, wantedBytes, MAX_BYTES);
    if (channel == null) {
      if (hasRoomFor(bytes)) {
        acquire();
      }
    } else if (bytes < wantedBytes) {
      grow(Math.clamp(blockBytes, MIN_BYTES, Math.max(MIN_BYTES, wantedBytes - bytes)));
    }
  }

  /**
   * Tries to end a shortage. A vain attempt briefly takes the space that other copies have
   * released.
   */
  void retry() {
    if (channel == null && (hasRoomFor(bytes) || ++retries % PROBE_EVERY == 0)) {
      acquire();
    }
  }

  void close() {
    shortages.onShrunk(bytes - MIN_BYTES);
    bytes = MIN_BYTES;
    free();
    endShortage();
  }

  private void beginShortage(IOException cause) {
    shortage = AofFiles.reason(cause);
    shortages.add(path, shortage, bytes + MARGIN_BYTES);
    free();
  }

  private void endShortage() {
    shortage = null;
    shortages.remove(path);
  }

  private boolean hasRoomFor(long moreBytes) {
    return freeBytes.getAsLong() >= moreBytes + MARGIN_BYTES;
  }

  private void acquire() {
    try {
      channel =
          FileChannel.open(
              path,
              StandardOpenOption.WRITE,
              StandardOpenOption.CREATE,
              StandardOpenOption.DELETE_ON_CLOSE);
      fill(0, shortage == null ? bytes : bytes + MARGIN_BYTES);
      channel.truncate(bytes);
      endShortage();
    } catch (IOException e) {
      beginShortage(e);
    }
  }

  private void grow(long moreBytes) {
    if (!hasRoomFor(moreBytes) || shortage() != null || !shortages.tryGrow(moreBytes)) {
      wantedBytes = bytes;
      return;
    }
    try {
      fill(bytes, bytes + moreBytes);
      bytes += moreBytes;
    } catch (IOException e) {
      shortages.onShrunk(moreBytes);
      release(e);
    }
  }

  private void fill(long from, long to) throws IOException {
    for (long at = from; at < to; ) {
      at += channel.write(FILL.slice(0, (int) Math.min(FILL.capacity(), to - at)), at);
    }
  }

  private void free() {
    if (channel == null) {
      return;
    }
    try (FileChannel closing = channel) {
      // Some file systems reclaim a deleted file only in the background.
      closing.truncate(0);
    } catch (IOException _) {
      // The next write reports whether the disk works.
    }
    channel = null;
  }
}
