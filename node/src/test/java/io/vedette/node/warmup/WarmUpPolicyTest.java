package io.vedette.node.warmup;

import static io.vedette.node.warmup.WarmUpPolicy.Decision.RUN;
import static io.vedette.node.warmup.WarmUpPolicy.Decision.STOP;
import static io.vedette.node.warmup.WarmUpPolicy.Decision.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.process.CpuQuota;
import io.vedette.runtime.process.QuietPeriod;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

class WarmUpPolicyTest {
  private static final long STEP_MS = 100;
  private static final long QUIET_MS = QuietPeriod.CLUSTER_MS;
  private static final long MAX_WAIT_MS = QuietPeriod.BUSY_FACTOR * QUIET_MS;

  private WarmUpPolicy policy = createPolicy(CpuQuota.NONE);
  private BiFunction<WarmUpPolicy.Sample, Long, WarmUpPolicy.Decision> rule =
      (sample, atMs) -> policy.decide(sample, atMs);
  private TopologyVersion topology = TopologyVersion.NONE;
  private long cpuMs;
  private long nowMs;
  private long operations;
  private long commandsPerSecond;
  private long idleMs;
  private boolean hasIdleCpu = true;
  private boolean isSettled = true;
  private boolean isShuttingDown;
  private long freeBytes = WarmUpPolicy.MIN_FREE_BYTES;

  private static WarmUpPolicy createPolicy(double quotaCpus) {
    return new WarmUpPolicy(
        new QuietPeriod(QUIET_MS, 2, 0, 0), WarmUpPolicy.MIN_FREE_BYTES, quotaCpus, 0);
  }

  private List<WarmUpPolicy.Decision> pass(long durationMs, long operationsPerStep) {
    List<WarmUpPolicy.Decision> decisions = new ArrayList<>();
    for (long passedMs = 0; passedMs < durationMs; passedMs += STEP_MS) {
      nowMs += STEP_MS;
      idleMs += hasIdleCpu ? STEP_MS * 3 / 2 : STEP_MS / 2;
      operations += operationsPerStep;
      decisions.add(
          rule.apply(
              new WarmUpPolicy.Sample(
                  operations,
                  commandsPerSecond,
                  isSettled,
                  topology,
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
    assertThat(pass(QUIET_MS + 1_000, 0)).containsExactly(WAIT, RUN);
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
    assertThat(pass(QUIET_MS + 1_000, 0)).endsWith(RUN);
    isSettled = false;
    assertThat(pass(QUIET_MS + 1_000, 0)).containsExactly(WAIT);
    isSettled = true;
    assertThat(pass(QUIET_MS + 1_000, 0)).containsExactly(WAIT, RUN);
  }

  @Test
  void waitsALimitedTimeForAnIdleCpu() {
    hasIdleCpu = false;
    assertThat(pass(MAX_WAIT_MS - STEP_MS, 0)).containsExactly(WAIT);
    assertThat(pass(QUIET_MS + 1_000, 0)).containsExactly(RUN);
  }

  @Test
  void aToolOrAStartingMemberPostponesTheStart() {
    assertThat(pass(QUIET_MS - 3_000, 0)).containsExactly(WAIT);
    hasIdleCpu = false;
    assertThat(pass(1_000, 0)).containsExactly(WAIT);
    hasIdleCpu = true;
    assertThat(pass(QUIET_MS - STEP_MS, 0)).containsExactly(WAIT);
    assertThat(pass(STEP_MS, 0)).containsExactly(RUN);
    hasIdleCpu = false;
    assertThat(pass(MAX_WAIT_MS, 0)).as("its own CPU time does not pause it").containsExactly(RUN);
  }

  @Test
  void pausesWhenAMemberFailsAndResumesWithoutIt() {
    assertThat(pass(QUIET_MS + 1_000, 0)).endsWith(RUN);
    topology = new TopologyVersion(1, 1);
    assertThat(pass(QUIET_MS, 0)).containsExactly(WAIT);
    assertThat(pass(2_000, 0)).endsWith(RUN);
  }

  @Test
  void neverStartsWithLittleFreeMemory() {
    freeBytes--;
    assertThat(pass(QUIET_MS + 1_000, 0)).containsExactly(STOP);
  }

  @Test
  void usesHalfOfACpuQuota() {
    policy = createPolicy(0.5);
    pass(QUIET_MS + 40_000, 0);
    assertThat(cpuMs).isBetween(9_500L, 10_500L);
  }

  @Test
  void stopsAtShutdown() {
    assertThat(pass(QUIET_MS + 1_000, 0)).endsWith(RUN);
    isShuttingDown = true;
    assertThat(pass(STEP_MS, 0)).containsExactly(STOP);
  }

  @Test
  void givesUpAtTheDeadline() {
    isSettled = false;
    assertThat(pass(WarmUpPolicy.MAX_DURATION_MS, 0)).containsExactly(WAIT, STOP);
  }

  @Test
  void theScratchFailoverWaitsForASettledNodeAndAQuietMachine() {
    rule = policy::decideFailover;
    isSettled = false;
    assertThat(pass(MAX_WAIT_MS, 0)).containsExactly(WAIT);
    isSettled = true;
    assertThat(pass(QUIET_MS - STEP_MS, 0)).containsExactly(WAIT);
    assertThat(pass(STEP_MS, 0)).containsExactly(RUN);
    freeBytes--;
    assertThat(pass(STEP_MS, 0)).containsExactly(STOP);
  }

  @Test
  void theScratchFailoverRunsLateUnderLoad() {
    rule = policy::decideFailover;
    assertThat(pass(MAX_WAIT_MS - STEP_MS, 1_000)).containsExactly(WAIT);
    assertThat(pass(STEP_MS, 1_000)).containsExactly(RUN);
  }
}
