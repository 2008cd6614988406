package io.vedette.node.subsystem.aof;

import static io.vedette.node.subsystem.aof.LoopWritePolicy.BACKOFF_FACTOR;
import static io.vedette.node.subsystem.aof.LoopWritePolicy.BLOCKED_NS;
import static io.vedette.node.subsystem.aof.LoopWritePolicy.MAX_BLOCK_BYTES;
import static io.vedette.node.subsystem.aof.LoopWritePolicy.SLOW_NS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class LoopWritePolicyTest {
  private static final long FAST_NS = 10_000;

  private final LoopWritePolicy policy = new LoopWritePolicy();
  private long nowNs;

  /** Returns whether the write runs on the loop. */
  private boolean write(long tookNs) {
    boolean isOnLoop = policy.allows(100);
    policy.onWritten(100, nowNs, nowNs + tookNs);
    nowNs += tookNs;
    return isOnLoop;
  }

  @Test
  void onlySmallBlocksOnADiskKnownToBeFastUseTheLoop() {
    assertThat(LongStream.of(FAST_NS, SLOW_NS, FAST_NS).mapToObj(this::write))
        .containsExactly(false, true, true);
    assertThat(policy.allows(MAX_BLOCK_BYTES + 1)).isFalse();
  }

  @Test
  void aDiskThatStaysSlowDelaysTheLoopOnlyTwice() {
    write(FAST_NS);
    assertThat(LongStream.generate(() -> SLOW_NS).limit(1_000).filter(this::write)).hasSize(2);
  }

  @Test
  void afterABlockedWriteTheDiskThreadTakesOverUntilItSeesARecovery() {
    write(FAST_NS);
    assertThat(LongStream.of(BLOCKED_NS, FAST_NS, FAST_NS).mapToObj(this::write))
        .containsExactly(true, false, false);
    nowNs += BACKOFF_FACTOR * BLOCKED_NS;
    assertThat(LongStream.of(FAST_NS, FAST_NS).mapToObj(this::write)).containsExactly(false, true);
  }
}
