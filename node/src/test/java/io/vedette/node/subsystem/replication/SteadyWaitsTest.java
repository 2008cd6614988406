package io.vedette.node.subsystem.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.wait.OffsetCondition;
import io.vedette.node.engine.wait.OffsetWait;
import io.vedette.node.engine.wait.WaitResult;
import io.vedette.node.engine.wait.WaiterId;
import io.vedette.node.engine.wait.Waits;
import io.vedette.protocol.resp.CommandText;
import org.junit.jupiter.api.Test;

/** Tests when a master asks for acknowledgments while clients keep waiting for its replicas. */
class SteadyWaitsTest {
  private final ReplicationSimulation world = new ReplicationSimulation(1);
  private final SimCopy master = world.addCopy(1);
  private final SimCopy replica = world.addCopy(2);
  private int confirmed;

  private void writeAndWait() {
    writeAndWait(new OffsetCondition.Applied(1));
  }

  private void writeAndWait(OffsetCondition condition) {
    master.write(0, "key", "value");
    Waits waits = master.replication.waits();
    waits.register(
        WaiterId.Owner.CLIENT,
        result -> confirmed += result.outcome() == WaitResult.Outcome.MET ? 1 : 0);
    WaiterId waiter = WaiterId.withoutSession(WaiterId.Owner.CLIENT, 0);
    long offset = master.replication.writtenOffset();
    waits.send(OffsetWait.withTimeout(waiter, offset, condition, 0, world.nowMs));
    master.replication.afterBatch();
  }

  private long reached() {
    return master.replication.log().offset();
  }

  @Test
  void aNewReplicaGetsTheFsyncRequestThatPrecedesItsSnapshot() {
    replica.replication.follow(master.endpoint, 0, world.nowMs);
    world.run(1000);
    writeAndWait(new OffsetCondition.Fsynced(0, 2));
    world.run(1000);
    long before = reached();
    world.addCopy(3).replication.follow(master.endpoint, 0, world.nowMs);
    world.run(3000);
    assertThat(reached() - before).isEqualTo(CommandText.of("REPLCONF", "GETACK", "FSYNC").length);
  }

  @Test
  void frequentWaitsCauseOnlyOccasionalGetackRequests() {
    replica.replication.follow(master.endpoint, 0, world.nowMs);
    world.run(1000);
    writeAndWait();
    world.run(20);
    assertThat(confirmed).isEqualTo(1);
    long before = reached();
    master.write(0, "key", "value");
    long oneWrite = reached() - before;
    for (int i = 0; i < 100; i++) {
      writeAndWait();
      world.run(10);
    }
    assertThat(confirmed).as("each within 10 ms").isEqualTo(101);
    long oneQuestion = "*3\r\n$8\r\nREPLCONF\r\n$6\r\nGETACK\r\n$4\r\nEACH\r\n".length();
    assertThat(reached() - before - 101 * oneWrite)
        .as("ten questions a second, not a hundred")
        .isLessThan(15 * oneQuestion);
  }
}
