package io.vedette.node.machine;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The memory that this process has touched, as Linux reports it; 0 on other systems. Mapped files
 * do not count, because the kernel can evict them. ZGC's heap is shared memory, but that of any
 * other collector is anonymous.
 */
record ResidentMemory(long anonymousBytes, long sharedBytes) {
  /** With at least this much shared memory, the process has its heap there. */
  private static final long MIN_SHARED_HEAP_BYTES = 2L << 20;

  static ResidentMemory read() {
    try (FileInputStream file = new FileInputStream("/proc/self/status")) {
      return parse(new String(file.readAllBytes(), StandardCharsets.ISO_8859_1));
    } catch (IOException _) {
      return new ResidentMemory(0, 0);
    }
  }

  static ResidentMemory parse(String status) {
    return new ResidentMemory(fieldBytes(status, "RssAnon:"), fieldBytes(status, "RssShmem:"));
  }

  long bytesOutsideHeap(long heapBytes) {
    return sharedBytes >= MIN_SHARED_HEAP_BYTES
        ? anonymousBytes
        : Math.max(0, anonymousBytes - heapBytes);
  }

  private static long fieldBytes(String status, String name) {
    int at = status.indexOf(name);
    if (at < 0) {
      return 0;
    }
    String kilobytes = status.substring(at + name.length(), status.indexOf("kB", at));
    return Long.parseLong(kilobytes.strip()) << 10;
  }
}
