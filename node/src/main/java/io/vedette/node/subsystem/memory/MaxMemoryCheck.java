package io.vedette.node.subsystem.memory;

import io.vedette.runtime.config.InvalidValueException;
import io.vedette.runtime.memory.HeapCapacity;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Refuses a higher {@code maxmemory} for which the container or the host lacks the memory. */
final class MaxMemoryCheck {
  private static final long MIB = 1 << 20;

  private final String processName;
  private final HeapCapacity maxHeap;
  private final String maxHeapOrigin;
  private final LongSupplier obtainableBytes;

  /** A return to an earlier value is always accepted, however full the host is now. */
  private long acceptedBytes;

  /**
   * @param processName such as "node n1"
   * @param maxHeapOrigin what determines the maximum heap size, such as "-Xmx"
   * @param obtainableBytes the memory that the process has for data, plus the host's available
   *     memory
   */
  MaxMemoryCheck(
      String processName,
      HeapCapacity maxHeap,
      String maxHeapOrigin,
      LongSupplier obtainableBytes) {
    this.processName = processName;
    this.maxHeap = maxHeap;
    this.maxHeapOrigin = maxHeapOrigin;
    this.obtainableBytes = obtainableBytes;
  }

  /** Records a limit that is or was in effect. */
  void accept(long bytes) {
    acceptedBytes = Math.max(acceptedBytes, bytes);
  }

  /** Throws if CONFIG SET must refuse this value. */
  void require(long bytes) throws InvalidValueException {
    Optional<String> shortage = findShortage(bytes);
    if (shortage.isPresent()) {
      throw new InvalidValueException(shortage.get() + ", then repeat this command");
    }
  }

  /** Describes why the process lacks the memory for this value, if it does. */
  Optional<String> findShortage(long bytes) {
    return bytes <= acceptedBytes
        ? Optional.empty()
        : findMaxHeapShortage(bytes).or(() -> findHostShortage(bytes));
  }

  /** Describes why the maximum heap size is too small for this value, if it is. */
  Optional<String> findMaxHeapShortage(long bytes) {
    return findShortage(bytes, maxHeap, "increase " + maxHeapOrigin + " and restart it");
  }

  private Optional<String> findHostShortage(long bytes) {
    return findShortage(
        bytes, new HeapCapacity(obtainableBytes.getAsLong()), "free memory on its host");
  }

  private Optional<String> findShortage(long bytes, HeapCapacity room, String remedy) {
    return bytes <= room.dataBytes()
        ? Optional.empty()
        : Optional.of(
            processName
                + " has memory for only "
                + room.dataBytes() / MIB
                + " MB of data; choose a lower maxmemory, or "
                + remedy);
  }
}
