package io.vedette.node.subsystem.aof;

import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.runtime.retry.Backoff;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * Records the last disk error of the append-only file and when to retry. Does no I/O; times are
 * monotonic nanoseconds.
 *
 * <p>A failed write is retried with the same bytes until it succeeds. A failed fsync is never
 * retried, because the kernel may have dropped the dirty pages and a second fsync would report
 * success. The file is replaced by a new one instead.
 */
final class AofErrorState {
  /** The delay before a failed write is retried. */
  static final long WRITE_RETRY_NS = 100_000_000;

  private static final Backoff NEW_FILE_BACKOFF = new Backoff(200, 1_000);

  private String error;
  private String spaceShortage;
  private long retryAtNs;
  private long newFileFailures;
  private boolean lost;

  void writeFailed(String reason, long nowNs) {
    error = reason;
    retryAtNs = nowNs + WRITE_RETRY_NS;
  }

  void onWriteSucceeded() {
    if (!lost) {
      error = null;
    }
  }

  /** Records that the file has been abandoned and must be replaced. */
  void fileLost(String reason, long nowNs) {
    error = reason;
    lost = true;
    retryAtNs = nowNs + TimeUnit.MILLISECONDS.toNanos(NEW_FILE_BACKOFF.delayMs(++newFileFailures));
  }

  /** Called when a new file is complete or the AOF is disabled. */
  void clearErrors() {
    error = null;
    lost = false;
    newFileFailures = 0;
  }

  /** Whether there is no unresolved error. */
  boolean isHealthy() {
    return error == null;
  }

  /** Whether the retry delay has passed. */
  boolean mayRetry(long nowNs) {
    return nowNs - retryAtNs >= 0;
  }

  long retryAtNs() {
    return retryAtNs;
  }

  /** See {@link AofTaskResult#spaceShortage}. */
  void setSpaceShortage(String reason) {
    spaceShortage = reason;
  }

  /** Whether the file has only the space left that was reserved for executed writes. */
  boolean lacksSpace() {
    return spaceShortage != null;
  }

  /** Returns why the file cannot be written, or null. */
  Refusal failure() {
    return refusal(error);
  }

  /** Returns why clients' writes are refused; null if they are allowed. */
  Refusal writeRefusal() {
    return refusal(error == null ? spaceShortage : error);
  }

  /** Returns the reason in {@link #writeRefusal}; empty if writes are allowed. */
  String reason() {
    return error != null ? error : Objects.toString(spaceShortage, "");
  }

  private static Refusal refusal(String reason) {
    return reason == null
        ? null
        : Refusal.of(ErrorCode.MISCONF, "Errors writing to the AOF file: " + reason);
  }
}
