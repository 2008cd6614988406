package io.vedette.node.subsystem.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryLedger;
import org.junit.jupiter.api.Test;

class ScriptMemoryGuardTest {
  private static final int MIB = 1 << 20;
  private static final long BUDGET_BYTES = 320L * MIB;

  private static final class FakeHeap implements ScriptMemoryGuard.Heap {
    long liveBytes = 40L * MIB;
    long garbageBytes;
    long maxBytes = 64L * 1024 * MIB;
    int collections;

    @Override
    public long usedBytes() {
      return liveBytes + garbageBytes;
    }

    @Override
    public long maxBytes() {
      return maxBytes;
    }

    @Override
    public void collectGarbage() {
      garbageBytes = 0;
      collections++;
    }
  }

  private final FakeHeap heap = new FakeHeap();
  private final MemoryLedger ledger =
      new MemoryLedger(MemoryBudgets.of(new HeapCapacity(BUDGET_BYTES), 0));
  private long dataBytes;
  private final ScriptMemoryGuard guard = new ScriptMemoryGuard(ledger, heap, () -> dataBytes);

  ScriptMemoryGuardTest() {
    guard.reset();
  }

  /** Returns how many writes of 1 MiB pass, of at most 2,000. */
  private int write(Runnable effect) {
    int writes = 0;
    while (writes < 2_000 && !(guard.addWrite(MIB, true) && guard.checkExceeded(MIB))) {
      effect.run();
      writes++;
    }
    return writes;
  }

  @Test
  void aScriptMayFillTheBudgetButNotTheMaximumHeap() {
    write(() -> heap.liveBytes += MIB);

    assertThat(heap.liveBytes).isBetween(BUDGET_BYTES, BUDGET_BYTES * 6 / 5);
    assertThat(guard.checkFreed(MIB, 0)).isFalse();
    heap.liveBytes -= 20L * MIB;
    assertThat(guard.checkFreed(MIB, 0)).isTrue();
  }

  @Test
  void aScriptStopsBeforeAHeapWithoutSlackIsFull() {
    heap.maxBytes = BUDGET_BYTES;
    write(() -> heap.liveBytes += MIB);

    assertThat(heap.liveBytes).isBetween(BUDGET_BYTES * 9 / 10, BUDGET_BYTES - 10L * MIB);
  }

  @Test
  void writtenBytesOutlastAPause() {
    guard.addWrite(10, true);
    dataBytes += MIB;
    Runnable resume = guard.suspend();
    guard.reset();
    dataBytes += 5 * MIB;
    resume.run();
    assertThat(guard.writtenBytes()).isEqualTo(MIB + 20);
  }

  @Test
  void garbageStopsNoScript() {
    assertThat(write(() -> heap.garbageBytes += MIB)).isEqualTo(2_000);
    assertThat(heap.collections).isLessThan(10);
  }

  @Test
  void aScriptIsNotBlamedForAHeapThatWasAlreadyFull() {
    heap.liveBytes = 2 * BUDGET_BYTES;

    assertThat(write(() -> heap.garbageBytes += MIB)).isEqualTo(2_000);
  }

  @Test
  void oneWriteThatDoesNotFitIsStoppedBeforeItRuns() {
    assertThat(guard.addWrite(400 * MIB, true)).isTrue();
    assertThat(guard.checkExceeded(400L * MIB)).isTrue();
  }

  @Test
  void valuesOutsideTheHeapAreLimitedToo() {
    assertThat(write(() -> dataBytes += MIB)).isBetween(640, 800);
  }

  @Test
  void growingDataStopsSixteenMegabytesBelowTheMemoryLimitOfTheProcess() {
    ledger.setLimit(bytes -> dataBytes + bytes <= 100L * MIB);

    assertThat(write(() -> dataBytes += MIB)).isBetween(80, 85);
  }

  @Test
  void aSmallCommandThatStoresMuchCausesACheck() {
    assertThat(guard.addWrite(30, true)).isFalse();
    dataBytes += 2 * MIB;
    assertThat(guard.addWrite(30, true)).isTrue();
  }

  @Test
  void aScriptThatAllocatesLittleCausesNoCollectionOfAFullHeap() {
    heap.garbageBytes = 2 * BUDGET_BYTES;

    assertThat(guard.checkExceeded(MIB)).isFalse();
    heap.garbageBytes += MIB;
    assertThat(guard.checkExceeded(MIB)).isFalse();
    assertThat(heap.collections).isZero();
  }

  @Test
  void aSuspendedScriptCausesOneCollectionToFindFreedMemory() {
    write(() -> heap.liveBytes += MIB);
    heap.liveBytes -= 20L * MIB;
    heap.garbageBytes += 20L * MIB;

    assertThat(guard.checkFreed(MIB, 10)).isFalse();
    assertThat(guard.checkFreed(MIB, 1_000)).isTrue();
    heap.garbageBytes += 20L * MIB;
    assertThat(guard.checkFreed(MIB, 9_000)).isFalse();
  }

  @Test
  void aScriptThatLetsOthersRunBetweenItsRepliesIsStopped() {
    for (int i = 0; i < 2_000 && !(guard.addReply(MIB / 2) && guard.checkExceeded(0)); i++) {
      heap.liveBytes += MIB / 2;
      Runnable resume = guard.suspend();
      guard.reset();
      resume.run();
    }

    assertThat(heap.liveBytes).isBetween(BUDGET_BYTES, BUDGET_BYTES * 6 / 5);
  }
}
