package io.vedette.node.subsystem.aof;

import static io.vedette.node.subsystem.aof.GroupCommitWindow.GAP_NS;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupCommitWindowTest {
  private static final long FSYNC_NS = 400_000;

  private final GroupCommitWindow window = new GroupCommitWindow();
  private long nowNs;
  private long held;
  private long released;

  @Test
  void aLoneClientNeverWaits() {
    for (int i = 0; i < 10; i++) {
      write(1);
      assertThat(delayNs()).isZero();
      sync(0);
      release(1);
    }
  }

  @Test
  void waitsForTheClientsThatTheConfirmationReleases() {
    write(8);
    sync(2);
    assertThat(delayNs()).isEqualTo(2 * FSYNC_NS);
    nowNs += GAP_NS;
    release(8);
    assertThat(delayNs()).isEqualTo(2 * FSYNC_NS - GAP_NS);
    write(7);
    assertThat(delayNs()).isEqualTo(GAP_NS);
    write(1);
    assertThat(delayNs()).isZero();
  }

  @Test
  void continuesWithoutTheConfirmation() {
    write(8);
    sync(2);
    nowNs += delayNs();
    assertThat(delayNs()).isZero();
  }

  @Test
  void forgetsClientsThatDoNotReturn() {
    write(10);
    sync(0);
    release(10);
    nowNs += 1_000_000_000;
    write(1);
    assertThat(delayNs()).isEqualTo(GAP_NS);
    nowNs += GAP_NS;
    assertThat(delayNs()).isZero();
    sync(0);
    release(1);
    write(1);
    assertThat(delayNs()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"50000,100000", "400000,800000", "5000000,1500000"})
  void closesAtTheLimitDespiteNewWrites(long fsyncNs, long limitNs) {
    write(1_000);
    window.onBlockTaken(nowNs);
    nowNs += fsyncNs;
    window.onDiskFree(nowNs);
    release(1_000);
    long startNs = nowNs;
    for (write(1); delayNs() > 0; write(1)) {
      nowNs += 10_000;
    }
    assertThat(nowNs - startNs).isEqualTo(limitNs);
  }

  @Test
  void rarelyWaitsWhileWritesAlsoArriveDuringTheFsync() {
    write(5);
    sync(5);
    for (int i = 0; i < RetryThrottle.MAX_CONSECUTIVE_FAILURES; i++) {
      assertThat(runGroup(5)).isTrue();
    }
    int waits = 0;
    for (int i = 0; i < 10 * RetryThrottle.TRY_EVERY; i++) {
      waits += runGroup(5) ? 1 : 0;
    }
    assertThat(waits).isEqualTo(10);

    for (int i = 0; i < RetryThrottle.TRY_EVERY; i++) {
      runGroup(0);
    }
    assertThat(runGroup(0)).isTrue();
  }

  /** Returns whether the group waits. If so, five writes arrive in the time of one fsync. */
  private boolean runGroup(int writesDuringFsync) {
    release(held - released);
    write(1);
    boolean waits = delayNs() > 0;
    nowNs += FSYNC_NS;
    write(5);
    sync(writesDuringFsync);
    return waits;
  }

  private long delayNs() {
    window.openIfUseful(nowNs);
    return window.delayNs(nowNs);
  }

  private void write(int count) {
    held += count;
    window.onReplies(held, released, nowNs);
  }

  private void release(long count) {
    released += count;
    window.onReplies(held, released, nowNs);
  }

  private void sync(int writesMeanwhile) {
    window.onBlockTaken(nowNs);
    write(writesMeanwhile);
    nowNs += FSYNC_NS;
    window.onDiskFree(nowNs);
  }
}
