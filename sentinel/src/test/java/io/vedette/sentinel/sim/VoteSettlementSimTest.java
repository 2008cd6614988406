package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.DiskHealth;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that votes suspend lease grants no longer than safety requires. */
class VoteSettlementSimTest {
  private static final String SHARD = "shard-0";
  private static final String OTHER = "shard-1";

  private final Cluster cluster = new Cluster(1, 3, 6, 2, 4, true, 0);
  private final World world = cluster.world;
  private final List<SimSentinel> sentinels = List.copyOf(cluster.sentinels.values());
  private final SimSentinel first = sentinels.getFirst();
  private SimNode master;
  private SimNode otherMaster;

  @BeforeEach
  void start() {
    cluster.startAll();
    await(5_000, cluster::isHealthy);
    world.runFor(3_500);
    master = cluster.masterNode(SHARD);
    otherMaster = cluster.masterNode(OTHER);
  }

  @Test
  void aLeaderWithoutWorkSettlesItsVotes() {
    long epoch = first.durable().votedEpoch();
    sentinels.forEach(sentinel -> sentinel.slowDisk(400));
    String zone = master.zone;
    master.zone = "moved";
    await(3_000, () -> first.core.ledger().epoch() > epoch);
    master.zone = zone;
    world.runFor(8_000);
    for (SimSentinel sentinel : sentinels) {
      sentinel.slowDisk(SimSentinel.NEVER);
      sentinel.crash();
      sentinel.start();
    }
    world.runFor(3_000);
    assertThat(mayWrite(SHARD)).isTrue();
  }

  @Test
  void aVoterThatRestartsDuringASlowHandoverResumesItsGrants() {
    sentinels.get(1).crash();
    cluster.nodes.values().forEach(node -> node.diskHealth = DiskHealth.SLOW);
    world.runFor(500);
    master.beBusy(7_000);
    first.core.requestFailover(SHARD, first.clockMs());
    world.runFor(300);
    sentinels.getLast().crash();
    sentinels.getLast().start();
    world.runFor(2_000);
    assertThat(mayWrite(OTHER)).isTrue();
    await(6_000, () -> cluster.masterNode(SHARD) != master);
  }

  @Test
  void aCandidacyOnAHungDiskDoesNotSuspendTheLease() {
    sentinels.forEach(sentinel -> sentinel.slowDisk(60_000));
    world.isolate(master.control);
    world.runFor(2_500);
    world.healNetwork();
    await(1_000, () -> mayWrite(SHARD));
  }

  @Test
  void aLateFenceReplyNeedsNoSecondElection() {
    long epoch = isolateBothMasters();
    cluster.nodes.values().stream()
        .filter(node -> node.copies.containsKey(OTHER) && !node.copies.containsKey(SHARD))
        .forEach(node -> node.beBusy(150));
    await(2_000, this::areBothReplaced);
    assertThat(cluster.topology().shards()).allMatch(shard -> shard.epoch() == epoch);
  }

  @Test
  void promptFenceRepliesEndTheWaitForABatch() {
    isolateBothMasters();
    await(60, this::areBothReplaced);
  }

  @Test
  void grantsResumeWithTheCommitThatSettlesTheVote() {
    long epoch = first.durable().votedEpoch();
    sentinels.stream().skip(1).forEach(sentinel -> sentinel.slowDisk(310));
    world.isolate(master.control);
    await(3_000, () -> sentinels.stream().allMatch(it -> it.core.ledger().votedEpoch() > epoch));
    world.healNetwork();
    await(5_000, () -> first.core.ledger().committed().version().epoch() > epoch);
    await(15, master.copies.get(SHARD)::mayWrite);
  }

  /** Returns the epoch of the resulting election, as soon as it starts. */
  private long isolateBothMasters() {
    long epoch = first.durable().votedEpoch() + 1;
    world.isolate(master.control);
    world.isolate(otherMaster.control);
    await(3_000, () -> first.core.ledger().epoch() == epoch);
    return epoch;
  }

  private boolean areBothReplaced() {
    return cluster.masterNode(SHARD) != master && cluster.masterNode(OTHER) != otherMaster;
  }

  private boolean mayWrite(String shard) {
    return cluster.masterNode(shard).copies.get(shard).mayWrite();
  }

  private void await(long limitMs, BooleanSupplier condition) {
    for (long waitedMs = 0; !condition.getAsBoolean(); waitedMs++) {
      assertThat(waitedMs).as("%s", cluster).isLessThan(limitMs);
      world.runFor(1);
    }
  }
}
