package io.vedette.node.warmup;

import static io.vedette.node.warmup.WarmUpPolicy.Decision.RUN;
import static io.vedette.node.warmup.WarmUpPolicy.Decision.STOP;
import static io.vedette.node.warmup.WarmUpPolicy.Decision.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarmUpPolicyTest {
  private static final long STEP_MS = 100;

  private WarmUpPolicy policy = new WarmUpPolicy(WarmUpPolicy.MIN_FREE_BYTES, CpuQuota.NONE, 0);
  private long cpuMs;
  private long nowMs;
  private long operations;
  private long commandsPerSecond;
  private long idleMs;
  private boolean hasIdleCpu = true;
  private boolean isSettled = true;
  private boolean isShuttingDown;
  private long freeBytes = WarmUpPolicy.MIN_FREE_BYTES;

  private List<WarmUpPolicy.Decision> pass(long durationMs, long operationsPerStep) {
    List<WarmUpPolicy.Decision> decisions = new ArrayList<>();
    for (long passedMs = 0; passedMs < durationMs; passedMs += STEP_MS) {
      nowMs += STEP_MS;
      idleMs += hasIdleCpu ? STEP_MS : 0;
      operations += operationsPerStep;
      decisions.add(
          policy.decide(
              new WarmUpPolicy.Sample(
                  operations,
                  commandsPerSecond,
                  isSettled,
                  isShuttingDown,
                  freeBytes,
                  idleMs,
                  cpuMs),
              nowMs));
      cpuMs += decisions.getLast() == RUN ? STEP_MS : 0;
    }
    return decisions.stream().distinct().toList();
  }

  @Test
  void runsDespiteHealthChecksAndStopsForRealLoad() {
    assertThat(pass(20_000, 2)).containsExactly(WAIT, RUN);
    assertThat(pass(STEP_MS, 100)).containsExactly(STOP);
  }

  @Test
  void loadPostponesTheStart() {
    assertThat(pass(20_000, 10)).containsExactly(WAIT);
    assertThat(pass(WarmUpPolicy.QUIET_MS + 1_000, 0)).containsExactly(WAIT, RUN);
  }

  @Test
  void neverStartsAfterRealLoadHasWarmedTheProcess() {
    assertThat(pass(20_000, 1_000)).containsExactly(WAIT, STOP);
    assertThat(pass(20_000, 0)).containsExactly(STOP);
  }

  @Test
  void commandsThatChangeNoKeyAreLoadToo() {
    commandsPerSecond = 1_000;
    assertThat(pass(20_000, 0)).containsExactly(WAIT);
  }

  @Test
  void pausesDuringAFailover() {
    assertThat(pass(WarmUpPolicy.QUIET_MS + 1_000, 0)).endsWith(RUN);
    isSettled = false;
    assertThat(pass(WarmUpPolicy.QUIET_MS + 1_000, 0)).containsExactly(WAIT);
    isSettled = true;
    assertThat(pass(WarmUpPolicy.QUIET_MS + 1_000, 0)).containsExactly(WAIT, RUN);
  }

  @Test
  void waitsALimitedTimeForAnIdleCpu() {
    hasIdleCpu = false;
    assertThat(pass(WarmUpPolicy.MAX_CPU_WAIT_MS - STEP_MS, 0)).containsExactly(WAIT);
    assertThat(pass(WarmUpPolicy.QUIET_MS + 1_000, 0)).containsExactly(RUN);
  }

  @Test
  void neverStartsWithLittleFreeMemory() {
    freeBytes--;
    assertThat(pass(WarmUpPolicy.QUIET_MS + 1_000, 0)).containsExactly(STOP);
  }

  @Test
  void usesHalfOfACpuQuota() {
    policy = new WarmUpPolicy(WarmUpPolicy.MIN_FREE_BYTES, 0.5, 0);
    pass(WarmUpPolicy.QUIET_MS + 40_000, 0);
    assertThat(cpuMs).isBetween(9_500L, 10_500L);
  }

  @Test
  void stopsAtShutdown() {
    assertThat(pass(WarmUpPolicy.QUIET_MS + 1_000, 0)).endsWith(RUN);
    isShuttingDown = true;
    assertThat(pass(STEP_MS, 0)).containsExactly(STOP);
  }

  @Test
  void givesUpAtTheDeadline() {
    isSettled = false;
    assertThat(pass(WarmUpPolicy.MAX_DURATION_MS, 0)).containsExactly(WAIT, STOP);
  }

  @Test
  void theScratchFailoverRunsUnderLoadButNeedsASettledNodeWithFreeMemory() {
    assertThat(decideFailoverUnderLoad(false, freeBytes)).isEqualTo(WAIT);
    assertThat(decideFailoverUnderLoad(true, freeBytes)).isEqualTo(RUN);
    assertThat(decideFailoverUnderLoad(true, freeBytes - 1)).isEqualTo(STOP);
  }

  private WarmUpPolicy.Decision decideFailoverUnderLoad(boolean settled, long free) {
    return policy.decideFailover(
        new WarmUpPolicy.Sample(1_000_000, 1_000, settled, false, free, 0, 0), 0);
  }
}
