package io.vedette.node.machine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.LoggerFactory;

/**
 * Warns if Linux allows too few memory mappings for the heap's budget. The launcher turns off the
 * JVM's own warning, which is about the maximum heap size and so appears on every large host.
 */
public final class MappingLimit {
  /** The JVM's estimate for a fragmented heap: 3.6 mappings for each page of 2 MiB. */
  private static final long MAPPINGS_PER_GIB = 1844;

  /** The kernel's default. */
  private static final long DEFAULT_MAPPINGS = 65_530;

  private MappingLimit() {}

  /** Logs a warning if a heap of this size could need more mappings than the kernel allows. */
  public static void check(long heapBytes) {
    long needed = (heapBytes >> 30) * MAPPINGS_PER_GIB;
    if (needed > DEFAULT_MAPPINGS && needed > allowedMappings()) {
      LoggerFactory.getLogger("Server")
          .warn(
              "A heap of {} GB may need more memory mappings than the kernel allows; set vm.max_map_count to at least {}",
              heapBytes >> 30,
              needed);
    }
  }

  private static long allowedMappings() {
    try {
      return Long.parseLong(Files.readAllLines(Path.of("/proc/sys/vm/max_map_count")).getFirst());
    } catch (IOException _) {
      return Long.MAX_VALUE;
    }
  }
}
