package io.vedette.node.subsystem.replication.common;

/**
 * What is known about the memory that a partly received snapshot needs.
 *
 * @param storedBytes the memory of its complete keys
 * @param pendingBytes the received bytes of a value that is not complete yet
 * @param announcedBytes the memory of the master's whole dataset; 0 if it is not known
 * @param isCollectionPending whether the incomplete value is a collection
 */
public record SnapshotSize(
    long storedBytes, long pendingBytes, long announcedBytes, boolean isCollectionPending) {
  /**
   * The assumed memory per received byte of a collection. Short elements take several times their
   * serialized size.
   */
  private static final int COLLECTION_EXPANSION = 4;

  /**
   * The assumed memory per received byte of a string, which is copied once from the input buffer.
   */
  private static final int STRING_EXPANSION = 2;

  /** Returns the memory that the snapshot uses so far. */
  public long loadedBytes() {
    return storedBytes + pendingBytes;
  }

  /**
   * Returns a low estimate of the final size. It counts only half the size that the master
   * announced, because the master's hash tables may be half empty.
   */
  public long minBytes() {
    return Math.max(loadedBytes(), announcedBytes / 2);
  }

  /** Returns a high estimate of the size for which there must be room. */
  public long expectedBytes() {
    int expansion = isCollectionPending ? COLLECTION_EXPANSION : STRING_EXPANSION;
    long bytes = storedBytes + expansion * pendingBytes;
    // The announced size already includes the incomplete value, but not its input buffer.
    return announcedBytes > loadedBytes()
        ? Math.clamp(bytes, announcedBytes, announcedBytes + pendingBytes)
        : bytes;
  }
}
