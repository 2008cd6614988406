package io.vedette.store.keyspace.layout;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapLayoutTest {
  @ParameterizedTest
  @CsvSource({
    "100, 262144, 262144",
    "100, 300000, 2097152",
    "128, 300000, 300000",
    "128, 600000, 2097152",
    "368, 1048576, 1048576",
    "368, 1100000, 2097152",
    "368, 2200000, 4194304",
    "1024, 4194304, 4194304",
    "65536, 4194312, 6291456"
  })
  void onlyObjectsAboveAnEighthOfTheLargestSharedPageAreRoundedUp(
      long heapMegabytes, long objectBytes, long occupiedBytes) {
    assertThat(HeapLayout.ofZgc(heapMegabytes << 20).occupiedBytes(objectBytes))
        .isEqualTo(occupiedBytes);
  }
}
