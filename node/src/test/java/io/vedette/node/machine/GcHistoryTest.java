package io.vedette.node.machine;

import static io.vedette.node.machine.GcHistory.CONFIRMATION_MS;
import static io.vedette.node.machine.GcHistory.PROGRAM_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GcHistoryTest {
  private final GcHistory history = new GcHistory();
  private long nowMs;

  private void collect(boolean isFull, long liveBytes) {
    history.onCollection(new ManagedHeap.Collection(isFull, liveBytes, 0, 0, 1), nowMs);
  }

  private void measureTwice(long liveBytes) {
    collect(true, liveBytes);
    nowMs += CONFIRMATION_MS;
    collect(true, liveBytes);
  }

  @Test
  void onlyAFullCollectionRaisesTheUncountedMemory() {
    history.onCounted(1_000);
    collect(false, PROGRAM_BYTES + 9_000);
    assertThat(history.uncountedBytes()).isZero();
    measureTwice(PROGRAM_BYTES + 1_500);
    assertThat(history.excessBytes()).isEqualTo(500);
    collect(false, PROGRAM_BYTES + 1_200);
    assertThat(history.excessBytes()).isEqualTo(200);
    collect(false, 0);
    assertThat(history.uncountedBytes()).isZero();
  }

  @Test
  void dataDeletedDuringACollectionIsNotUncountedMemory() {
    history.onCounted(1_000);
    history.onCounted(-1_000);
    measureTwice(1_000);
    assertThat(history.uncountedBytes()).isZero();
    measureTwice(1_000);
    assertThat(history.uncountedBytes()).isEqualTo(1_000);
  }

  @Test
  void dataBeingLoadedIsNotUncountedMemory() {
    history.onLoading(true);
    measureTwice(PROGRAM_BYTES + 1_000);
    assertThat(history.loadingBytes()).isEqualTo(1_000);
    history.onCounted(2_000);
    history.onLoading(false);
    assertThat(history.uncountedBytes()).isZero();
    measureTwice(2_500);
    assertThat(history.uncountedBytes()).isEqualTo(500);
  }

  @Test
  void onlyTheLowestMeasurementOfAPeriodCounts() {
    collect(true, 9_000);
    nowMs++;
    collect(true, 100);
    assertThat(history.uncountedBytes()).isZero();
    nowMs = CONFIRMATION_MS;
    collect(true, 9_000);
    assertThat(history.uncountedBytes()).isEqualTo(100);
  }

  @Test
  void freedDataIsOldGarbageOnlyIfItSurvivesYoungCollections() {
    history.onCounted(5_000);
    history.onFreed(1_000);
    collect(false, PROGRAM_BYTES + 5_000);
    history.onFreed(1_000);
    assertThat(history.summarize(nowMs).oldGarbageBytes()).as("reused in place").isZero();

    collect(false, PROGRAM_BYTES + 6_000);
    collect(true, PROGRAM_BYTES + 5_000);
    assertThat(history.summarize(nowMs).oldGarbageBytes()).isZero();
    history.onFreed(800);
    assertThat(history.summarize(nowMs).oldGarbageBytes()).isEqualTo(400);
  }
}
