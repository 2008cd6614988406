package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.Retention;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.api.FailoverResult;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.testkit.Seeds;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Elections and changes of the voters when several copies of one shard have failed. */
class MultipleFailuresSimTest {
  private static final String SHARD = "shard-0";
  private static final int LONG_MS = 30_000;
  private static final int SEEDS = 10;

  private static Cluster ready(
      long seed, int nodes, int copies, Retention retention, int uncleanMs) {
    Cluster cluster =
        new Cluster(seed, 3, nodes, 1, copies - 1, retention == Retention.DISK, 0, 0, uncleanMs);
    cluster.isCache = retention == Retention.CACHE;
    cluster.startAll();
    assertThat(cluster.awaitHealthy(5_000)).as("seed %d", seed).isNotNegative();
    cluster.world.runFor(2_000);
    return cluster;
  }

  private static Shard shard(Cluster cluster) {
    return cluster.topology().shard(SHARD).orElseThrow();
  }

  private static SimSentinel sentinel(Cluster cluster) {
    return cluster.sentinels.values().iterator().next();
  }

  private static RecoveryView report(Cluster cluster) {
    return sentinel(cluster).core.views(sentinel(cluster).clockMs()).recovery();
  }

  private static Optional<String> recover(Cluster cluster, OperatorRequest request) {
    Optional<String> refusal =
        sentinel(cluster).core.submit(request, sentinel(cluster).clockMs()).map(Refusal::reply);
    cluster.world.runFor(4_000);
    return refusal;
  }

  private static void assertKeepsAcknowledged(Cluster cluster, long seed) {
    int before = cluster.invariants.acknowledged(SHARD).size();
    cluster.world.runFor(500);
    assertThat(cluster.invariants.acknowledged(SHARD))
        .as("writes are confirmed, seed %d, %s", seed, cluster)
        .hasSizeGreaterThan(before);
    assertThat(
            cluster
                .masterNode(SHARD)
                .copies
                .get(SHARD)
                .missing(cluster.invariants.acknowledged(SHARD)))
        .as("seed %d, %s", seed, cluster)
        .isEmpty();
  }

  /** Applies one state to each node; the first is the master's. */
  private static void fail(Cluster cluster, String states) {
    String[] each = states.split(" ");
    for (int i = 0; i < each.length; i++) {
      SimNode node = cluster.node("node-" + (i + 1));
      switch (each[i]) {
        case "intact" -> {}
        case "silent" -> cluster.world.isolate(node.control);
        case "stopped" -> node.crash();
        case "restarted", "wiped" -> {
          node.crash();
          if (each[i].equals("wiped")) {
            node.disk.clear();
          }
          node.start();
        }
        default -> throw new IllegalArgumentException(each[i]);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({
    "DISK, stopped intact intact, AT_ONCE",
    "DISK, silent intact intact, AT_ONCE",
    "DISK, stopped intact, AT_ONCE",
    "DISK, restarted, AT_ONCE",
    "DISK, restarted restarted restarted, AT_ONCE",
    "DISK, wiped wiped restarted, AT_ONCE",
    "DISK, stopped stopped intact intact, AT_ONCE",
    "DISK, stopped stopped intact intact intact, AT_ONCE",
    "DISK, stopped stopped intact, NEVER",
    "DISK, stopped wiped wiped, NEVER",
    "DISK, stopped wiped intact, NEVER",
    "DISK, stopped restarted intact, NEVER",
    "DISK, restarted restarted stopped, NEVER",
    "DISK, restarted silent intact, NEVER",
    "DISK, stopped restarted restarted intact intact, NEVER",
    "MEMORY, stopped stopped intact, AT_ONCE",
    "MEMORY, stopped restarted intact, AT_ONCE",
    "MEMORY, restarted restarted restarted, AT_ONCE",
    "MEMORY, silent restarted intact, NEVER",
    "MEMORY, restarted restarted silent, NEVER",
    "CACHE, restarted restarted stopped, AFTER_TIMEOUT",
    "CACHE, restarted stopped stopped, AFTER_TIMEOUT",
    "CACHE, restarted restarted silent, AFTER_TIMEOUT",
    "CACHE, silent silent intact, NEVER",
  })
  void failoverWaitsForEveryCopyThatMayHaveNewerWrites(
      Retention retention, String states, String when) {
    int copies = states.split(" ").length;
    Cluster cluster = ready(1, copies, copies, retention, 0);
    assertThat(shard(cluster).retention()).isEqualTo(retention);
    long epoch = shard(cluster).epoch();
    fail(cluster, states);
    cluster.world.runFor(3_000);
    assertThat(shard(cluster).epoch() > epoch).as("%s", cluster).isEqualTo(when.equals("AT_ONCE"));
    cluster.world.runFor(LONG_MS);
    assertThat(shard(cluster).epoch() == epoch).as("%s", cluster).isEqualTo(when.equals("NEVER"));
    if (when.equals("NEVER")) {
      assertThat(report(cluster).problems()).singleElement().asString().contains("vedette recover");
      cluster.heal();
      assertThat(cluster.awaitHealthy(10_000)).as("%s", cluster).isNotNegative();
    }
  }

  @Test
  void theOnlyCopyWithFilesWinsWhenItReturns() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed, 3, 3, Retention.DISK, 0);
      cluster.isWriting = false;
      cluster.world.runFor(500);
      fail(cluster, "stopped wiped wiped");
      cluster.world.runFor(LONG_MS);
      cluster.heal();
      assertThat(cluster.awaitHealthy(10_000)).isNotNegative();
      cluster.isWriting = true;
      assertKeepsAcknowledged(cluster, seed);
      assertThat(report(cluster).dataLosses())
          .singleElement()
          .asString()
          .contains("from files that may lack");
    }
  }

