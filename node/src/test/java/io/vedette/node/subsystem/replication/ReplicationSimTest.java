package io.vedette.node.subsystem.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.wait.OffsetCondition;
import io.vedette.node.engine.wait.OffsetWait;
import io.vedette.node.engine.wait.WaitMessage;
import io.vedette.node.engine.wait.WaitResult;
import io.vedette.node.engine.wait.WaiterId;
import io.vedette.node.engine.wait.Waits;
import io.vedette.store.type.Types;
import io.vedette.testkit.Seeds;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Simulates three copies under random writes, broken connections and failovers. No write that WAIT
 * confirmed may be lost as long as the most advanced copy is promoted. In the end, all copies must
 * have the same data, offset and replication ID.
 */
class ReplicationSimTest {
  private static final int SCHEDULES = 200;
  private static final int STEPS = 60;

  private static long[] seeds() {
    return Seeds.range(1, SCHEDULES);
  }

  private static final class Schedule {
    final long seed;
    final ReplicationSimulation world;
    final List<SimCopy> copies = new ArrayList<>();
    final List<String> acknowledged = new ArrayList<>();
    final Set<WaiterId> waiting = new HashSet<>();
    final Set<String> races = new HashSet<>();
    private final List<String> awaitedKeys = new ArrayList<>();
    SimCopy master;
    long epoch = 1;
    int keys;

    Schedule(long seed) {
      this.seed = seed;
      world = new ReplicationSimulation(seed);
      for (int port = 1; port <= 3; port++) {
        copies.add(world.addCopy(port));
      }
      master = copies.get(0);
      appoint();
    }

    void appoint() {
      master.replication.becomeMaster(epoch);
      for (SimCopy copy : copies) {
        if (copy != master) {
          copy.replication.follow(master.endpoint, epoch, world.nowMs);
        }
      }
    }

    void step() {
      switch (world.random.nextInt(20)) {
        case 0 -> failOver();
        case 1, 2 -> world.cutOne();
        case 3, 4, 5, 6, 7 -> writeAndWait();
        case 8 -> transaction();
        default -> write();
      }
      master.replication.afterBatch();
      world.run(world.random.nextInt(60));
    }

    private String write() {
      String key = "key-" + keys++;
      String value = "v".repeat(world.random.nextInt(world.random.nextInt(40) == 0 ? 9000 : 60));
      master.write(world.random.nextInt(4), key, value);
      return key;
    }

    private void transaction() {
      master.replication.beginTransaction();
      write();
      write();
      master.replication.endTransaction();
    }

    private void writeAndWait() {
      awaitedKeys.add(write());
      Waits waits = master.replication.waits();
      waits.register(WaiterId.Owner.CLIENT, this::onWaitEnded);
      WaiterId waiter = new WaiterId(WaiterId.Owner.CLIENT, world.nextId(), awaitedKeys.size() - 1);
      long offset = master.replication.offset();
      waiting.add(waiter);
      waits.send(
          OffsetWait.withTimeout(waiter, offset, new OffsetCondition.Applied(1), 500, world.nowMs));
      master.replication.afterBatch();
      switch (world.random.nextInt(12)) {
        case 0 -> interrupt();
        case 1 -> {
          for (int ms = 0; ms < 20 && !(master.mailbox.peek() instanceof WaitResult); ms++) {
            world.run(1);
          }
          interrupt();
        }
        default -> {}
      }
    }

    /** Lets a failover or a disconnect overtake the next message in the master's mailbox. */
    private void interrupt() {
      WaitMessage next = master.mailbox.peek();
      if (next == null) {
        return;
      }
      boolean isFailover = world.random.nextBoolean();
      races.add(
          (isFailover ? "failover" : "disconnect") + " before " + next.getClass().getSimpleName());
      if (isFailover) {
        failOver();
      } else {
        waiting.remove(next.request().waiter());
        master.replication.disconnected(next.request().waiter().sessionId());
      }
    }

    private void onWaitEnded(WaitResult result) {
      WaiterId waiter = result.request().waiter();
      assertThat(waiting.remove(waiter)).as("%s still waits in %s", waiter, seed).isTrue();
      if (result.outcome() == WaitResult.Outcome.MET) {
        assertThat(result.counts().replicas()).isPositive();
        acknowledged.add(awaitedKeys.get((int) waiter.number()));
      }
    }

    /** Like the sentinels, promotes the most up-to-date copy other than the old master. */
    private void failOver() {
      SimCopy old = master;
      for (SimCopy copy : copies) {
        if (copy != old) {
          copy.replication.cutLink();
        }
      }
      master =
          copies.stream()
              .filter(copy -> copy != old)
              .max(
                  Comparator.comparingLong((SimCopy copy) -> copy.replication.history().epoch())
                      .thenComparingLong(copy -> copy.replication.offset()))
              .orElseThrow();
      if (master.replication.history().epoch() == 0) {
        // No replica has synced yet, so none can be promoted.
        master = old;
      }
      epoch++;
      appoint();
    }

    void finish() {
      world.run(10_000);
      write();
      master.replication.afterBatch();
      world.run(5_000);
    }

    String describe() {
      return "seed " + seed + ": " + copies.stream().map(copy -> copy.notes.toString()).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void copiesConvergeAndKeepWhatWasAcknowledged(long seed) {
    Schedule schedule = new Schedule(seed);
    for (int i = 0; i < STEPS; i++) {
      schedule.step();
    }
    schedule.finish();
    assertThat(schedule.waiting).as(schedule::describe).isEmpty();
    SimCopy master = schedule.master;
    for (String key : schedule.acknowledged) {
      assertThat(master.holds(key)).as("%s in %s", key, schedule.describe()).isTrue();
    }
    for (SimCopy copy : schedule.copies) {
      assertThat(copy.replication.isReplica()).isEqualTo(copy != master);
      assertThat(copy.replication.offset())
          .as(schedule::describe)
          .isEqualTo(master.replication.offset());
      assertThat(copy.replication.history().id()).isEqualTo(master.replication.history().id());
      assertThat(copy.keyspace.digest(Types::value))
          .as(schedule::describe)
          .isEqualTo(master.keyspace.digest(Types::value));
    }
  }

  @Test
  void schedulesCoverFullAndPartialResyncsAndManyAcknowledgements() {
    long full = 0;
    long partial = 0;
    long acknowledged = 0;
    Set<String> races = new HashSet<>();
    for (long seed = 1; seed <= 20; seed++) {
      Schedule schedule = new Schedule(seed);
      for (int i = 0; i < STEPS; i++) {
        schedule.step();
      }
      schedule.finish();
      races.addAll(schedule.races);
      acknowledged += schedule.acknowledged.size();
      for (SimCopy copy : schedule.copies) {
        full += copy.replication.replicas().fullResyncs();
        partial += copy.replication.replicas().partialResyncs();
      }
    }
    assertThat(full).isGreaterThan(40);
    assertThat(partial).isGreaterThan(60);
    assertThat(acknowledged).isGreaterThan(100);
    assertThat(races)
        .containsExactlyInAnyOrder(
            "failover before AwaitOffset",
            "failover before WaitResult",
            "disconnect before AwaitOffset",
            "disconnect before WaitResult");
  }
}
