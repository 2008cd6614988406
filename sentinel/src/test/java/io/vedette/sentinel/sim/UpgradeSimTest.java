package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.Announce;
import io.vedette.control.message.Notices;
import io.vedette.control.message.ProcessRelease;
import io.vedette.control.message.Role;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.consensus.LedgerCodec;
import io.vedette.sentinel.consensus.LedgerEvent;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.sentinel.failover.UpgradeStep;
import io.vedette.sentinel.monitor.MemberReleases;
import io.vedette.sentinel.view.SentinelViews;
import io.vedette.testkit.Seeds;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests when the sentinels raise the feature level, and what happens to processes that are too old.
 */
class UpgradeSimTest {
  private static final int SEEDS = 8;
  private static final List<Chaos.Fault> FAULTS =
      Stream.of(
              "RESTART RESTART CRASH_NODE CRASH_SENTINEL BLINK_SENTINEL PAUSE_NODE PAUSE_SENTINEL RESUME HANDOVER ISOLATE CUT_ONE_WAY LOSSY_NETWORK HEAL_NETWORK HEAL_NETWORK"
                  .split(" "))
          .map(Chaos.Fault::valueOf)
          .toList();
  private static final ProcessRelease PREVIOUS =
      new ProcessRelease("0.10.0", FeatureLevel.PREVIOUS_RELEASE);
  private static final Endpoint PROXY = new Endpoint("proxy", 1);

  private Cluster cluster;

  /** Starts a cluster whose nodes run the previous release. */
  private void start(long seed) {
    cluster = new Cluster(seed, 3, 3, 2, 2);
    cluster.nodes.values().forEach(node -> node.release = PREVIOUS);
    cluster.startAll();
    assertThat(cluster.awaitHealthy(10_000)).isNotNegative();
    cluster.world.runFor(5_000);
    assertThat(level()).isEqualTo(FeatureLevel.PREVIOUS_RELEASE);
  }

  private FeatureLevel level() {
    return cluster.topology().featureLevel();
  }

  private SimSentinel sentinel(int port) {
    return cluster.sentinels.get(new Endpoint("s", port));
  }

  private SentinelViews views() {
    return sentinel(1).core.views(sentinel(1).clockMs()).snapshot();
  }

  private Optional<Refusal> submit(int port, UpgradeStep step) {
    return sentinel(port).core.submit(new OperatorRequest.Upgrade(step), sentinel(port).clockMs());
  }

  private Optional<Refusal> request(UpgradeStep step) {
    Optional<Refusal> refusal = submit(1, step);
    cluster.world.runFor(2_000);
    return refusal;
  }

  private void restart(ProcessRelease release, String... nodes) {
    for (String name : nodes) {
      SimNode node = cluster.node(name);
      node.crash();
      node.release = release;
      node.start();
      cluster.world.runFor(5_000);
    }
  }

  private void announceProxy(SimSentinel to, Notices notices) {
    to.receive(
        new Announce(
                PROXY,
                Cluster.DATABASE,
                Role.PROXY,
                "proxy-1",
                1,
                "proxy",
                2,
                1,
                cluster.topology().version())
            .withNotices(notices));
  }

  @Test
  void aNewDatabaseStartsAtTheHighestLevel() {
    cluster = new Cluster(1, 3, 3, 1, 2);
    cluster.startAll();
    assertThat(cluster.awaitHealthy(10_000)).isNotNegative();
    assertThat(level()).isEqualTo(FeatureLevel.SUPPORTED);
  }

  private Optional<Refusal> reshard() {
    return sentinel(1).core.requestReshard(3, sentinel(1).clockMs());
  }

  private void startHeldUpgrade() {
    start(1);
    assertThat(request(UpgradeStep.HOLD)).isEmpty();
    restart(ProcessRelease.OWN, "node-1", "node-2", "node-3");
  }

  @Test
  void aFirstReshardIsRefusedWhileAMasterIsOld() {
    start(1);
    assertThat(reshard().orElseThrow().reason())
        .contains("upgrade", cluster.topology().shards().getFirst().master());
  }

