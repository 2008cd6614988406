package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.GroupView;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.testkit.Seeds;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests changes of the voting sentinels. */
class GroupChangeSimTest {
  private static final int SEEDS = 30;
  private static final List<Chaos.Fault> FAULTS =
      Stream.of(
              "ADD_SENTINELS ADD_SENTINELS REMOVE_SENTINELS REMOVE_SENTINELS REMOVE_SENTINELS RESTART RESTART",
              "CRASH_NODE CRASH_SENTINEL BLINK_SENTINEL PAUSE_NODE PAUSE_SENTINEL RESUME HANDOVER",
              "ISOLATE CUT_ONE_WAY LOSSY_NETWORK SLOW_NETWORK HEAL_NETWORK HEAL_NETWORK HEAL_NETWORK")
          .flatMap(names -> Stream.of(names.split(" ")))
          .map(Chaos.Fault::valueOf)
          .toList();

  private Cluster cluster;

  private void start(long seed, int sentinels) {
    cluster = new Cluster(seed, sentinels, 3, 2, 2);
    cluster.quorum = 1;
    cluster.startAll();
    assertThat(cluster.awaitHealthy(10_000)).isNotNegative();
    cluster.world.runFor(3_000);
  }

  private List<String> voters() {
    return cluster.topology().sentinels().members().stream()
        .map(SentinelGroup.Member::name)
        .toList();
  }

  private SimSentinel sentinel(int port) {
    return cluster.sentinels.get(new Endpoint("s", port));
  }

  private SimSentinel add(String name, int replicas) {
    SimSentinel added =
        cluster.addSentinel(name, List.copyOf(cluster.sentinels.keySet()), replicas);
    added.start();
    return added;
  }

  private Optional<String> request(int port, OperatorRequest request) {
    return sentinel(port).core.submit(request, sentinel(port).clockMs()).map(Refusal::reply);
  }

  private Optional<String> remove(int askedPort, String name) {
    return request(askedPort, new OperatorRequest.RemoveSentinel(name));
  }

  private GroupView report(int port) {
    return sentinel(port).core.views(sentinel(port).clockMs()).group();
  }

  /** Fails if a master refuses writes at any moment. */
  private void runWithoutWritePause(int durationMs) {
    for (int ms = 0; ms < durationMs; ms++) {
      cluster.world.runFor(1);
      for (Shard shard : cluster.topology().shards()) {
        assertThat(cluster.node(shard.master()).copies.get(shard.name()).mayWrite())
            .as(cluster::toString)
            .isTrue();
      }
    }
  }

