package io.vedette.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JvmProcessInfoTest {
  /** The page size is 64 kB on some machines. */
  @Test
  void reportedMemoryDoesNotDependOnThePageSize() {
    String status = "Name:\tjava\nVmPeak:\t 9000000 kB\nVmRSS:\t  262144 kB\nThreads:\t40\n";
    assertThat(JvmProcessInfo.bytes(status, "VmRSS")).isEqualTo(256L << 20);
    assertThat(JvmProcessInfo.bytes("", "VmRSS")).isZero();
  }
}
