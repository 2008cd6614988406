package io.vedette.node.subsystem.aof;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.DiskHealth;
import io.vedette.node.log.ReplicationLog;
import io.vedette.protocol.aof.AofAnnotation;
import java.util.ArrayDeque;
import org.junit.jupiter.api.Test;

/** An append-only file whose disk has no space for a while. */
class FullDiskTest {
  private static final long STEP_NS = 100_000_000;

  private final AofSettings settings = new AofSettings(null, "test");
  private final ReplicationLog log = new ReplicationLog(0, 0);
  private final FakeAofDisk disk = new FakeAofDisk();
  private final Surroundings around = new Surroundings();
  private final AppendOnlyFile aof =
      new AppendOnlyFile(settings, log, around, around, around, around);
  private FakeAofDisk.Fate fate = FakeAofDisk.Fate.SUCCEEDS;
  private int timers;

  private void begin(FsyncPolicy policy) {
    settings.enabled = true;
    settings.policy = policy;
    aof.start();
    run(1000);
    assertThat(aof.isManifestCommitted()).isTrue();
  }

  @Test
  void writesAreRefusedImmediatelyWhileTheDiskIsFull() {
    begin(FsyncPolicy.EVERYSEC);
    fate = FakeAofDisk.Fate.CANNOT_WRITE;
    write();
    run(200);
    for (int i = 0; i < 50; i++) {
      assertThat(aof.writeRefusal().reply()).startsWith("MISCONF").contains("No space left");
      assertThat(aof.holdsClients()).isFalse();
      run(100);
    }
    // The replication stream is paused, because it would otherwise fill the memory.
    assertThat(aof.pausesReplication()).isTrue();
    fate = FakeAofDisk.Fate.SUCCEEDS;
    run(1000);
    assertThat(aof.writeRefusal()).isNull();
    assertThat(aof.holdsClients()).isFalse();
    assertThat(aof.pausesReplication()).isFalse();
    assertThat(aof.durableOffset()).isEqualTo(log.offset());
  }

  @Test
  void allWritesBeforeAnFsyncShareOneTimer() {
    begin(FsyncPolicy.EVERYSEC);
    aof.onWakeUp();
    timers = 0;
    for (int i = 0; i < 100; i++) {
      log.appendRaw(new byte[10], 0, 10);
      aof.requestWrite(log.offset());
      aof.afterBatch();
      aof.onWakeUp();
      around.answer();
      assertThat(aof.storedOffset()).isEqualTo(log.offset());
    }
    assertThat(timers).isEqualTo(1);
  }

  @Test
  void aSlowDiskCausesBackpressureInsteadOfErrors() {
    begin(FsyncPolicy.EVERYSEC);
    write();
    for (int i = 0; i < 30; i++) {
      around.nowNs += STEP_NS;
      aof.tick();
    }
    assertThat(aof.writeRefusal()).isNull();
    assertThat(aof.holdsClients()).isTrue();
  }

  @Test
  void eachFsyncOfARewriteHasItsOwnDeadline() {
    settings.refusesWhileHung = true;
    begin(FsyncPolicy.EVERYSEC);
    aof.requestRewrite();
    aof.afterBatch();
    assertThat(around.submitted.element().task()).isInstanceOf(AofTask.Increment.class);
    for (int i = 1; i < 150; i++) {
      around.nowNs += STEP_NS;
      around.fsyncs = i / 30;
      aof.tick();
      assertThat(aof.writeRefusal()).isNull();
    }
    assertThat(aof.extendTimeoutMs(5_000)).isGreaterThan(15_000);
  }

  @Test
  void aLargeWriteStallsOnlyWhenItStopsMakingProgress() {
    begin(FsyncPolicy.EVERYSEC);
    log.appendRaw(new byte[1 << 20], 0, 1 << 20);
    aof.afterBatch();
    for (int i = 0; i < 50; i++) {
      around.nowNs += STEP_NS;
      around.parts++;
      aof.tick();
      assertThat(aof.diskHealth()).isEqualTo(DiskHealth.OK);
    }
    for (int i = 0; i < 25; i++) {
      around.nowNs += STEP_NS;
      aof.tick();
    }
    assertThat(aof.diskHealth()).isEqualTo(DiskHealth.STALLED);
  }

