package io.vedette.node.subsystem.memory;

/**
 * The memory that one shard copy counts.
 *
 * @param dataBytes keys, values and the state of clients, which count toward {@code maxmemory}
 * @param clientStateBytes the part of that which is the state of clients
 * @param logBytes the replication log
 * @param internalBytes spare slab cells and recorded replies, which reduce the process's capacity
 * @param snapshotBytes the memory of a snapshot that is being written, which only delays writes
 */
record CopyMemory(
    long dataBytes, long clientStateBytes, long logBytes, long internalBytes, long snapshotBytes) {
  static final CopyMemory NONE = of(0, 0);

  static CopyMemory of(long dataBytes, long logBytes) {
    return new CopyMemory(dataBytes, 0, logBytes, 0, 0);
  }

  long totalBytes() {
    return dataBytes + logBytes + internalBytes + snapshotBytes;
  }
}
