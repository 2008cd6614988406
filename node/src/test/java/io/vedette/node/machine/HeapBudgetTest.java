package io.vedette.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.machine.HeapBudget.Usage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapBudgetTest {
  private static final long MIB = 1 << 20;

  private Usage usage;
  private int collections;
  private final HeapBudget budget = new HeapBudget(400 * MIB, () -> usage, () -> collections++);

  private boolean holdsAt(long heapMib, long heapUsedMib, long offHeapMib, long nowMs) {
    usage = new Usage(heapMib * MIB, heapUsedMib * MIB, offHeapMib * MIB, 0);
    return budget.check(nowMs);
  }

  @Test
  void largeValuesWaitUntilTheHeapHasShrunk() {
    assertThat(holdsAt(390, 300, 40, 0)).isFalse();
    assertThat(holdsAt(390, 300, 50, 1)).isTrue();
    assertThat(holdsAt(390, 200, 50, 900)).isTrue();
    assertThat(collections).isOne();
    assertThat(holdsAt(210, 200, 50, 1_900)).isFalse();
  }

  private boolean holdsWhenResident(long heapMib, long otherMib) {
    usage = new Usage(0, 0, 0, HeapBudget.residentBytes(heapMib * MIB, 0, otherMib * MIB));
    return budget.check(0);
  }

  @Test
  void gapsInTheHeapHoldWritesOnlyIfTheProcessExceedsItsPlan() {
    assertThat(holdsWhenResident(505, 100)).isFalse();
    assertThat(holdsWhenResident(515, 100)).isTrue();
    assertThat(holdsWhenResident(470, 150)).isTrue();
    assertThat(holdsWhenResident(460, 150)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"60, 50", "100, 30", "160, 0", "900, 0", "0, 0"})
  void garbageMayUseTheFreeAllowanceWithoutHoldingWrites(long otherMib, long spareMib) {
    ResidentMemory resident = new ResidentMemory((otherMib + 10) * MIB, 400 * MIB);
    assertThat(HeapBudget.spareBytes(resident, 10 * MIB)).isEqualTo(spareMib * MIB);
    assertThat(holdsWhenResident(448 + spareMib + 8, otherMib)).isFalse();
  }

  @Test
  void memoryOutsideTheHeapAloneHoldsNoWrites() {
    assertThat(holdsWhenResident(460, 900)).isFalse();
  }

  @Test
  void garbageIsCollectedBeforeItGrowsTheHeap() {
    assertThat(holdsAt(160, 155, 250, 0)).isTrue();
    assertThat(collections).isOne();
    assertThat(holdsAt(160, 30, 250, 20)).isFalse();
  }

  @Test
  void aSmallerSizeHoldsWritesOnlyIfTheProcessGrows() {
    assertThat(holdsAt(100, 90, 280, 0)).isFalse();
    budget.resize(200 * MIB);
    assertThat(holdsAt(100, 90, 280, 1)).isFalse();
    assertThat(holdsAt(100, 90, 100, 2)).isFalse();
    assertThat(holdsAt(100, 90, 280, 3)).isTrue();
  }

  @Test
  void aHeapThatDoesNotShrinkHoldsWritesOnlyOnce() {
    assertThat(holdsAt(390, 100, 100, 0)).isTrue();
    assertThat(holdsAt(390, 100, 100, HeapBudget.MAX_HOLD_MS)).isFalse();
    assertThat(holdsAt(390, 100, 120, 60_000)).isFalse();
    assertThat(holdsAt(200, 100, 120, 61_000)).isFalse();
    assertThat(holdsAt(390, 100, 100, 62_000)).isTrue();
  }
}
