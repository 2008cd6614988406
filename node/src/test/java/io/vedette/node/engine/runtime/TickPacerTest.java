package io.vedette.node.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TickPacerTest implements ShardClock {
  private final TickPacer pacer = new TickPacer(this);
  private long nowMs = 5_000;

  @Override
  public long wallMs() {
    return nowMs;
  }

  @Override
  public long monotonicNs() {
    return nowMs * 1_000_000;
  }

  /** Advances to the next tick that runs, and returns how many were skipped. */
  private int skipTicks() {
    int skipped = 0;
    for (nowMs += 100; pacer.trySkip(); nowMs += 100) {
      skipped++;
    }
    return skipped;
  }

  @Test
  void ticksAreSkippedUntilTheDeadlineAndForAtMostASecond() {
    assertThat(skipTicks()).isZero();
    pacer.onTicked(TickPacer.BUSY);
    assertThat(skipTicks()).isZero();
    pacer.onTicked(nowMs + 250);
    assertThat(skipTicks()).isEqualTo(2);
    pacer.onTicked(TickPacer.IDLE);
    assertThat(skipTicks()).isEqualTo(9);
    assertThat(pacer.coveredTicks()).isEqualTo(10);
  }

  @Test
  void aMessageEndsTheIdleTime() {
    pacer.onTicked(TickPacer.IDLE);
    pacer.wake();
    assertThat(skipTicks()).isZero();
  }

  @Test
  void skippedTicksAreReportedAndDoNotCountAsActiveTime() {
    int[] reported = {0};
    pacer.onSkip(() -> reported[0]++);
    pacer.onTicked(TickPacer.IDLE);
    long startMs = pacer.activeMs();
    assertThat(skipTicks()).isEqualTo(reported[0]);
    assertThat(pacer.activeMs() - startMs).isEqualTo(100);
  }
}