  private void assertFailoverWorks() {
    SimNode master = cluster.masterNode("shard-0");
    cluster.world.isolate(master.control);
    cluster.world.runFor(4_000);
    assertThat(cluster.masterNode("shard-0")).as(cluster::toString).isNotSameAs(master);
    assertThat(cluster.masterNode("shard-0").copies.get("shard-0").mayWrite()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void allSentinelsAreReplacedWithoutAPauseOfWrites(int count) {
    start(count, count);
    for (int i = 1; i <= count; i++) {
      add("new-" + i, 2);
      runWithoutWritePause(4_000);
      assertThat(remove(i, "sentinel-" + i)).isEmpty();
      runWithoutWritePause(1_500);
      assertThat(sentinel(i).isUp()).as("the removed sentinel runs").isFalse();
      cluster.retire(sentinel(i));
    }
    assertThat(voters()).hasSize(count).allMatch(name -> name.startsWith("new-"));
    assertFailoverWorks();
  }

  @Test
  void fiveSentinelsSurviveTwoFailures() {
    start(1, 3);
    add("sentinel-4", 2);
    add("sentinel-5", 2);
    runWithoutWritePause(4_000);
    sentinel(1).crash();
    sentinel(2).crash();
    runWithoutWritePause(2_000);
    assertFailoverWorks();
  }

  @Test
  void newSentinelsCannotFormAMajorityFromTheirConfigFilesAlone() {
    start(1, 3);
    List<SimSentinel> added =
        Stream.of("a", "b", "c", "d")
            .map(name -> cluster.addSentinel(name, cluster.contacts, 2))
            .toList();
    List<Endpoint> all = List.copyOf(cluster.sentinels.keySet());
    for (SimSentinel one : added) {
      one.config = cluster.configure(one.config.name(), one.control, all, 2);
      one.start();
    }
    cluster.world.runFor(300);
    Topology before = cluster.topology();
    for (SimSentinel one : added) {
      cluster.contacts.forEach(old -> cluster.world.cut(one.control, old));
      cluster.world.cut(cluster.masterNode("shard-0").control, one.control);
    }
    runWithoutWritePause(15_000);
    assertThat(cluster.topology()).isEqualTo(before);
  }

  @Test
  void aSecondGroupChangeWaitsUntilTheMastersConfirmTheFirst() {
    start(1, 3);
    cluster.masterNode("shard-0").missesTopologies = true;
    add("sentinel-4", 2);
    add("sentinel-5", 2);
    runWithoutWritePause(5_000);
    assertThat(voters()).hasSize(4);
    assertThat(remove(2, "sentinel-1").orElseThrow()).contains("shard-0 has not confirmed");
    cluster.masterNode("shard-0").missesTopologies = false;
    runWithoutWritePause(3_000);
    assertThat(voters()).hasSize(5);
  }

  @Test
  void aRemovalThatWouldLoseTheMajorityIsRefused() {
    start(1, 3);
    sentinel(3).crash();
    cluster.world.runFor(2_000);
    assertThat(remove(1, "sentinel-2").orElseThrow()).contains("no majority of the remaining");
    assertThat(request(1, new OperatorRequest.ForceSentinels()).orElseThrow())
        .contains("use SENTINEL LEAVE");
    assertThat(remove(1, "sentinel-3")).isEmpty();
    runWithoutWritePause(1_000);
    assertThat(voters()).containsExactly("sentinel-1", "sentinel-2");
    sentinel(3).start();
    runWithoutWritePause(5_000);
    assertThat(sentinel(3).isUp()).as("a sentinel that was removed while it was down").isFalse();
  }

  @Test
  void aSentinelReplacesOneOfTheSameNameOnlyIfThatIsDown() {
    start(1, 3);
    SimSentinel moved = add("sentinel-3", 2);
    runWithoutWritePause(5_000);
    assertThat(report(1).problems()).singleElement().asString().contains("has the same name");
    cluster.retire(sentinel(3));
    runWithoutWritePause(4_000);
    assertThat(cluster.topology().sentinels().voters()).hasSize(3).contains(moved.control);
    assertThat(report(1).problems()).isEmpty();
  }

  @Test
  void theOperatorCanForceANewGroupAfterLosingTheMajority() {
    start(1, 3);
    sentinel(1).crash();
    sentinel(2).crash();
    add("sentinel-4", 2);
    cluster.world.runFor(6_000);
    assertThat(report(3).problems()).anyMatch(it -> it.contains("recover --forget-sentinels"));
    assertThat(request(3, new OperatorRequest.ForceSentinels())).isEmpty();
    cluster.world.runFor(1_000);
    assertThat(voters()).containsExactly("sentinel-3", "sentinel-4");
    runWithoutWritePause(1_000);
    assertFailoverWorks();
  }

  @Test
  void theReplicaCountFollowsTheConfigOfAMajorityOfSentinels() {
    start(1, 3);
    restartWithReplicas(1, 1);
    assertThat(cluster.topology().copies()).hasSize(6);
    assertThat(sentinel(1).events).noneMatch(event -> event.name().equals("-slave"));
    assertThat(report(2).warnings())
        .containsExactly(
            "'replicas' is 1 in the configuration of sentinel-1, but the database's value is 2");
    restartWithReplicas(2, 1);
    assertThat(cluster.topology().copies()).hasSize(4);
    sentinel(2).crash();
    restartWithReplicas(3, 2);
    assertThat(cluster.topology().copies()).hasSize(4);
  }

  private void restartWithReplicas(int port, int replicas) {
    SimSentinel sentinel = sentinel(port);
    sentinel.crash();
    sentinel.config =
        cluster.configure("sentinel-" + port, sentinel.control, cluster.contacts, replicas);
    sentinel.start();
    cluster.world.runFor(20_000);
  }

  @Test
  void changesAmidFaultsLoseNoWriteAndNeverFork() {
    long[] seeds = Seeds.range(SEEDS);
    long changes = 0;
    for (long seed : seeds) {
      try {
        start(seed, seed % 4 == 0 ? 1 : 3);
        new Chaos(cluster, FAULTS).injectFault(40);
        changes += validate();
      } catch (AssertionError | RuntimeException e) {
        throw new AssertionError("-Dvedette.seed=" + seed + " " + cluster, e);
      }
    }
    assertThat(changes).isGreaterThanOrEqualTo(seeds.length < SEEDS ? 0 : 4L * seeds.length);
  }

  /** Returns the number of changes of the voters. */
  private long validate() {
    // The operator lets removed sentinels join again. Some learn of their removal only now.
    for (int round = 0; round < 4; round++) {
      cluster.heal();
      cluster.world.runFor(6_000);
    }
    assertThat(cluster.awaitHealthy(10_000)).as("recovery").isNotNegative();
    assertThat(cluster.topology().sentinels().voters())
        .hasSameElementsAs(cluster.sentinels.keySet());
    for (Shard shard : cluster.topology().shards()) {
      assertThat(
              cluster
                  .node(shard.master())
                  .copies
                  .get(shard.name())
                  .missing(cluster.invariants.acknowledged(shard.name())))
          .as("%s keeps its acknowledged writes", shard.name())
          .isEmpty();
    }
    List<List<Endpoint>> groups = cluster.invariants.groups();
    long changes = 0;
    for (int i = 1; i < groups.size(); i++) {
      Set<Endpoint> union = new HashSet<>(groups.get(i));
      union.addAll(groups.get(i - 1));
      int difference = 2 * union.size() - groups.get(i).size() - groups.get(i - 1).size();
      assertThat(difference).as("%s after %s", groups.get(i), groups.get(i - 1)).isLessThan(2);
      changes += difference;
    }
    return changes;
  }

  @Test
  void aNodeThatWasDownFindsTheReplacedSentinels() {
    start(1, 1);
    SimNode away = cluster.node("node-3");
    away.crash();
    add("sentinel-2", 2);
    cluster.world.runFor(5_000);
    assertThat(remove(1, "sentinel-1")).isEmpty();
    cluster.world.runFor(1_500);
    cluster.retire(sentinel(1));
    away.start();
    assertThat(cluster.awaitHealthy(5_000)).as(cluster::toString).isNotNegative();
  }

  @Test
  void anUpgradeRecordsTheGroupOnlyWhenTheFilesAgree() {
    cluster = new Cluster(1, 3, 3, 2, 2);
    cluster.quorum = 1;
    cluster.startAll();
    cluster.world.runFor(5_000);
    // Restart all processes on files that have no group.
    cluster.world.processes.values().forEach(Process::crash);
    Topology old = cluster.topology().withSentinels(SentinelGroup.NONE);
    cluster.nodes.values().forEach(node -> node.stored = old);
    cluster
        .sentinels
        .values()
        .forEach(it ->
            it.replaceLedger(
                new LedgerState(it.durable().votedEpoch(), it.durable().votedFor(), old, old)));
    cluster.invariants.forgetTopologies();
    SimSentinel odd = sentinel(1);
    odd.config = cluster.configure("sentinel-1", odd.control, cluster.contacts.subList(0, 2), 2);
    cluster.startAll();
    cluster.world.runFor(15_000);
    assertThat(voters()).isEmpty();
    assertThat(report(2).warnings()).singleElement().asString().contains("'sentinels' differs");
    assertThat(remove(2, "sentinel-3").orElseThrow()).contains("'sentinels' differs");
    restartWithReplicas(1, 2);
    assertThat(voters()).hasSize(3);
  }
}