  @Test
  void aFirstReshardIsRefusedWhileASentinelIsOld() {
    startHeldUpgrade();
    sentinel(1)
        .receive(
            new Announce(
                    new Endpoint("s", 2),
                    Cluster.DATABASE,
                    Role.SENTINEL,
                    "sentinel-2",
                    1,
                    "s",
                    2,
                    1,
                    cluster.topology().version())
                .withNotices(Notices.NONE.withRelease(PREVIOUS)));
    assertThat(reshard().orElseThrow().reason()).contains("upgrade", "s:2");
  }

  @Test
  void aFirstReshardWorksDuringAHeldUpgrade() {
    startHeldUpgrade();
    assertThat(reshard()).isEmpty();
    cluster.world.runFor(10_000);
    assertThat(cluster.topology().hasMoved()).isTrue();
    assertThat(level()).isEqualTo(FeatureLevel.PREVIOUS_RELEASE);
  }

  @Test
  void aRollbackCancelsAFirstReshardThatIsOnlyPlanned() {
    startHeldUpgrade();
    assertThat(reshard()).isEmpty();
    cluster.nodes.values().forEach(node -> node.release = PREVIOUS);
    cluster.world.runFor(10_000);
    assertThat(cluster.topology().moves()).isEmpty();
    assertThat(cluster.topology().shards()).hasSize(2);
  }

  @Test
  void theLevelRisesWhenTheLastNodeIsUpgraded() {
    start(1);
    restart(ProcessRelease.OWN, "node-1", "node-2");
    assertThat(views().upgradeObstacles()).containsExactly("node-3 runs release 0.10.0");
    assertThat(level()).isEqualTo(FeatureLevel.PREVIOUS_RELEASE);
    restart(ProcessRelease.OWN, "node-3");
    assertThat(level()).isEqualTo(FeatureLevel.SUPPORTED);
    assertThat(sentinel(2).events).filteredOn(it -> it.name().equals("+feature-level")).hasSize(1);
  }

  @Test
  void aStoppedNodeOrSentinelPreventsTheRaiseForAsLongAsItIsAMember() {
    start(1);
    restart(ProcessRelease.OWN, "node-1", "node-2");
    cluster.node("node-3").crash();
    sentinel(3).crash();
    cluster.world.runFor(2 * MemberReleases.REMEMBERED_MS);
    assertThat(views().upgradeObstacles())
        .containsExactly("node-3 is not running", "sentinel-3 (s:3) is not running");
    assertThat(level()).isEqualTo(FeatureLevel.PREVIOUS_RELEASE);
  }

  @Test
  void anOldProxyThatOnlyOneSentinelHasHeardPreventsTheRaiseForAMinute() {
    start(1);
    announceProxy(sentinel(3), Notices.NONE.withRelease(PREVIOUS));
    restart(ProcessRelease.OWN, "node-1", "node-2", "node-3");
    cluster.world.runFor(MemberReleases.REMEMBERED_MS - 16_000);
    assertThat(level()).isEqualTo(FeatureLevel.PREVIOUS_RELEASE);
    cluster.world.runFor(5_000);
    assertThat(level()).isEqualTo(FeatureLevel.SUPPORTED);
  }

  @Test
  void anOldProxyCountsUntilItsSuccessorServesTheClients() {
    start(1);
    announceProxy(sentinel(1), Notices.NONE.withRelease(PREVIOUS));
    announceProxy(sentinel(1), Notices.NONE.withTakingOver(true));
    restart(ProcessRelease.OWN, "node-1", "node-2", "node-3");
    assertThat(level()).isEqualTo(FeatureLevel.PREVIOUS_RELEASE);
    announceProxy(sentinel(1), Notices.NONE);
    cluster.world.runFor(3_000);
    assertThat(level()).isEqualTo(FeatureLevel.SUPPORTED);
  }

  @Test
  void aHoldOutlastsFaultsAndAllowsARollback() {
    for (long seed : Seeds.range(SEEDS)) {
      start(seed);
      assertThat(request(UpgradeStep.HOLD)).isEmpty();
      restart(ProcessRelease.OWN, "node-1", "node-2", "node-3");
      new Chaos(cluster, FAULTS).injectFault(20);
      cluster.heal();
      restart(PREVIOUS, "node-1");
      assertThat(cluster.awaitHealthy(60_000)).as("seed " + seed).isNotNegative();
      for (SimSentinel sentinel : cluster.sentinels.values()) {
        assertThat(LedgerCodec.encode(sentinel.durable())[0])
            .as("seed " + seed)
            .isEqualTo((byte) 5);
      }
      restart(ProcessRelease.OWN, "node-1");
      assertThat(request(UpgradeStep.FINISH)).isEmpty();
      cluster.world.runFor(3_000);
      assertThat(level()).as("seed " + seed).isEqualTo(FeatureLevel.SUPPORTED);
    }
  }

