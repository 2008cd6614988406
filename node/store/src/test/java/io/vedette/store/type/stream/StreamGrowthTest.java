package io.vedette.store.type.stream;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.type.stream.entry.EntryFields;
import io.vedette.store.type.stream.entry.StreamId;
import java.lang.management.ManagementFactory;
import org.junit.jupiter.api.Test;

class StreamGrowthTest {
  /** One field and its value, of 100 bytes each. */
  private record Fields(byte[] bytes) implements EntryFields {
    @Override
    public int count() {
      return 1;
    }

    @Override
    public int offset(int index) {
      return 0;
    }

    @Override
    public int length(int index) {
      return bytes.length;
    }
  }

  @Test
  void aGrowingStreamLeavesLittleGarbage() {
    StreamValue stream = new StreamValue();
    PackedLimits limits = new PackedLimits();
    Fields fields = new Fields(new byte[100]);
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long beforeBytes = threads.getCurrentThreadAllocatedBytes();
    for (int i = 1; i <= 100_000; i++) {
      stream.append(new StreamId(i, 0), fields, limits);
    }
    assertThat(threads.getCurrentThreadAllocatedBytes() - beforeBytes)
        .isLessThan(stream.memoryBytes() * 3 / 2);
  }
}
