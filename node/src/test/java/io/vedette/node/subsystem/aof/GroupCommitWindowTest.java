package io.vedette.node.subsystem.aof;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class GroupCommitWindowTest {
  private static final long US = 1_000;

  private final GroupCommitWindow gathering = new GroupCommitWindow();

  @Test
  void waitsForAllPreviousWriters() {
    gathering.begin(10, 2, 0);

    assertThat(gathering.waits(2, 0)).isTrue();
    assertThat(gathering.waits(9, 50 * US)).isTrue();
    assertThat(gathering.isComplete(10)).isTrue();
    assertThat(gathering.waits(10, 60 * US)).isFalse();
    assertThat(gathering.isOn()).isFalse();
  }

  @Test
  void endsWhenNoMoreWritesArrive() {
    gathering.begin(10, 2, 0);
    assertThat(gathering.waits(5, 100 * US)).isTrue();
    assertThat(gathering.recheckDelayNs(100 * US)).isEqualTo(GroupCommitWindow.GAP_NS);

    assertThat(gathering.waits(5, 100 * US + GroupCommitWindow.GAP_NS - 1)).isTrue();
    assertThat(gathering.waits(5, 100 * US + GroupCommitWindow.GAP_NS)).isFalse();
  }

  @Test
  void endsAtTheDeadlineDespiteNewWrites() {
    gathering.begin(1_000, 0, 0);
    int come = 0;
    long nowNs = 0;
    while (gathering.waits(++come, nowNs)) {
      nowNs += GroupCommitWindow.GAP_NS / 2;
    }

    assertThat(nowNs).isEqualTo(GroupCommitWindow.MAX_NS);
  }

  @Test
  void doesNotWaitForFewerThanTwoWriters() {
    gathering.begin(10, 10, 0);
    assertThat(gathering.isOn()).isFalse();

    gathering.begin(1, 0, 0);
    assertThat(gathering.isOn()).isFalse();
  }

  @Test
  void rarelyWaitsIfWaitingGathersFewWrites() {
    for (int i = 0; i < RetryThrottle.MAX_CONSECUTIVE_FAILURES; i++) {
      attempt(4);
    }

    int waited = 0;
    for (int i = 0; i < 10 * RetryThrottle.TRY_EVERY; i++) {
      waited += attempt(4) ? 1 : 0;
    }
    assertThat(waited).isEqualTo(10);
  }

  @Test
  void resumesWaitingOnceItGathersEnoughWrites() {
    for (int i = 0; i < RetryThrottle.MAX_CONSECUTIVE_FAILURES; i++) {
      attempt(4);
    }
    while (!gathering.isOn()) {
      gathering.begin(10, 2, 0);
    }
    gathering.waits(8, 0);
    assertThat(gathering.waits(8, GroupCommitWindow.GAP_NS)).isFalse();

    gathering.begin(10, 2, 0);
    assertThat(gathering.isOn()).isTrue();
  }

  /** Simulates one group commit with this many held replies; returns whether it waited. */
  private boolean attempt(int come) {
    gathering.begin(10, 2, 0);
    boolean waited = gathering.isOn();
    gathering.waits(come, 0);
    gathering.waits(come, GroupCommitWindow.GAP_NS);
    return waited;
  }
}
