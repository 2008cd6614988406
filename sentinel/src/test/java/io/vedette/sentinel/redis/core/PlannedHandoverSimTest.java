package io.vedette.sentinel.redis.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.testkit.Seeds;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests SENTINEL FAILOVER while a client writes to the old master for as long as it can. */
class PlannedHandoverSimTest {
  private RedisSimulation world;
  private RedisSimulation.Process leader;
  private RedisSimulation.Node former;
  private RedisSimulation.Node successor;
  private long acknowledged;

  /** The client writes at a high rate only around the handover, to keep the test fast. */
  private long denseUntilMs;

  private void start(long seed) {
    world = new RedisSimulation(seed, 3, 3, 2);
    leader = world.sentinels.get(26_000);
    former = world.nodes.get(6000);
    successor = world.nodes.get(6001);
    successor.priority = 1;
    acknowledged = 0;
    denseUntilMs = 0;
    write();
    world.runFor(3_000 + world.random.nextInt(2_000));
    denseUntilMs = world.nowMs + 1_000;
    world.runFor(100);
  }

  private void write() {
    if (former.isAlive && former.leader == null && world.nowMs >= former.writesPausedUntilMs) {
      former.write(20);
      acknowledged += 20;
    }
    world.after(world.nowMs < denseUntilMs ? 2 : 100, this::write);
  }

  private int assertNoWriteLost() {
    world.runFor(2_000);
    for (int second = 0; second < 60 && world.settledMaster() == 0; second++) {
      world.runFor(1_000);
    }
    assertThat(world.settledMaster()).as(world::history).isPositive();
    assertThat(world.nodes.get(world.settledMaster()).keys)
        .as(world::history)
        .isEqualTo(acknowledged);
    return world.settledMaster();
  }

  @Test
  void waitsForALaggingSuccessor() {
    start(Seeds.one(0));
    successor.isStuck = true;
    leader.ask("failover mymaster");
    world.runFor(200);
    assertThat(world.promotions).isEmpty();
    successor.isStuck = false;
    former.write(0);
    assertThat(assertNoWriteLost()).isEqualTo(6001);
  }

  @Test
  void abortsIfTheSuccessorNeverCatchesUp() {
    start(Seeds.one(0));
    successor.isStuck = true;
    leader.ask("failover mymaster");
    assertThat(assertNoWriteLost()).isEqualTo(6000);
    assertThat(world.history()).contains("-failover-abort-slave-behind").doesNotContain("+sdown");
  }

  @Test
  void onlyThePlainCommandContinuesWithoutAPause() {
    for (boolean hangs : List.of(false, true)) {
      for (String option : List.of("", " COORDINATED")) {
        start(Seeds.one(0));
        world.tellAll("set mymaster down-after-milliseconds 30000");
        former.allowsPause = false;
        former.pausedUntilMs = hangs ? world.nowMs + 20_000 : 0;
        assertThat(leader.ask("failover mymaster" + option)).startsWith("+OK");
        world.runFor(8_000);
        assertThat(world.promotions).hasSize(option.isEmpty() ? 1 : 0);
        assertThat(world.history()).contains("-master-pause-failed");
      }
    }
  }

  @Test
  void losesNothingWheneverThePauseEnds() {
    interruptAtAnyStep(() -> former.writesPausedUntilMs = 0);
  }

  @Test
  void losesNothingWheneverTheConnectionsBreak() {
    interruptAtAnyStep(() -> leader.links.values().forEach(RedisSimulation.Conversation::lose));
  }

  @Test
  void losesNothingWheneverTheSentinelDies() {
    interruptAtAnyStep(
        () -> {
          leader.isCutOff = true;
          leader.restart();
          world.after(
              1_500,
              () -> {
                leader.isCutOff = false;
                leader.restart();
              });
        });
  }

  @Test
  void losesNothingWheneverTheSuccessorDies() {
    interruptAtAnyStep(() -> world.kill(6001));
  }

  private void interruptAtAnyStep(Runnable fault) {
    for (long seed : Seeds.range(10)) {
      start(seed);
      leader.ask("failover mymaster");
      world.runFor(world.random.nextInt(60));
      fault.run();
      assertNoWriteLost();
    }
  }
}
