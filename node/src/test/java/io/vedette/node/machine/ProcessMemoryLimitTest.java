package io.vedette.node.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.machine.ProcessMemoryLimit.Footprint;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProcessMemoryLimitTest {
  private static final long MIB = 1 << 20;

  private Iterator<Footprint> measurements;
  private int collections;
  private final ProcessMemoryLimit limit =
      new ProcessMemoryLimit(512 * MIB, () -> measurements.next(), () -> collections++);

  private void willMeasure(Footprint... footprints) {
    measurements = List.of(footprints).iterator();
  }

  private static Footprint mib(long heap, long heapUsed, long other) {
    return new Footprint(heap * MIB, heapUsed * MIB, other * MIB);
  }

  @Test
  void writesAreRefusedBeforeLargeValuesFailAndResumeWhenTheHeapHasShrunk() {
    willMeasure(mib(360, 30, 100), mib(360, 30, 125), mib(360, 30, 140), mib(60, 30, 140));
    assertThat(limit.checkGrowth(MIB)).isTrue();
    assertThat(limit.isNear()).isFalse();
    assertThat(collections).isZero();

    assertThat(limit.checkGrowth(MIB)).isTrue();
    assertThat(limit.isNear()).isTrue();
    assertThat(collections).isOne();

    assertThat(limit.checkGrowth(MIB)).isFalse();
    limit.tick();
    assertThat(limit.isNear()).isFalse();
  }

  @Test
  void offHeapMemoryExcludesMappedFilesAndTheHeapUnderZgcAndG1() {
    String zgc = "RssAnon:\t  102400 kB\nRssFile:\t  51200 kB\nRssShmem:\t  307200 kB\n";
    String g1 = "RssAnon:\t  409600 kB\nRssFile:\t  51200 kB\nRssShmem:\t  0 kB\n";
    assertThat(ResidentMemory.parse(zgc).bytesOutsideHeap(300 * MIB)).isEqualTo(100 * MIB);
    assertThat(ResidentMemory.parse(g1).bytesOutsideHeap(300 * MIB)).isEqualTo(100 * MIB);
    assertThat(ResidentMemory.parse("").bytesOutsideHeap(300 * MIB)).isZero();
  }

  @Test
  void aWriterStallsUntilGarbageIsCollected() {
    willMeasure(mib(290, 290, 200), mib(290, 285, 200), mib(290, 200, 200));
    limit.checkHeap();
    assertThat(measurements.hasNext()).isFalse();
  }
}
