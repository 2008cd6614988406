package io.vedette.node.subsystem.transaction.workspace;

import io.vedette.node.engine.admission.EvictionHook;
import io.vedette.node.subsystem.transaction.message.TransactionAbort;
import io.vedette.node.subsystem.transaction.message.TransactionErrors;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;

/**
 * The heap that one shard has set aside for the values of one cross-shard transaction. A commit
 * cannot be refused and a half-written stream stops the process, so memory is reserved first.
 */
public final class MemoryReservation {
  /** Values up to this size need no reservation, because every heap has that much headroom. */
  public static final long FREE_BYTES = 128 * 1024;

  /**
   * The number of in-memory copies to reserve for: a value is serialized, wrapped in messages and
   * records, logged, parsed and decoded.
   */
  private static final int COPIES = 8;

  /** The number of in-memory copies of a decoded value: one in a buffer and one in the keyspace. */
  private static final int DECODED_COPIES = 2;

  private static final Refusal REFUSAL =
      Refusal.of(
          ErrorCode.OOM,
          "not enough free memory to move these values between shards: nothing was executed."
              + " Give the keys the same {hash tag}, or raise maxmemory.");

  private final EvictionHook memory;

  private long coveredBytes;

  public MemoryReservation(EvictionHook memory) {
    this.memory = memory;
  }

  /** Returns the size to reserve for a value that stays compressed until it is decoded. */
  public static long ofDecoded(long bytes) {
    return bytes * DECODED_COPIES / COPIES;
  }

  /** Returns the total size that the reservation covers. */
  public long coveredBytes() {
    return coveredBytes;
  }

  /** Grows the reservation to values of this total size, or aborts the transaction. */
  public void cover(long bytes) {
    if (bytes <= Math.max(FREE_BYTES, coveredBytes)) {
      return;
    }
    if (bytes > TransactionErrors.MAX_SHIPPED_BYTES) {
      throw new TransactionAbort(TransactionErrors.TOO_LARGE);
    }
    if (!memory.tryReserve(COPIES * (bytes - coveredBytes))) {
      throw new TransactionAbort(REFUSAL);
    }
    coveredBytes = bytes;
  }

  public void release() {
    if (coveredBytes > 0) {
      memory.release(COPIES * coveredBytes);
      coveredBytes = 0;
    }
  }
}
