package io.vedette.node.engine.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.resp.CommandBatch;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchPoolTest {
  private static final int LONG_BYTES = 1024 * 1024;

  private final BatchPool pool = new BatchPool();

  @Test
  void theBufferOfALargeCommandIsReused() {
    CommandBatch first = pool.take();
    first.reserve(LONG_BYTES);
    pool.returnToPool(first);
    CommandBatch second = pool.take();
    assertThat(second.bytes()).hasSizeGreaterThanOrEqualTo(LONG_BYTES);
    assertThat(second.bufferedBytes()).isZero();
  }

  @Test
  void manyLongCommandsLeaveLittleMemoryBehind() {
    for (int round = 0; round < 2; round++) {
      List<CommandBatch> taken = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        CommandBatch batch = pool.take();
        batch.reserve(LONG_BYTES);
        taken.add(batch);
      }
      taken.forEach(pool::returnToPool);
    }
    long heldBytes = 0;
    for (int i = 0; i < 100; i++) {
      heldBytes += pool.take().heldBytes();
    }
    assertThat(heldBytes).isBetween((long) LONG_BYTES, BatchPool.maxLargeBytes() + 1_000_000L);
  }
}