  @Test
  void aHoldOverridesAFinishThatIsAcceptedButNotCommitted() {
    for (long seed : Seeds.range(SEEDS)) {
      startHeldAndUpgraded(seed);
      submit(1, UpgradeStep.FINISH);
      for (int ms = 0;
          ms < 2_000 && sentinel(2).durable().accepted().sentinels().isUpgradeHeld();
          ms++) {
        cluster.world.runFor(1);
      }
      cluster.world.isolate(sentinel(1).control);
      assertThat(sentinel(2).durable().accepted().sentinels().isUpgradeHeld()).isFalse();
      assertThat(sentinel(2).durable().committed().sentinels().isUpgradeHeld()).isTrue();
      assertThatAHoldOutlastsThePartition(seed);
    }
  }

  @Test
  void aHoldOverridesAnEarlierFinishAtAnIsolatedSentinel() {
    for (long seed : Seeds.range(SEEDS)) {
      startHeldAndUpgraded(seed);
      cluster.world.isolate(sentinel(1).control);
      submit(1, UpgradeStep.FINISH);
      assertThatAHoldOutlastsThePartition(seed);
    }
  }

  private void startHeldAndUpgraded(long seed) {
    start(seed);
    assertThat(request(UpgradeStep.HOLD)).isEmpty();
    restart(ProcessRelease.OWN, "node-1", "node-2", "node-3");
  }

  private void assertThatAHoldOutlastsThePartition(long seed) {
    submit(2, UpgradeStep.HOLD);
    cluster.world.runFor(5_000);
    cluster.world.healNetwork();
    cluster.world.runFor(15_000);
    assertThat(level()).as("seed " + seed).isEqualTo(FeatureLevel.PREVIOUS_RELEASE);
    assertThat(cluster.topology().sentinels().isUpgradeHeld()).as("seed " + seed).isTrue();
    assertThat(cluster.topology().sentinels().upgradeHolds()).as("seed " + seed).isEqualTo(2);
  }

  @Test
  void aNodeThatIsTooOldIsRefusedAndReplacedUntilItIsUpgraded() {
    start(1);
    restart(ProcessRelease.OWN, "node-1", "node-2", "node-3");
    SimNode master = cluster.masterNode("shard-0");
    restart(PREVIOUS, master.name);
    assertThat(master.copies).isEmpty();
    assertThat(cluster.masterNode("shard-0").copies.get("shard-0").mayWrite()).isTrue();
    assertThat(views().group().problems())
        .singleElement()
        .asString()
        .startsWith(master.name + " runs release 0.10.0, which does not support");
    assertThat(sentinel(1).events).filteredOn(it -> it.name().equals("+too-old")).hasSize(1);
    restart(ProcessRelease.OWN, master.name);
    assertThat(views().group().problems()).isEmpty();
    assertThat(cluster.awaitHealthy(10_000)).isNotNegative();
  }

  @Test
  void aRaiseThatIsOnlyAcceptedKeepsTheJournalReadable() {
    start(1);
    Topology raised =
        cluster
            .topology()
            .withSentinels(cluster.topology().sentinels().withFeatureLevel(FeatureLevel.SUPPORTED))
            .at(new TopologyVersion(99, 1));
    LedgerEvent accepted = new LedgerEvent.TopologyAccepted(raised);
    LedgerEvent committed = new LedgerEvent.TopologyCommitted(raised);
    assertThat(LedgerCodec.encode(accepted)[0]).isOne();
    assertThat(LedgerCodec.encode(sentinel(1).durable().apply(accepted))[0]).isEqualTo((byte) 5);
    assertThat(LedgerCodec.encode(committed)[0]).isEqualTo((byte) 6);
    assertThat(LedgerCodec.encode(sentinel(1).durable().apply(committed))[0]).isEqualTo((byte) 6);
  }

