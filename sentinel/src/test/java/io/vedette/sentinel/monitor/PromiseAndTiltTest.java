package io.vedette.sentinel.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class PromiseAndTiltTest {
  private static final Endpoint ANY = new Endpoint("h", 1);
  private static final Shard SHARD =
      new Shard(
          "shard-0",
          SlotSet.even(0, 1),
          3,
          "node-1",
          7,
          List.of(new CopyLocation("node-1", ANY, ANY)));

  @Test
  void aGrantHoldsUntilItExpiresOrTheMasterIsDead() {
    LeaseGrants promises = new LeaseGrants(0, 100);
    promises.recordGrant(SHARD, 5_000, 4_000);
    promises.recordGrant(SHARD, 4_500, 4_000);
    assertThat(promises.blocksFailover(SHARD, false, 4_999)).isTrue();
    assertThat(promises.blocksFailover(SHARD, true, 4_999)).isFalse();
    assertThat(promises.blocksFailover(SHARD, false, 5_000)).isFalse();
    assertThat(promises.blocksFailover(SHARD.withMaster("node-1", 8, 4), false, 4_999))
        .as("another process is another master")
        .isFalse();
  }

  @Test
  void aRestartedSentinelBlocksFailoverForOneLeaseDuration() {
    LeaseGrants promises = new LeaseGrants(10_000, 1_000);
    assertThat(promises.blocksFailover(SHARD, false, 10_999)).isTrue();
    assertThat(promises.blocksFailover(SHARD, false, 11_000)).isFalse();
  }

  @Test
  void onlyALongPauseTriggersTilt() {
    Tilt tilt = new Tilt(1_000, 0);
    tilt.onInput(20);
    tilt.onInput(1_520);
    assertThat(tilt.isActive()).isFalse();
    tilt.onInput(4_000);
    assertThat(tilt.isActive()).isTrue();
    assertThat(tilt.tryExit(4_999)).isFalse();
    assertThat(tilt.tryExit(5_000)).isTrue();
    assertThat(tilt.activeMs(5_001)).isEqualTo(-1);
  }

  @Test
  void aClockThatGoesBackTilts() {
    Tilt tilt = new Tilt(1_000, 10_000);
    tilt.onInput(9_000);
    assertThat(tilt.isActive()).isTrue();
  }

  @Test
  void aSentinelStallDoesNotCountAsPeerSilence() {
    AwakeClock awake = new AwakeClock(0);
    for (int nowMs = 20; nowMs <= 1_000; nowMs += 20) {
      awake.tick(nowMs);
    }
    assertThat(awake.ms()).isEqualTo(1_000);
    for (int nowMs = 1_250; nowMs <= 2_000; nowMs += 250) {
      awake.tick(nowMs);
    }
    assertThat(awake.ms()).isEqualTo(1_000 + 4 * (TickScheduler.BUSY_MS + AwakeClock.LATE_MS));
    awake.tick(500);
    assertThat(awake.ms()).isEqualTo(1_000 + 4 * (TickScheduler.BUSY_MS + AwakeClock.LATE_MS));
  }
}
