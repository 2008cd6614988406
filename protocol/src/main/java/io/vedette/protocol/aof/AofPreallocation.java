package io.vedette.protocol.aof;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Defines the space that is preallocated at the end of an incremental AOF file. An fsync after a
 * small write into this space need not persist a new file size or new disk blocks, which makes it
 * much faster on ext4. The writer follows these rules, so that a reader can distinguish a crash
 * from corruption:
 *
 * <ul>
 *   <li>preallocated space is synced to disk before it is overwritten;
 *   <li>only blocks of up to {@link #MAX_BLOCK_BYTES} are written there, and at least one
 *       preallocated byte remains after them;
 *   <li>each such block is synced before the next one is written.
 * </ul>
 */
public final class AofPreallocation {
  /** The largest block that is written into preallocated space. */
  public static final int MAX_BLOCK_BYTES = 32 * 1024;

  /** The amount that is preallocated at a time. */
  public static final int BYTES = 256 * 1024;

  private AofPreallocation() {}

  /** Returns a read-only buffer with {@link #BYTES} bytes of padding. */
  public static ByteBuffer bytes() {
    byte[] fill = new byte[BYTES];
    Arrays.fill(fill, AofTail.FILL);
    return ByteBuffer.wrap(fill).asReadOnlyBuffer();
  }
}