  /** Stops a held cluster, and leaves the files that it would have at this level. */
  private Topology stopAtLevel(long seed, int level) {
    start(seed);
    assertThat(request(UpgradeStep.HOLD)).isEmpty();
    cluster.nodes.values().forEach(SimNode::crash);
    cluster.sentinels.values().forEach(SimSentinel::crash);
    Topology old = atLevel(level);
    cluster.nodes.values().forEach(node -> node.stored = old);
    cluster.nodes.values().forEach(node -> node.release = ProcessRelease.OWN);
    cluster.sentinels.values().forEach(sentinel -> store(sentinel, old));
    cluster.invariants.forgetTopologies();
    return old;
  }

  private Topology atLevel(int level) {
    Topology topology = cluster.topology();
    return topology.withSentinels(topology.sentinels().withFeatureLevel(new FeatureLevel(level)));
  }

  private static void store(SimSentinel sentinel, Topology topology) {
    LedgerState state = sentinel.durable();
    sentinel.replaceLedger(
        new LedgerState(state.votedEpoch(), state.votedFor(), topology, topology));
  }

  @Test
  void aFullStopRaisesAnObsoleteLevelInAnyOrderOfStartsAndKeepsTheHold() {
    for (long seed : Seeds.range(SEEDS)) {
      stopAtLevel(seed, 1 + Math.floorMod(seed, 4));
      List<Process> processes = new ArrayList<>(cluster.nodes.values());
      // One sentinel is lost.
      processes.addAll(List.of(sentinel(1), sentinel(2)));
      Collections.shuffle(processes, new Random(seed));
      for (Process process : processes) {
        process.start();
        cluster.world.runFor(cluster.world.random.nextInt(5_000));
      }
      cluster.world.runFor(10_000);

      assertThat(level()).as("seed " + seed).isEqualTo(FeatureLevel.MIN_SERVING);
      assertThat(cluster.masterNode("shard-0").copies.get("shard-0").mayWrite()).isTrue();

      sentinel(3).start();
      assertThat(cluster.awaitHealthy(30_000)).as("seed " + seed).isNotNegative();
      cluster.world.runFor(10_000);
      assertThat(sentinel(3).durable().committed().featureLevel())
          .isEqualTo(FeatureLevel.MIN_SERVING);
    }
  }

  @Test
  void aTopologyThatOnlyTheNodesHaveKeptIsRaisedToo() {
    stopAtLevel(1, 4);
    cluster.sentinels.values().forEach(sentinel -> sentinel.replaceLedger(LedgerState.EMPTY));
    cluster.sentinels.values().forEach(cluster.invariants::onLedgerLost);
    cluster.startAll();

    assertThat(cluster.awaitHealthy(30_000)).isNotNegative();
    assertThat(level()).isEqualTo(FeatureLevel.MIN_SERVING);
  }

  @Test
  void besideAnEarlierReleaseAtAnObsoleteLevelSentinelsExitAndKeepTheirJournals() {
    for (long seed : Seeds.range(SEEDS)) {
      stopAtLevel(seed, 4);
      cluster.node("node-1").release = PREVIOUS;
      Endpoint earlier = cluster.node("node-1").control;
      List<LedgerState> before = journals();
      cluster.startAll();
      cluster.world.runFor(10_000);

      assertThat(journals()).as("seed " + seed).isEqualTo(before);
      assertThat(cluster.sentinels.values())
          .noneMatch(SimSentinel::isUp)
          .allSatisfy(it ->
              assertThat(it.failure)
                  .contains(earlier.toString(), "level 4", "vedette upgrade finish"));
    }
  }

  private List<LedgerState> journals() {
    return cluster.sentinels.values().stream().map(SimSentinel::durable).toList();
  }

  @Test
  void aSentinelThatHasMissedTheRaiseCatchesUpBesideAnEarlierRelease() {
    for (long seed : Seeds.range(SEEDS)) {
      start(seed);
      sentinel(3).crash();
      Topology old = atLevel(4);
      assertThat(request(UpgradeStep.HOLD)).isEmpty();
      store(sentinel(3), old);
      cluster.invariants.forgetTopologies();
      sentinel(3).start();
      cluster.world.runFor(10_000);

      assertThat(sentinel(3).failure).isEmpty();
      assertThat(sentinel(3).durable().committed()).isEqualTo(cluster.topology());
    }
  }
}
