package io.vedette.tests.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.server.SimVerification;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Checks that the copies agree while random commands of every family run, although they restart,
 * resync and fail over, and so hold their values in different encodings.
 */
@ExtendWith(QuietServerLogs.class)
@Timeout(value = 2, unit = TimeUnit.HOURS)
class CopiesAgreeSimIT {
  private static final int DEFAULT_SEEDS = 2;
  private static final int BATCHES = 12;
  private static final int BATCH_COMMANDS = 25;
  private static final long TIMEOUT_MS = 120_000;

  @Test
  void everyCommandHasTheSameEffectOnEveryCopy() {
    SimSeeds.run("CopiesAgreeSimIT", DEFAULT_SEEDS, CopiesAgreeSimIT::run);
  }

  private static void run(Scheduler scheduler, List<String> log) {
    SimApplication database =
        new SimApplication(
            scheduler, scheduler.random().nextInt(1, 3), "appendonly yes confirm-writes in-sync");
    SimVerification verification = new SimVerification(database.cluster, database.clients);
    List<CommandMix> mixes = new ArrayList<>(DifferentialIT.mixes());
    mixes.removeIf(AccessMix.class::isInstance);
    mixes.add(new CommandTableMix());
    for (CommandMix mix : mixes) {
      Draw draw = new Draw(scheduler.random().nextLong(), mix.name() + ":");
      for (int i = 0; i < BATCHES; i++) {
        database.connectWriterToProxy();
        List<byte[][]> batch = new ArrayList<>();
        for (int j = 0; j < BATCH_COMMANDS; j++) {
          batch.add(mix.next(draw));
        }
        log.clear();
        batch.forEach(command -> log.add(CommandHistory.shown(command)));
        // The commands arrive during the check, and the next check sees the rest.
        for (int j = 0; j < batch.size(); j++) {
          List<byte[][]> one = batch.subList(j, j + 1);
          scheduler.after(j * 8_000L, () -> database.writer.send(one));
        }
        assertThat(verification.findFault()).isEmpty();
        database.writer.await(batch.size());
        database.writer.close();
        if (scheduler.random().nextInt(BATCHES) == 0) {
          restartNode(scheduler, database);
        }
      }
    }
    assertThat(verification.findFault()).isEmpty();
  }

  private static void restartNode(Scheduler scheduler, SimApplication database) {
    SimNode node = scheduler.pick(database.cluster.nodes());
    node.kill();
    if (scheduler.random().nextBoolean()) {
      node.wipeDirectory();
    }
    scheduler.runFor(1_000);
    node.start();
    assertThat(database.cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
  }
}
