package io.vedette.tests.simulation.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.SimSeeds;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Makes the disks of all hosts slow or full together, as happens to equal hosts under equal load.
 */
@ExtendWith(QuietServerLogs.class)
@Timeout(value = 2, unit = TimeUnit.HOURS)
class EqualDisksSimTest {
  private static final int SEEDS = 10;
  private static final int FEW_SEEDS = 3;

  @Test
  void slowDisksOnlyDelayWritesAndFailovers() {
    run(cluster -> {
      cluster.slowDownDisks();
      cluster.rewriteFiles();
      cluster.commitAcrossShards();
      cluster.runFor(20_000);
      assertThat(cluster.takeErrors()).isEmpty();
      cluster.replaceMaster();
      cluster.awaitWrites();
      // A write in flight can time out during the failover.
      assertThat(cluster.takeErrors()).noneMatch(error -> error.startsWith("MISCONF"));
    });
  }

  @Test
  void clientsDoNotNoticeOneFullDisk() {
    run(cluster -> {
      cluster.fillOneDisk();
      assertThat(cluster.takeErrors()).isEmpty();
    });
  }

  @Test
  void fullDisksStopOnlyWrites() {
    run(cluster -> {
      cluster.fillDisks();
      cluster.runFor(5_000);
      assertThat(cluster.takeErrors()).isNotEmpty().allMatch(error -> error.startsWith("MISCONF"));
      assertThat(cluster.readAllKeys()).noneMatch(Reply.Failure.class::isInstance);
      cluster.replaceMaster();
      cluster.runFor(5_000);
      assertThat(cluster.readAllKeys()).noneMatch(Reply.Failure.class::isInstance);
    });
  }

  @Test
  void excludedReplicasVoteAgainWhenTheDiskOfTheMasterIsFullToo() {
    run(FEW_SEEDS, EqualDisksSimulation::fillDiskOfMasterLast);
  }

  @Test
  void writesInFlightAtAFailoverOnFullDisksAreRefused() {
    run(
        FEW_SEEDS,
        cluster -> {
          cluster.fillDisks();
          cluster.runFor(1_000);
          cluster.replaceMasterDuringWrites();
          cluster.runFor(3_000);
          assertThat(cluster.takeErrors())
              .isNotEmpty()
              .allMatch(error -> error.startsWith("MISCONF"));
          assertThat(cluster.readAllKeys()).noneMatch(Reply.Failure.class::isInstance);
        });
  }

  @Test
  void readsOfKeysContinueAfterAReconnectThatTheReplicasCannotRecord() {
    run(FEW_SEEDS, EqualDisksSimTest::readAfterAReconnect);
  }

  /** With this seed, two attempts take longer than a master has tracked changes. */
  @Test
  void slowReadsThatStartTheTrackingOfChangesDoNotBecomeATransaction() {
    EqualDisksSimulation cluster =
        new EqualDisksSimulation(new Scheduler(708_949_383_830L), new ArrayList<>());
    cluster.start();
    readAfterAReconnect(cluster);
  }

  private static void readAfterAReconnect(EqualDisksSimulation cluster) {
    cluster.fillDisks();
    cluster.runFor(1_000);
    cluster.reconnectProxiesWithoutReplicaReserves();
    cluster.runFor(2_000);
    for (int i = 0; i < 10; i++) {
      List<Reply> replies = cluster.readAllKeys();
      // DBSIZE, the last command, depends on the whole log.
      assertThat(replies.subList(0, replies.size() - 1)).noneMatch(Reply.Failure.class::isInstance);
      cluster.runFor(200);
    }
  }

  @Test
  void withoutReservedSpaceOnlyReadsOfUnstoredWritesFail() {
    run(cluster -> {
      cluster.failAllDiskWrites();
      cluster.runFor(3_000);
      List<Reply> replies = cluster.readAllKeys();
      assertThat(replies.getFirst()).as("a key without writes").isEqualTo(new Reply.Number(0));
      assertThat(replies)
          .filteredOn(Reply.Failure.class::isInstance)
          .isNotEmpty()
          .allMatch(error -> error.text().endsWith("No space left on device"));
    });
  }

  private static void run(Consumer<EqualDisksSimulation> scenario) {
    run(SEEDS, scenario);
  }

  private static void run(int seeds, Consumer<EqualDisksSimulation> scenario) {
    SimSeeds.run(
        "EqualDisksSimTest",
        seeds,
        (scheduler, log) -> {
          EqualDisksSimulation cluster = new EqualDisksSimulation(scheduler, log);
          cluster.start();
          scenario.accept(cluster);
          cluster.repairAndCheck();
        });
  }
}
