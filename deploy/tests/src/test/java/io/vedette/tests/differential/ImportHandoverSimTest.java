package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks a planned handover of a master that is importing slots. */
@ExtendWith(QuietServerLogs.class)
class ImportHandoverSimTest {
  private static final long TIMEOUT_MS = 60_000;

  private final Scheduler scheduler = new Scheduler(1);
  private final SimApplication application = new SimApplication(scheduler, 2, "appendonly yes");
  private final SimCluster cluster = application.cluster;
  private boolean isWriting = true;
  private int increments;

  @Test
  void theOldMasterHasNoWritesThatItsSuccessorLacks() {
    assertThat(cluster.shardOf("a")).isNotEqualTo(target());
    application.connectWriterToProxy();
    application.clients.every(2, this::increment);
    String oldMaster = target().master();
    cluster
        .sentinels()
        .forEach(it -> application.clients.network().delay(it, cluster.node(oldMaster), 30));
    scheduler.runFor(1_500);
    cluster.sentinels().getFirst().requestReshard(1);
    await(() -> askTarget("INFO cluster").contains("moving_keys_copied:1"));
    // The source starts its stream after the target's next tick.
    scheduler.runFor(110);

    cluster.sentinels().getFirst().requestFailover(target().name());
    await(() -> !target().master().equals(oldMaster));
    assertThat(cluster.topology().hasMoved()).as("the import was still running").isFalse();
    await(() -> cluster.topology().shards().size() == 1);
    isWriting = false;

    assertThat(application.writer.await(increments).getLast().text())
        .isEqualTo(Integer.toString(increments));
    assertThat(askTarget("INFO stats").lines().filter(line -> line.startsWith("sync_")))
        .contains("sync_full:0");
  }

  private void increment() {
    if (isWriting) {
      increments++;
      application.writer.send("INCR a");
    }
  }

  private Shard target() {
    return cluster.topology().shards().getFirst();
  }

  private String askTarget(String command) {
    return new SimByteConnection(application.clients, target().masterCopy().endpoint())
        .call(command)
        .text();
  }

  private void await(BooleanSupplier condition) {
    long deadlineMs = scheduler.nowMs() + TIMEOUT_MS;
    while (!condition.getAsBoolean()) {
      assertThat(scheduler.nowMs()).isLessThan(deadlineMs);
      scheduler.runFor(5);
    }
  }
}
