package io.vedette.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Test;

class AllocationStallTest {
  private static final long MIB = 1 << 20;

  /** The used heap in MiB, by the number of earlier measurements. */
  private LongUnaryOperator usedMib;

  private long budgetBytes = 400 * MIB;
  private long measurements;
  private int collections;
  private final AllocationStall stall =
      new AllocationStall(() -> usedMib.applyAsLong(measurements++) * MIB, () -> collections++);

  AllocationStallTest() {
    stallsAt(100);
  }

  private boolean stallsAt(long mib) {
    return measure(_ -> mib) > 1;
  }

  private long measure(LongUnaryOperator heap) {
    usedMib = heap;
    measurements = 0;
    stall.awaitRoom(budgetBytes);
    return measurements;
  }

  @Test
  void aStallEndsWhenAYoungCollectionHasMadeRoom() {
    assertThat(stallsAt(400)).isFalse();
    assertThat(measure(count -> count < 3 ? 410 : 300)).isEqualTo(4);
    assertThat(collections).isZero();
  }

  @Test
  void liveObjectsBeyondTheBudgetStallOnlyUntilAFullCollection() {
    assertThat(measure(_ -> 450)).isEqualTo(AllocationStall.MAX_STALL_MS);
    assertThat(collections).isPositive();
    stall.onFullCollection(450 * MIB);
    assertThat(stallsAt(470)).isFalse();
    assertThat(stallsAt(300)).isFalse();
    assertThat(stallsAt(410)).isTrue();
  }

  @Test
  void aLowerBudgetAppliesAsTheHeapShrinks() {
    budgetBytes = 100 * MIB;
    assertThat(stallsAt(390)).isFalse();
    assertThat(stallsAt(200)).isFalse();
    assertThat(stallsAt(250)).isTrue();
  }
}