  @Test
  void anUncleanElectionIsReportedUntilItIsAcknowledged() {
    Cluster cluster = ready(1, 3, 3, Retention.DISK, 8_000);
    fail(cluster, "stopped stopped intact");
    cluster.world.runFor(7_000);
    assertThat(shard(cluster).master()).isEqualTo("node-1");
    cluster.world.runFor(4_000);
    assertThat(shard(cluster).master()).isEqualTo("node-3");
    cluster.heal();
    assertThat(cluster.awaitHealthy(10_000)).isNotNegative();
    assertThat(report(cluster).dataLosses())
        .singleElement()
        .asString()
        .contains("node-1 or node-2");
    assertThat(recover(cluster, new OperatorRequest.Acknowledge())).isEmpty();
    assertThat(report(cluster).dataLosses()).isEmpty();
  }

  @Test
  void aRestartThatLostWritesIsReported() {
    Cluster cluster = ready(1, 3, 3, Retention.DISK, 0);
    fail(cluster, "wiped wiped wiped");
    cluster.world.runFor(3_000);
    assertThat(report(cluster).dataLosses()).singleElement().asString().contains("bytes of writes");
  }

  @Test
  void anOperatorPromotesTheSurvivor() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed, 4, 3, Retention.DISK, 0);
      assertThat(recover(cluster, new OperatorRequest.Promote(SHARD, "node-3", Set.of())))
          .isPresent();
      cluster.isWriting = false;
      cluster.world.runFor(500);
      fail(cluster, "stopped silent intact");
      Set<String> lost = Set.of("node-1", "node-2");
      cluster.world.runFor(10_000);
      assertThat(recover(cluster, new OperatorRequest.Promote(SHARD, "node-1", lost))).isPresent();
      assertThat(recover(cluster, new OperatorRequest.Promote(SHARD, "node-3", Set.of("node-1"))))
          .as("node-2 is not given up")
          .isPresent();
      assertThat(recover(cluster, new OperatorRequest.Promote(SHARD, "node-3", lost))).isEmpty();
      assertThat(shard(cluster).master()).as("seed %d, %s", seed, cluster).isEqualTo("node-3");
      assertThat(shard(cluster).voters().nodes()).containsExactly("node-3", "node-4");
      assertThat(report(cluster).dataLosses()).hasSize(1);
      cluster.isWriting = true;
      assertKeepsAcknowledged(cluster, seed);
    }
  }

  @Test
  void anOperatorForgetsTwoLostReplicas() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed, 3, 3, Retention.DISK, 0);
      assertThat(recover(cluster, new OperatorRequest.Forget(Set.of("node-2")))).isPresent();
      fail(cluster, "intact stopped silent");
      cluster.world.runFor(3_000);
      assertThat(report(cluster).blocked()).singleElement().matches(it -> it.hasMaster());
      assertThat(recover(cluster, new OperatorRequest.Forget(Set.of("node-2", "node-3"))))
          .isEmpty();
      assertThat(shard(cluster).copies()).as("seed %d, %s", seed, cluster).hasSize(1);
      assertKeepsAcknowledged(cluster, seed);
      assertThat(report(cluster).dataLosses()).isEmpty();
    }
  }

  @Test
  void oneSpareNodeRestoresTheMajorityAfterTwoReplicasAreLost() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed, 4, 3, Retention.DISK, 0);
      fail(cluster, "intact stopped stopped");
      cluster.world.runFor(Cluster.REPLACE_AFTER_MS + 5_000);
      assertThat(shard(cluster).voters().nodes()).hasSize(3).contains("node-1", "node-4");
      assertKeepsAcknowledged(cluster, seed);
    }
  }

  @Test
  void writesAreConfirmedWhileADeadReplicaIsReplaced() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed, 4, 3, Retention.DISK, 0);
      fail(cluster, "intact stopped");
      cluster.world.cut(cluster.node("node-1").control, cluster.node("node-4").control);
      cluster.say(
          LeavingNodes.SETTING, LeavingNodes.NONE.with("node-2", LeavingNodes.ANY).toString());
      cluster.world.runFor(3_000);
      assertThat(shard(cluster).copies()).hasSize(4);
      assertKeepsAcknowledged(cluster, seed);
      cluster.world.healNetwork();
      for (int step = 0; step < 6; step++) {
        assertKeepsAcknowledged(cluster, seed);
      }
      assertThat(shard(cluster).voters().nodes()).containsExactly("node-1", "node-3", "node-4");
      assertThat(shard(cluster).isSettled()).isTrue();
    }
  }

  /** The replica confirmed writes of the second master, and then forgot them and that master. */
  @Test
  void anElectionRecordsTheProcessesThatHoldTheData() {
    Cluster cluster = ready(1, 3, 3, Retention.DISK, 0);
    fail(cluster, "silent");
    cluster.world.runFor(3_000);
    Shard shard = shard(cluster);
    SimNode replica = cluster.node(shard.master().equals("node-2") ? "node-3" : "node-2");
    ReplicationProgress stale = new ReplicationProgress("0".repeat(40), 1, 100, 100, true, 1);
    assertThat(stale.isTrusted(shard, replica.name, replica.incarnation)).isTrue();
    assertThat(stale.isTrusted(shard, replica.name, replica.incarnation + 1)).isFalse();
  }

  @Test
  void aNewShardDoesNotWaitForTheNodeOnWhichItWasPlaced() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed, 4, 3, Retention.DISK, 0);
      cluster.node("node-4").crash();
      SimSentinel sentinel = cluster.sentinels.values().iterator().next();
      assertThat(sentinel.core.requestReshard(2, sentinel.clockMs())).isEmpty();
      cluster.world.runFor(500);
      assertThat(cluster.topology().shards().getLast().master()).isEqualTo("node-4");

      cluster.world.runFor(LONG_MS);
      assertThat(cluster.topology().shards().getLast().slots().size())
          .as("seed %d, %s", seed, cluster)
          .isEqualTo(8192);
      assertKeepsAcknowledged(cluster, seed);
    }
  }

  @Test
  void theOperatorCanPromoteAForgottenCopyAfterTheOnlyMasterIsLost() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed, 3, 3, Retention.DISK, 0);
      fail(cluster, "intact stopped stopped");
      cluster.world.runFor(3_000);
      assertThat(recover(cluster, new OperatorRequest.Forget(Set.of("node-2", "node-3"))))
          .isEmpty();
      cluster.node("node-1").crash();
      cluster.world.runFor(500);
      cluster.node("node-2").start();
      cluster.world.runFor(LONG_MS);
      assertThat(shard(cluster).master()).as("seed %d, %s", seed, cluster).isEqualTo("node-1");

      assertThat(
              recover(cluster, new OperatorRequest.Promote("shard-0", "node-2", Set.of("node-1"))))
          .isEmpty();
      assertThat(shard(cluster).master()).as("seed %d, %s", seed, cluster).isEqualTo("node-2");
    }
  }

  @Test
  void aSentinelWithoutAMajorityRefusesChangesAtOnce() {
    Cluster cluster = ready(1, 3, 3, Retention.DISK, 0);
    cluster.sentinels.values().stream().skip(1).forEach(SimSentinel::crash);
    cluster.world.runFor(6_000);
    SimSentinel lone = sentinel(cluster);

    assertThat(lone.core.requestFailover(SHARD, lone.clockMs()))
        .isEqualTo(FailoverResult.NO_QUORUM);
    assertThat(lone.core.requestReshard(2, lone.clockMs()).orElseThrow().reply())
        .contains("no majority");
  }

  /** The master may not know the returning copy, and hold a lease from the copies that it knows. */
  @Test
  void aReturningCopyAloneReplacesASilentMasterOnlyOnAnOperatorsCommand() {
    Cluster cluster = ready(1, 3, 3, Retention.DISK, 2_000);
    fail(cluster, "intact stopped stopped");
    cluster.world.runFor(3_000);
    recover(cluster, new OperatorRequest.Forget(Set.of("node-2", "node-3")));
    fail(cluster, "silent");
    cluster.node("node-2").start();
    cluster.world.runFor(LONG_MS);
    assertThat(shard(cluster).master()).isEqualTo("node-1");

    recover(cluster, new OperatorRequest.Promote(SHARD, "node-2", Set.of("node-1")));
    assertThat(shard(cluster).master()).isEqualTo("node-2");
  }

  @Test
  void aMasterWithAFailedDiskHandsOverOnlyToAWorkingDisk() {
    for (long seed : Seeds.range(SEEDS)) {
      Cluster cluster = ready(seed, 3, 3, Retention.DISK, 0);
      Topology before = cluster.topology();
      cluster.nodes.values().forEach(node -> node.diskHealth = DiskHealth.STALLED);
      cluster.node("node-1").diskHealth = DiskHealth.FAILED;
      cluster.world.runFor(LONG_MS);
      assertThat(cluster.topology()).isEqualTo(before);
      assertThat(report(cluster).problems())
          .hasSize(3)
          .first()
          .asString()
          .contains("disk of node-1");
      cluster.node("node-3").diskHealth = DiskHealth.SLOW;
      cluster.world.runFor(1_500);
      assertThat(shard(cluster).master()).as("seed %d, %s", seed, cluster).isEqualTo("node-3");
      assertKeepsAcknowledged(cluster, seed);
    }
  }

  @Test
  void staleReplicasDoNotReplaceAMasterThatServedWithoutThem() {
    Cluster cluster = ready(1, 3, 3, Retention.DISK, 0);
    SimNode master = cluster.node("node-1");
    cluster.world.cut(master.control, cluster.node("node-2").control);
    cluster.world.cut(master.control, cluster.node("node-3").control);
    cluster.world.runFor(2_000);
    int written = master.copies.get(SHARD).log.size();
    master.copies.get(SHARD).soloOffset = written;
    cluster.world.runFor(1_000);
    master.crash();
    cluster.world.runFor(LONG_MS);
    cluster.heal();
    assertThat(cluster.awaitHealthy(10_000)).isNotNegative();
    assertThat(shard(cluster).master()).isEqualTo("node-1");
    assertThat(master.copies.get(SHARD).log).hasSizeGreaterThan(written);
  }

  @Test
  void aChangeOfTheVotersThatCannotFinishIsCanceled() {
    Cluster cluster = ready(1, 3, 2, Retention.DISK, 0);
    SimNode leaving = cluster.node("node-2");
    cluster.say(
        LeavingNodes.SETTING, LeavingNodes.NONE.with(leaving.name, leaving.incarnation).toString());
    while (cluster.node("node-3").copies.values().stream().noneMatch(copy -> copy.intact)) {
      cluster.world.runFor(1);
    }
    cluster.world.cut(cluster.node("node-3").control, cluster.node("node-1").control);
    cluster.world.runFor(5_000);
    assertThat(shard(cluster).voters().nodes()).containsExactly("node-1", "node-2");
    assertKeepsAcknowledged(cluster, 1);
  }
}
