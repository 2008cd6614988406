package io.vedette.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.runtime.memory.HeapCapacity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeapOptionsTest {
  private static final long MIB = 1 << 20;

  @ParameterizedTest
  @ValueSource(strings = {"512m", "1G", "2147483648", "64g"})
  void atLeastHalfOfTheMemoryLimitIsAvailableForData(String limit) {
    long limitBytes = HeapOptions.jvmSizeBytes(limit);
    long heapBytes = heapBytes(limitBytes, 0);
    assertThat(limitBytes).isBetween(512 * MIB, 65_536 * MIB);
    assertThat(heapBytes).isLessThan(limitBytes - 128 * MIB);
    assertThat(new HeapCapacity(heapBytes).dataBytes() / 9 * 8).isGreaterThan(limitBytes / 2);
  }

  @Test
  void theHeapIsSizedByTheSmallerOfMemoryLimitAndMaxmemory() {
    assertThat(heapBytes(0, 800 * MIB)).isEqualTo(1028 * MIB);
    assertThat(heapBytes(2048 * MIB, 800 * MIB)).isEqualTo(1028 * MIB);
    assertThat(heapBytes(512 * MIB, 800 * MIB)).isEqualTo(heapBytes(512 * MIB, 0));
    assertThat(HeapOptions.options(0, 0)).isEmpty();
  }

  private static long heapBytes(long limitBytes, long maxMemoryBytes) {
    return HeapOptions.options(limitBytes, maxMemoryBytes).stream()
        .filter(option -> option.startsWith("-Xmx"))
        .mapToLong(option -> Long.parseLong(option.substring("-Xmx".length())))
        .findFirst()
        .orElseThrow();
  }
}