  /** Until the first file exists, a crash would lose all writes, however old. */
  @Test
  void writesWaitForTheFirstFile() {
    settings.enabled = true;
    settings.policy = FsyncPolicy.EVERYSEC;
    aof.start();
    for (int i = 0; i < 30; i++) {
      assertThat(aof.holdsClients()).as("after %d ms", 100 * i).isTrue();
      around.nowNs += STEP_NS;
      aof.tick();
    }
    run(1000);
    assertThat(aof.isManifestCommitted()).isTrue();
    assertThat(aof.holdsClients()).isFalse();
  }

  @Test
  void writesNeedingDiskConfirmationWaitForTheFirstAofFile() {
    settings.enabled = true;
    settings.policy = FsyncPolicy.ALWAYS;
    settings.isForConfirmations = true;
    aof.start();
    assertThat(aof.holdsClients()).isTrue();
    run(1000);
    assertThat(aof.holdsClients()).isFalse();
  }

  @Test
  void aFullDiskFailsWaitingWritesAtOnce() {
    begin(FsyncPolicy.ALWAYS);
    int before = around.losses;
    fate = FakeAofDisk.Fate.CANNOT_WRITE;
    write();
    run(1000);
    assertThat(around.losses).isEqualTo(before + 1);
    fate = FakeAofDisk.Fate.SUCCEEDS;
    run(1000);
    assertThat(aof.durableOffset()).isEqualTo(log.offset());
  }

  @Test
  void aNewEpochIsWrittenAlthoughTheNextFileCannotBeCreated() {
    begin(FsyncPolicy.NO);
    aof.historyChanged();
    aof.requestRewrite();
    aof.afterBatch();
    fate = FakeAofDisk.Fate.CANNOT_WRITE;
    run(100);
    fate = FakeAofDisk.Fate.SUCCEEDS;
    write();
    run(1000);
    assertThat(aof.storedOffset()).isEqualTo(log.offset());
  }

  @Test
  void aCopyThatIsPromotedAfterAFullResyncHoldsWritesUntilItHasAFile() {
    begin(FsyncPolicy.EVERYSEC);
    around.isReplica = true;
    aof.historyReplaced();
    run(100);
    assertThat(aof.holdsClients()).as("a replica refuses writes at once").isFalse();
    around.isReplica = false;
    assertThat(aof.holdsClients()).isTrue();
    run(1000);
    assertThat(aof.holdsClients()).isFalse();
  }

  @Test
  void anAutomaticRewriteStartsAfterTheFsyncOfALargeWrite() {
    begin(FsyncPolicy.NO);
    settings.rewriteMinBytes = 1;
    log.appendRaw(new byte[10 << 20], 0, 10 << 20);
    aof.afterBatch();
    around.answer();
    aof.afterBatch();
    assertThat(around.submitted.element().task()).isInstanceOf(AofTask.Sync.class);
    run(100);
    assertThat(aof.isRewriting()).isTrue();
  }

  @Test
  void continuousFsyncsDoNotPostponeARewrite() {
    around.isReplica = true;
    begin(FsyncPolicy.ALWAYS);
    write();
    aof.onWakeUp();
    aof.requestRewrite();
    for (int i = 0; i < 10; i++) {
      write();
      around.answerNext();
      aof.afterBatch();
    }
    assertThat(aof.isRewriting()).isTrue();
  }

  @Test
  void anAutomaticRewriteWaitsUntilTheReserveIsRestored() {
    begin(FsyncPolicy.EVERYSEC);
    releaseReserve();
    settings.rewriteMinBytes = 1;
    write();
    run(2000);
    assertThat(aof.rewrite().completed()).isZero();
    assertThat(aof.durableOffset()).isEqualTo(log.offset());
    disk.setReserveReleased(false);
    run(1000);
    assertThat(aof.rewrite().completed()).isOne();
  }

  @Test
  void aRunningRewriteFailsWhenTheReserveIsReleased() {
    begin(FsyncPolicy.EVERYSEC);
    around.isSnapshotSlow = true;
    aof.requestRewrite();
    run(500);
    assertThat(around.isBusy()).isTrue();
    releaseReserve();
    assertThat(around.isBusy()).as("the base file is still being written").isFalse();
    assertThat(aof.rewrite().lastFailed()).isTrue();
    assertThat(disk.writtenOffset()).isEqualTo(log.offset());
  }

