package io.vedette.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.runtime.memory.HeapCapacity;
import org.junit.jupiter.api.Test;

class ProcessMemoryTest {
  private static final long MIB = 1 << 20;

  private final FakeHeap heap = new FakeHeap();
  private final ProcessMemory memory = new ProcessMemory(512 * MIB, heap, () -> 0);

  @Test
  void writesAreRefusedBeforeLargeValuesFailAndResumeWhenTheHeapHasShrunk() {
    heap.willMeasure(360, 30, 100);
    assertThat(memory.checkGrowth(MIB)).isTrue();
    assertThat(memory.verdict().isNearLimit()).isFalse();

    heap.willMeasure(360, 30, 125);
    assertThat(memory.checkGrowth(MIB)).isTrue();
    assertThat(memory.verdict().isNearLimit()).isTrue();
    assertThat(heap.collections()).isZero();

    heap.willMeasure(360, 30, 140);
    assertThat(memory.checkGrowth(1)).isFalse();
    assertThat(heap.collections()).isOne();

    heap.willMeasure(60, 30, 140);
    assertThat(memory.update().isNearLimit()).isFalse();
  }

  @Test
  void aWriterStallsAtTheLimitUntilGarbageIsCollected() {
    heap.willMeasure(290, 290, 200).willMeasure(290, 285, 200).willMeasure(290, 200, 200);
    memory.awaitRoom();
    assertThat(heap.measurements()).isEqualTo(3);
    assertThat(heap.collections()).isPositive();
  }

  @Test
  void aStallEndsEvenIfNoGarbageIsCollected() {
    heap.willMeasure(290, 290, 200);
    memory.awaitRoom();
    assertThat(heap.measurements()).isEqualTo(100);
  }

  @Test
  void aBudgetAloneStallsNoThread() {
    ProcessMemory unlimited = new ProcessMemory(0, heap, () -> 0);
    unlimited.setBudget(new HeapCapacity(100 * MIB));
    heap.willMeasure(10, 10, 100).willMeasure(900, 900, 100);
    unlimited.update();
    assertThat(unlimited.update().isOverBudget()).isTrue();
    unlimited.awaitRoom();
    assertThat(heap.measurements()).isEqualTo(2);
  }

  @Test
  void offHeapMemoryExcludesMappedFilesAndTheHeapUnderZgcAndG1() {
    String zgc = "RssAnon:\t  102400 kB\nRssFile:\t  51200 kB\nRssShmem:\t  307200 kB\n";
    String g1 = "RssAnon:\t  409600 kB\nRssFile:\t  51200 kB\nRssShmem:\t  0 kB\n";
    assertThat(ResidentMemory.parse(zgc).bytesOutsideHeap(300 * MIB)).isEqualTo(100 * MIB);
    assertThat(ResidentMemory.parse(g1).bytesOutsideHeap(300 * MIB)).isEqualTo(100 * MIB);
    assertThat(ResidentMemory.parse("").bytesOutsideHeap(300 * MIB)).isZero();
  }
}
