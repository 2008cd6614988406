package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.RequestVote;
import io.vedette.protocol.topology.Topology;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests changes of master that stop or wait between their votes and their commit. */
class InterruptedFailoverSimTest {
  private static final String SHARD = "shard-0";

  private final Cluster cluster = new Cluster(1, 3, 3, 1, 2, true, 0);
  private final World world = cluster.world;
  private final List<SimSentinel> sentinels = List.copyOf(cluster.sentinels.values());
  private SimNode master;
  private List<SimNode> replicas;

  @BeforeEach
  void start() {
    cluster.startAll();
    await(5_000, cluster::isHealthy);
    world.runFor(3_500);
    master = cluster.masterNode(SHARD);
    replicas = cluster.nodes.values().stream().filter(node -> node != master).toList();
  }

  @Test
  void noWriteIsConfirmedBehindAForgottenFence() {
    world.isolate(master.control);
    completeLateWithoutLoss(interruptLeader());
  }

  @Test
  void restartedVotersKeepTheLeaseSuspended() {
    world.isolate(master.control);
    SimSentinel leader = interruptLeader();
    peersOf(leader).forEach(InterruptedFailoverSimTest::restart);
    completeLateWithoutLoss(leader);
  }

  @Test
  void aLeaderElectedForOtherWorkNeedsVotesAgainstTheMaster() {
    sentinels.forEach(sentinel -> sentinel.slowDisk(700));
    world.isolate(master.control);
    requestHandover(sentinels.getFirst());
    completeLateWithoutLoss(interruptLeader());
  }

  @Test
  void aFailoverStartsAgainAfterAnotherCommit() {
    world.isolate(master.control);
    Topology before = cluster.topology();
    replicas.forEach(replica -> replica.beBusy(10_000));
    await(2_000, () -> sentinels.getFirst().durable().votedEpoch() > before.version().epoch());
    replicas.getFirst().zone = "moved";
    await(1_400, () -> !cluster.topology().equals(before));
    replicas.forEach(SimNode::beFree);
    completeLateWithoutLoss(interruptLeader());
  }

  @Test
  void theOldMasterResumesIfTheLeaderStaysAway() {
    world.isolate(master.control);
    interruptLeader().crash();
    replicas.forEach(InterruptedFailoverSimTest::restart);
    world.healNetwork();
    await(2_000, master.copies.get(SHARD)::mayWrite);
  }

  @Test
  void votesThatCannotBeStoredDoNotSuspendTheLease() {
    peersOf(sentinels.getFirst()).forEach(sentinel -> sentinel.slowDisk(SimSentinel.NEVER));
    world.isolate(master.control);
    world.runFor(1_500);
    world.healNetwork();
    await(2_000, master.copies.get(SHARD)::mayWrite);
  }

  @Test
  void ordinaryRestartsNeedNoCommit() {
    sentinels.forEach(sentinel -> sentinel.slowDisk(SimSentinel.NEVER));
    sentinels.forEach(InterruptedFailoverSimTest::restart);
    replicas.forEach(InterruptedFailoverSimTest::restart);
    world.runFor(2_000);
    int acknowledged = cluster.invariants.acknowledged(SHARD).size();
    await(500, () -> cluster.invariants.acknowledged(SHARD).size() > acknowledged);
  }

  @Test
  void aRequestOutlastsAnotherLeadersSlowHandover() {
    startSlowHandover();
    requestHandover(sentinels.getFirst());
    await(9_000, () -> cluster.masterNode(SHARD) != master);
    SimNode successor = cluster.masterNode(SHARD);
    await(2_000, () -> cluster.masterNode(SHARD) != successor);
  }

  @Test
  void aSentinelThatVotedForARivalWaitsForASlowHandover() {
    Topology before = cluster.topology();
    long epoch = sentinels.getFirst().durable().epoch() + 1;
    SimSentinel outvoted = sentinels.getFirst();
    world.isolate(outvoted.control);
    outvoted.receive(new RequestVote(sentinels.get(1).control, epoch, before.version(), List.of()));
    startSlowHandover();
    world.healNetwork();
    world.runFor(1_000);
    requestHandover(outvoted);
    await(9_000, () -> !cluster.topology().equals(before));
    assertThat(cluster.topology().version().epoch()).isEqualTo(epoch);
    assertThat(cluster.masterNode(SHARD)).isNotSameAs(master);
  }

  private void startSlowHandover() {
    cluster.nodes.values().forEach(node -> node.diskHealth = DiskHealth.SLOW);
    world.runFor(500);
    master.beBusy(7_000);
    // Sentinels defer to a rival with a lower address even without keepalives.
    requestHandover(sentinels.getLast());
    world.runFor(100);
  }

  /** Isolates the leader when it has proposed a successor, before the proposal reaches a peer. */
  private SimSentinel interruptLeader() {
    await(10_000, () -> proposer().isPresent());
    SimSentinel leader = proposer().orElseThrow();
    world.isolate(leader.control);
    sentinels.forEach(SimSentinel::healDisk);
    world.runFor(10);
    assertThat(peersOf(leader)).allMatch(peer -> acceptedMaster(peer) == master);
    return leader;
  }

  /**
   * Lets the old master reach the voters and a restarted replica, before the leader returns. The
   * voters cannot reach each other, so they cannot overrule the leader's proposal.
   */
  private void completeLateWithoutLoss(SimSentinel leader) {
    SimNode successor = acceptedMaster(leader);
    replicas.stream().filter(it -> it != successor).forEach(InterruptedFailoverSimTest::restart);
    separateOnly(peersOf(leader));
    world.isolate(leader.control);
    world.isolate(successor.control);
    world.runFor(6_000);

    separateOnly(peersOf(leader));
    await(20_000, successor.copies.get(SHARD)::mayWrite);
    assertThat(successor.copies.get(SHARD).missing(cluster.invariants.acknowledged(SHARD)))
        .as("lost writes")
        .isEmpty();
  }

  private void separateOnly(List<SimSentinel> pair) {
    world.healNetwork();
    world.cut(pair.getFirst().control, pair.getLast().control);
    world.cut(pair.getLast().control, pair.getFirst().control);
  }

  private Optional<SimSentinel> proposer() {
    return sentinels.stream().filter(it -> acceptedMaster(it) != master).findFirst();
  }

  private SimNode acceptedMaster(SimSentinel sentinel) {
    return cluster.node(sentinel.core.ledger().accepted().shard(SHARD).orElseThrow().master());
  }

  private List<SimSentinel> peersOf(SimSentinel sentinel) {
    return sentinels.stream().filter(it -> it != sentinel).toList();
  }

  private static void requestHandover(SimSentinel sentinel) {
    sentinel.core.requestFailover(SHARD, sentinel.clockMs());
  }

  private static void restart(Process process) {
    process.crash();
    process.start();
  }

  private void await(long limitMs, BooleanSupplier condition) {
    for (long waitedMs = 0; !condition.getAsBoolean(); waitedMs++) {
      assertThat(waitedMs).as("%s", cluster).isLessThan(limitMs);
      world.runFor(1);
    }
  }
}