  @Test
  void anOperatorCanRewriteTheFileToFreeAFullDisk() {
    begin(FsyncPolicy.EVERYSEC);
    releaseReserve();
    aof.requestRewrite();
    run(1000);
    assertThat(aof.rewrite().completed()).isOne();
  }

  private void releaseReserve() {
    disk.setReserveReleased(true);
    write();
    run(500);
    assertThat(aof.writeRefusal()).isNotNull();
  }

  private void write() {
    log.appendRaw(new byte[100], 0, 100);
    aof.afterBatch();
  }

  /** Advances the clock and completes disk tasks. */
  private void run(int ms) {
    for (long endNs = around.nowNs + ms * 1_000_000L; around.nowNs < endNs; ) {
      around.nowNs += STEP_NS;
      around.answer();
      aof.tick();
      aof.afterBatch();
    }
  }

  private final class Surroundings implements AofContext, AofDisk, AofListener, BaseSnapshots {
    private record Submitted(long chain, AofTask task) {}

    private final ArrayDeque<Submitted> submitted = new ArrayDeque<>();
    private Runnable snapshot;
    private long nowNs = 1_000_000_000;
    private int losses;
    private long fsyncs;
    long parts;
    private boolean isSnapshotSlow;
    private boolean isReplica;

    void answerNext() {
      Submitted next = submitted.remove();
      AofTaskResult result = disk.run(next.chain, next.task, fate);
      if (result.separateSync() != null) {
        submit(next.chain, result.separateSync());
      }
      aof.done(result);
    }

    void answer() {
      while (!submitted.isEmpty()) {
        answerNext();
      }
      if (snapshot != null && !isSnapshotSlow) {
        Runnable done = snapshot;
        snapshot = null;
        done.run();
      }
    }

    @Override
    public void submit(long chain, AofTask task) {
      submitted.add(new Submitted(chain, task));
    }

    @Override
    public void submitCheck(long chain, AofTask.Check check) {
      // These files never go missing.
    }

    @Override
    public boolean submitAndAwait(long chain, AofTask task, long maxNs) {
      submit(chain, task);
      return false;
    }

    @Override
    public long writtenParts() {
      return parts;
    }

    @Override
    public long completedFsyncs() {
      return fsyncs;
    }

    @Override
    public void wakeAfter(long delayNs) {
      timers += delayNs > 0 ? 1 : 0;
    }

    @Override
    public void onDurable(long offset) {
      assertThat(offset).isLessThanOrEqualTo(disk.safeOffset());
    }

    @Override
    public void onStored() {
      // These tests check only what is durable.
    }

    @Override
    public long awaitedOffset() {
      return 0;
    }

    @Override
    public void onDurabilityLost() {
      losses++;
    }

    @Override
    public void onDisabled() {
      throw new AssertionError("nobody did that");
    }

    @Override
    public void logInfo(String text) {
      assertThat(text).isNotEmpty();
    }

    @Override
    public void warn(String text) {
      assertThat(text).contains("No space left");
    }

    @Override
    public AofAnnotation.History history() {
      return new AofAnnotation.History(
          "1".repeat(40), log.offset(), AofAnnotation.NO_ID, AofAnnotation.NO_OFFSET, 1, 0);
    }

    @Override
    public void forceSelect() {
      // This test's stream does not select databases.
    }

    @Override
    public boolean isReplica() {
      return isReplica;
    }

    @Override
    public boolean isSaving() {
      return false;
    }

    @Override
    public boolean awaitsReplicas() {
      return false;
    }

    @Override
    public long totalHeldWrites() {
      return 0;
    }

    @Override
    public long totalReleasedWrites() {
      return 0;
    }

    @Override
    public void onGroupClosed() {}

    @Override
    public int heldReplies() {
      return 0;
    }

    @Override
    public long nowNs() {
      return nowNs;
    }

    @Override
    public long unixSeconds() {
      return nowNs / 1_000_000_000;
    }

    @Override
    public boolean begin(String file, Listener listener) {
      long offset = log.offset();
      snapshot =
          () -> {
            disk.baseWritten(file, offset);
            listener.completed(100);
          };
      return true;
    }

    @Override
    public void cancel() {
      snapshot = null;
    }

    @Override
    public boolean isBusy() {
      return snapshot != null;
    }
  }
}
