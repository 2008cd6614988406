package io.vedette.protocol.aof;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Room that a writer fills in advance behind the end of its increment, so that an fsync after a
 * small block has neither a new file size nor new disk blocks to make durable: with ext4 that takes
 * a third of the time. Rules, by which a reader tells a crash from damage:
 *
 * <ul>
 *   <li>a reserve is on the disk before anything is written over it;
 *   <li>only blocks of up to {@link #MAX_BLOCK_BYTES} go there, and at least one byte of the
 *       reserve stays behind them;
 *   <li>each of them is synced before the next is written.
 * </ul>
 */
public final class AofPreallocation {
  /** Longest block that is written over a reserve. */
  public static final int MAX_BLOCK_BYTES = 32 * 1024;

  /** Room that is filled at a time. */
  public static final int BYTES = 256 * 1024;

  private AofPreallocation() {}

  /** What a reserve consists of, {@link #BYTES} of it; read-only. */
  public static ByteBuffer bytes() {
    byte[] fill = new byte[BYTES];
    Arrays.fill(fill, AofTail.FILL);
    return ByteBuffer.wrap(fill).asReadOnlyBuffer();
  }
}
