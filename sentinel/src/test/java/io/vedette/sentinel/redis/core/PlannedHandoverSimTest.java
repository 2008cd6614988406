package io.vedette.sentinel.redis.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.testkit.Seeds;
import java.util.List;
import java.util.function.BooleanSupplier;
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
    interruptAtAnyStep(() -> {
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

  private void failOverUntil(BooleanSupplier condition) {
    start(Seeds.one(0));
    leader.ask("failover mymaster coordinated");
    for (int ms = 0; ms < 1_000 && !condition.getAsBoolean(); ms++) {
      world.runFor(1);
    }
    assertThat(condition.getAsBoolean()).as(world::history).isTrue();
  }

  @Test
  void aVoteResetOrRemovalDoesNotAbandonADemotedMaster() {
    for (String command :
        List.of("is-master-down-by-addr ::1 6000 9 other", "reset *", "remove mymaster")) {
      failOverUntil(() -> former.leader != null);
      leader.ask(command);
      world.runFor(3_000);
      assertThat(world.settledMaster()).as(world::history).isEqualTo(6001);
      assertThat(world.history().contains("+reset-master")).isEqualTo(command.startsWith("reset"));
    }
  }

  @Test
  void repeatsTheRollbackUntilTheMasterConfirmsIt() {
    failOverUntil(() -> former.leader != null);
    world.kill(6001);
    // The connection that carries the first attempt is lost.
    former.pausedUntilMs = world.nowMs + 300;
    leader.links.values().forEach(RedisSimulation.Conversation::lose);
    world.runFor(200);
    leader.links.values().forEach(RedisSimulation.Conversation::lose);
    world.runFor(3_000);
    assertThat(world.settledMaster()).as(world::history).isEqualTo(6000);
  }

  @Test
  void aCoordinatedFailoverIsUndoneIfTheMasterHangsBeforeItsDemotion() {
    failOverUntil(() -> successor.leader == null);
    world.tellAll("set mymaster down-after-milliseconds 30000");
    former.pausedUntilMs = world.nowMs + 8_000;
    world.runFor(7_500);
    assertThat(successor.leader).as(world::history).isNotNull();
    assertThat(assertNoWriteLost()).isEqualTo(6000);
  }

  @Test
  void doesNotAnnounceASuccessorThatTheMasterDoesNotFollow() {
    failOverUntil(() -> successor.leader == null);
    former.answer(List.of("SLAVEOF", "::1", "6002"));
    world.nodes.get(6002).answer(List.of("SLAVEOF", "NO", "ONE"));
    world.runFor(500);
    assertThat(world.history()).doesNotContain("+switch-master");
    assertThat(former.leader.port()).isEqualTo(6002);
    assertThat(successor.leader).isNotNull();
  }

  @Test
  void findsLostWritesOnAMasterThatIsAlreadyDemoted() {
    failOverUntil(() -> successor.leader == null);
    former.write(20);
    former.answer(List.of("SLAVEOF", "::1", "6001"));
    world.runFor(100);
    assertThat(world.history()).contains("-failover-abort-master-not-demoted");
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
