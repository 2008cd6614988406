package io.vedette.node.subsystem.transaction;

import io.vedette.node.engine.admission.EvictionHook;
import io.vedette.store.command.CommandError;

/**
 * The heap that one shard has set aside for the values of one cross-shard transaction. A commit
 * cannot be refused and a half-written stream stops the process, so memory is reserved first.
 */
final class MemoryReservation {
  /** Values up to this size need no reservation, because every heap has that much headroom. */
  static final long FREE_BYTES = 128 * 1024;

  /**
   * The number of in-memory copies to reserve for: a value is serialized, wrapped in messages and
   * records, logged, parsed and decoded.
   */
  private static final int COPIES = 8;

  /** The number of in-memory copies of a decoded value: one in a buffer and one in the keyspace. */
  private static final int DECODED_COPIES = 2;

  /** Deletions up to this size need no reservation, because they are how clients free memory. */
  private static final long FREE_DELETION_BYTES = 2 << 20;

  static final String REFUSAL =
      "OOM not enough free memory to move these values between shards: nothing was executed."
          + " Give the keys the same {hash tag}, or raise maxmemory.";

  private final EvictionHook memory;
  private long freeBytes = FREE_BYTES;
  private long coveredBytes;

  MemoryReservation(EvictionHook memory) {
    this.memory = memory;
  }

  /** Returns the size to reserve for a value that stays compressed until it is decoded. */
  static long ofDecoded(long bytes) {
    return bytes * DECODED_COPIES / COPIES;
  }

  /** Records that the transaction only deletes keys. */
  void allowDeletion() {
    freeBytes = FREE_DELETION_BYTES;
  }

  /** Whether this size needs no reservation on any shard. */
  boolean isFree(long bytes) {
    return bytes <= freeBytes;
  }

  /** Grows the reservation to values of this total size; returns false if that is not possible. */
  boolean tryCover(long bytes) {
    if (bytes <= Math.max(freeBytes, coveredBytes)) {
      return true;
    }
    boolean isReserved = memory.tryReserve(COPIES * (bytes - coveredBytes));
    coveredBytes = isReserved ? bytes : coveredBytes;
    return isReserved;
  }

  /** Like {@link #tryCover}, but throws the error for the client. */
  void cover(long bytes) {
    if (!tryCover(bytes)) {
      throw new CommandError(REFUSAL);
    }
  }

  void release() {
    if (coveredBytes > 0) {
      memory.release(COPIES * coveredBytes);
      coveredBytes = 0;
    }
  }
}
