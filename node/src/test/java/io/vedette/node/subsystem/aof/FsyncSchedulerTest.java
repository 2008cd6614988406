package io.vedette.node.subsystem.aof;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FsyncSchedulerTest {
  private static final long MS = 1_000_000;

  private final FsyncScheduler pacing = new FsyncScheduler();

  @Test
  void appendfsyncAlwaysWritesAndSyncsImmediately() {
    pacing.restart(0);
    pacing.onAppended(10, 0);
    assertThat(next(FsyncPolicy.ALWAYS, 0)).isEqualTo(FsyncScheduler.Step.WRITE);
    assertThat(pacing.syncsWith(10, FsyncPolicy.ALWAYS, true, 0)).isTrue();
  }

  @Test
  void everysecBatchesWritesAndSyncsWithinASecond() {
    pacing.restart(0);
    pacing.onAppended(10, 0);
    assertThat(next(FsyncPolicy.EVERYSEC, MS - 1)).isEqualTo(FsyncScheduler.Step.NOTHING);
    assertThat(pacing.nextTimeNs(FsyncPolicy.EVERYSEC, true)).isEqualTo(MS);
    assertThat(next(FsyncPolicy.EVERYSEC, MS)).isEqualTo(FsyncScheduler.Step.WRITE);
    assertThat(pacing.syncsWith(10, FsyncPolicy.EVERYSEC, true, MS)).isFalse();
    pacing.onWriteStarted(10, false, MS);
    pacing.written(10);
    assertThat(next(FsyncPolicy.EVERYSEC, 799 * MS)).isEqualTo(FsyncScheduler.Step.NOTHING);
    assertThat(pacing.nextTimeNs(FsyncPolicy.EVERYSEC, true)).isEqualTo(800 * MS);
    assertThat(next(FsyncPolicy.EVERYSEC, 800 * MS)).isEqualTo(FsyncScheduler.Step.SYNC);
    pacing.onSyncStarted();
    pacing.onAppended(20, 900 * MS);
    pacing.synced(10);
    assertThat(pacing.nextTimeNs(FsyncPolicy.NO, true)).isEqualTo(901 * MS);
    pacing.onWriteStarted(20, false, 901 * MS);
    pacing.written(20);
    assertThat(pacing.nextTimeNs(FsyncPolicy.EVERYSEC, true))
        .as("the age of what came during the sync")
        .isEqualTo(1700 * MS);
  }

  @Test
  void writesImmediatelyAtTheCoalescingThreshold() {
    pacing.restart(0);
    pacing.onAppended(FsyncScheduler.COALESCE_BYTES - 1, 0);
    assertThat(next(FsyncPolicy.NO, 0)).isEqualTo(FsyncScheduler.Step.NOTHING);
    pacing.onAppended(FsyncScheduler.COALESCE_BYTES, 0);
    assertThat(next(FsyncPolicy.NO, 0)).isEqualTo(FsyncScheduler.Step.WRITE);
  }

  @Test
  void aRequestedSyncStartsImmediatelyRegardlessOfPolicy() {
    pacing.restart(0);
    pacing.onAppended(10, 0);
    pacing.requestSync(10);
    assertThat(next(FsyncPolicy.NO, 0)).isEqualTo(FsyncScheduler.Step.WRITE);
    assertThat(pacing.syncsWith(10, FsyncPolicy.NO, false, 0)).isTrue();
    pacing.onWriteStarted(10, true, 0);
    pacing.written(10);
    pacing.synced(10);
    assertThat(next(FsyncPolicy.NO, 0)).isEqualTo(FsyncScheduler.Step.NOTHING);
  }

  @Test
  void holdsWritersWhenTheDiskIsLateOrFarBehind() {
    pacing.restart(0);
    pacing.onAppended(10, 0);
    assertThat(holds(FsyncPolicy.EVERYSEC, 2000 * MS)).isFalse();
    assertThat(holds(FsyncPolicy.EVERYSEC, 2000 * MS + 1)).isTrue();
    assertThat(holds(FsyncPolicy.NO, 2000 * MS + 1)).isFalse();
    pacing.onAppended(FsyncScheduler.MAX_UNWRITTEN_BYTES + 1, 0);
    assertThat(holds(FsyncPolicy.NO, 0)).isTrue();
  }

  private FsyncScheduler.Step next(FsyncPolicy policy, long nowNs) {
    return pacing.next(policy, true, nowNs);
  }

  private boolean holds(FsyncPolicy policy, long nowNs) {
    return pacing.holdsWrites(policy, true, nowNs);
  }

  @Test
  void bytesBehindABlockThatWasTakenBeforeItWasReportedHaveADeadline() {
    FsyncScheduler early = new FsyncScheduler();
    early.onWriteStarted(10, false, 0);
    early.onAppended(20, 5);
    assertThat(early.nextTimeNs(FsyncPolicy.NO, true)).isEqualTo(5 + FsyncScheduler.COALESCE_NS);
  }
}
