package io.vedette.node.engine.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.runtime.BackgroundScheduler.Kind;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class BackgroundSchedulerTest {
  private static final long SLICE_NS = BackgroundScheduler.SLICE_NS;

  private final MessageRouter messages = new MessageRouter();
  private final Queue<ShardMessage> timers = new ArrayDeque<>();
  private final List<Kind> slices = new ArrayList<>();
  private long nowNs;

  private final BackgroundScheduler scheduler =
      new BackgroundScheduler(
          new ShardClock() {
            @Override
            public long wallMs() {
              return monotonicMs();
            }

            @Override
            public long monotonicNs() {
              return nowNs;
            }
          },
          (_, message) -> {
            timers.add(message);
            return () -> {};
          },
          messages);

  private void start(Kind kind, int sliceCount) {
    int[] left = {sliceCount};
    BackgroundScheduler.Job[] job = new BackgroundScheduler.Job[1];
    job[0] =
        scheduler.newJob(
            kind,
            () -> {
              slices.add(kind);
              nowNs += SLICE_NS;
              if (--left[0] > 0) {
                job[0].request();
              }
            });
    job[0].request();
  }

  /** Returns the slices that run during 100 ms of client work without an idle moment. */
  private int slicesUnderLoad() {
    int before = slices.size();
    for (int batch = 0; batch < 200; batch++) {
      long startedNs = nowNs;
      nowNs += 5 * SLICE_NS;
      scheduler.afterClientWork(startedNs);
    }
    return slices.size() - before;
  }

  @Test
  void anIdleShardRunsItsJobsInTurnWithOneSlicePerIteration() {
    start(Kind.EXPIRY, 3);
    start(Kind.SNAPSHOT, 1);
    for (int iteration = 1; !timers.isEmpty(); iteration++) {
      messages.dispatch((SubsystemMessage) timers.remove());
      assertThat(slices).hasSize(iteration);
    }
    assertThat(slices).containsExactly(Kind.EXPIRY, Kind.SNAPSHOT, Kind.EXPIRY, Kind.EXPIRY);
    assertThat(scheduler.backlogMs(Kind.EXPIRY)).isZero();
  }

  @Test
  void aJobThatFallsBehindGetsUpToAsMuchTimeAsClients() {
    start(Kind.EXPIRY, Integer.MAX_VALUE);
    assertThat(slicesUnderLoad()).isLessThan(100);
    nowNs += 1_000_000_000;
    assertThat(slicesUnderLoad()).isBetween(990, 1_010);
    assertThat(scheduler.backlogMs(Kind.EXPIRY)).isGreaterThan(1_200);
  }

  @Test
  void aSnapshotLeavesMostOfTheTimeToClients() {
    start(Kind.SNAPSHOT, Integer.MAX_VALUE);
    nowNs += 60_000_000_000L;
    assertThat(slicesUnderLoad()).isBetween(240, 260);
  }

  @Test
  void onlyAFewBackgroundSlicesRunAfterOneLongCommand() {
    start(Kind.EXPIRY, Integer.MAX_VALUE);
    nowNs += 5_000_000_000L;
    scheduler.afterClientWork(0);
    assertThat(slices).hasSize(10);
  }
}
