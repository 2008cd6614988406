package io.vedette.offheap;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PageMemoryTest {
  /** The periodic check alone would run one of these releases per second. */
  @Test
  void aBulkReleaseDoesNotWaitForThePeriodicCheck() {
    assertTimeoutPreemptively(
        Duration.ofSeconds(10),
        () -> {
          for (int i = 0; i < 30; i++) {
            CompletableFuture.runAsync(() -> {}, PageMemory::releaseLater).get();
          }
        });
  }
}
