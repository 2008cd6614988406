package io.vedette.node.subsystem.memory;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.runtime.memory.HeapCapacity;
import org.junit.jupiter.api.Test;

class MaxMemoryCheckTest {
  private static final long MIB = 1 << 20;

  private long obtainableBytes = 9000 * MIB;
  private final MaxMemoryCheck check =
      new MaxMemoryCheck(
          "node n2", new HeapCapacity(1800 * MIB), "its memory limit", () -> obtainableBytes);

  @Test
  void aRaiseMustFitTheContainer() {
    assertThatCode(() -> check.require(1600 * MIB)).doesNotThrowAnyException();
    assertThatThrownBy(() -> check.require(1601 * MIB))
        .hasMessageStartingWith("node n2 has memory for only 1600 MB of data")
        .hasMessageContaining("increase its memory limit");
  }

  @Test
  void aRaiseMustFitTheAvailableMemoryOfTheHost() {
    obtainableBytes = 900 * MIB;
    assertThatThrownBy(() -> check.require(801 * MIB))
        .hasMessageStartingWith("node n2 has memory for only 800 MB of data")
        .hasMessageContaining("free memory on its host");
  }

  @Test
  void anEarlierValueIsAcceptedOnAFullHost() {
    check.accept(1000 * MIB);
    check.accept(MIB);
    obtainableBytes = 0;
    assertThatCode(() -> check.require(1000 * MIB)).doesNotThrowAnyException();
  }
}
