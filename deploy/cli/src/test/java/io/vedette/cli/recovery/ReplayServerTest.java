package io.vedette.cli.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.backup.BackupException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class ReplayServerTest {
  private static final Duration STALL = Duration.ofMillis(100);

  @Test
  void aLoadMayTakeLongWhileItMakesProgress() {
    AtomicLong polls = new AtomicLong();
    LongSupplier slow = () -> polls.incrementAndGet() > 20 ? Long.MAX_VALUE : polls.get() / 2;
    assertThat(ReplayServer.awaitLoad(slow, () -> true, STALL)).isEmpty();
  }

  @Test
  void aStuckOrDeadServerIsNoticed() {
    assertThat(ReplayServer.awaitLoad(() -> 7, () -> true, STALL))
        .get()
        .asString()
        .contains("no progress");
    assertThat(ReplayServer.awaitLoad(() -> -1, () -> false, Duration.ofDays(1)))
        .contains("exited");
  }

  @Test
  void aShardThatDoesNotFitInMemoryIsRefused() throws BackupException {
    ReplayMemory memory = new ReplayMemory(4L << 30, 1L << 30);
    memory.require("shard-0", 600L << 20);
    assertThat(memory.isExhausted()).isFalse();
    assertThat(new ReplayMemory(4L << 30, 50L << 20).isExhausted()).isTrue();
    assertThatThrownBy(() -> memory.require("shard-0", 800L << 20))
        .hasMessageContaining("shard-0 needs about 1,200 MB of memory, but only 1,024 MB");
  }

  @Test
  void aCounterThatRestartsWithTheNextFileIsProgress() {
    long startNs = System.nanoTime();
    AtomicLong polls = new AtomicLong();
    LongSupplier restarting =
        () -> {
          if (System.nanoTime() - startNs > 4 * STALL.toNanos()) {
            return Long.MAX_VALUE;
          }
          return polls.incrementAndGet() == 1 ? 1L << 50 : polls.get();
        };
    assertThat(ReplayServer.awaitLoad(restarting, () -> true, STALL)).isEmpty();
  }
}
