package io.vedette.tests.simulation.server;

import static io.vedette.tests.simulation.workload.SimRespConnection.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One shard with three voters takes writes while some of them create their AOF. */
@ExtendWith(QuietServerLogs.class)
class IncompleteAofSimTest {
  private static final long TIMEOUT_MS = 60_000;

  /** The delay of each fsync, which makes the creation of an AOF take several seconds. */
  private static final long SLOW_FSYNC_MS = 1_500;

  private long seed;
  private Scheduler scheduler;
  private SimNetwork network;
  private SimCluster cluster;
  private SimProcess host;
  private SimNode master;
  private SimNode resynced;
  private SimNode other;
  private boolean isWriting;
  private long acknowledged;
  private long acknowledgedAtMs;
  private long longestPauseMs;

  /** The master returns after the sentinels have stopped waiting for missing copies. */
  @Test
  void crashesLoseNoWriteWhileAVoterCreatesItsAof() {
    for (long each : Seeds.range(5)) {
      start(each, "yes");
      resyncWith(400);
      other.kill();
      long wanted = acknowledged + scheduler.random().nextInt(1, 40);
      await(() -> acknowledged >= wanted);
      isWriting = false;
      resynced.kill();
      master.kill();
      resynced.slowDownFsyncs(0);
      scheduler.runFor(1_000);
      resynced.start();
      other.start();
      scheduler.runFor(40_000);
      master.start();

      assertThat(cluster.awaitHealthy(TIMEOUT_MS)).as("healthy with seed %d", seed).isTrue();
      SimRespConnection reader =
          new SimRespConnection(host, cluster.proxies().getFirst().address());
      assertThat(Long.parseLong(call(reader, "GET counter").text()))
          .as("counter with seed %d", seed)
          .isGreaterThanOrEqualTo(acknowledged);
    }
  }

  @Test
  void aVoterThatWritesDoNotNeedStaysAndCountsForWait() {
    start(Seeds.one(1), "yes");
    resyncWith(SLOW_FSYNC_MS);
    SimRespConnection client = connectToMaster();
    call(client, "SET key 1");
    assertThat(call(client, "WAIT 2 200")).isEqualTo(new Reply.Number(2));
    await(() -> !isCreatingAof(resynced) || !shard().isSettled() || confirmsFromMemory());

    assertThat(isCreatingAof(resynced)).isFalse();
    assertThat(longestPauseMs).isLessThan(50);
  }

  @ParameterizedTest
  @CsvSource({"kill,1200", "partition,4500"})
  void aVoterThatWritesNeedIsExcludedUntilItsAofIsComplete(String fault, long maxPauseMs) {
    start(Seeds.one(1), "yes");
    resyncWith(SLOW_FSYNC_MS);
    if (fault.equals("kill")) {
      other.kill();
    } else {
      network.block(master, other);
    }
    await(() -> shard().voters().isMasterAlone() || confirmsFromMemory());
    awaitWrites();

    assertThat(confirmsFromMemory()).isFalse();
    assertThat(isCreatingAof(resynced)).isTrue();
    assertThat(longestPauseMs).isLessThan(maxPauseMs);
    await(() -> shard().voters().contains(resynced.host()));
    assertThat(isCreatingAof(resynced)).isFalse();
  }

  @Test
  void anExclusionThatWaitsForTheNewAofMakesWayForAWrite() {
    start(Seeds.one(1), "yes");
    resyncWith(SLOW_FSYNC_MS);
    isWriting = false;
    other.kill();
    await(() -> shard().voters().isChanging());
    long startMs = scheduler.nowMs();

    assertThat(call(connectToMaster(), "INCR once")).isEqualTo(new Reply.Number(1));
    assertThat(scheduler.nowMs() - startMs).isLessThan(1_200);
    assertThat(confirmsFromMemory()).isFalse();
    assertThat(isCreatingAof(resynced)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "min-in-sync-copies,2,IN_SYNC",
    "confirm-writes,majority,MAJORITY",
    "confirm-writes,replica,REPLICA"
  })
  void aVoterThatMayNotBeExcludedCounts(String directive, String value, ConfirmPolicy policy) {
    start(Seeds.one(1), "yes");
    cluster.nodes().forEach(node -> node.configure(directive, value));
    resyncWith(SLOW_FSYNC_MS);
    assertThat(confirmsFromMemory(policy)).isFalse();
    other.kill();
    awaitWrites();

    assertThat(longestPauseMs).isLessThan(200);
    assertThat(confirmsFromMemory(policy)).isTrue();
    resynced.slowDownFsyncs(0);
    await(() -> !confirmsFromMemory(policy));
  }

  @Test
  void writesDoNotWaitForAnExclusionThatAFrozenReplicaMakesImpossible() {
    start(Seeds.one(1), "yes");
    cluster.nodes().forEach(node -> node.configure("min-in-sync-copies", "2"));
    resyncWith(SLOW_FSYNC_MS);
    other.freeze();
    awaitWrites();
    assertThat(longestPauseMs).isLessThan(600);
  }

  @Test
  void aVoterKeepsCountingWhileTheOtherReplicaLags() {
    start(Seeds.one(1), "yes");
    cluster.nodes().forEach(node -> node.configure("confirm-writes", "majority"));
    resyncWith(SLOW_FSYNC_MS);
    network.delay(master, other, 500);
    await(() -> confirmsFromMemory(ConfirmPolicy.MAJORITY));
    assertThat(scheduler.stepUntil(() -> !confirmsFromMemory(ConfirmPolicy.MAJORITY), 2_000))
        .isFalse();
  }

  @Test
  void theWarningCoversAClientsOwnPolicy() {
    start(Seeds.one(1), "yes");
    cluster.nodes().forEach(node -> node.configure("confirm-writes", "no"));
    resyncWith(SLOW_FSYNC_MS);
    other.kill();
    SimRespConnection client = connectToMaster();
    call(client, "CLIENT CONFIRM majority");
    call(client, "SET key 1");
    assertThat(call(client, "INFO clients").text()).contains("confirm_from_memory:1");
  }

  @Test
  void aVoterCountsWhileTheSentinelsAreAbsent() {
    start(Seeds.one(1), "yes");
    resyncWith(SLOW_FSYNC_MS);
    cluster.sentinels().forEach(SimProcess::kill);
    scheduler.runFor(2_000);
    network.delay(master, other, 400);
    awaitWrites();

    assertThat(confirmsFromMemory()).isTrue();
    assertThat(longestPauseMs).isLessThan(600);
  }

  /** Sentinels of release 0.9 do the same: they grant leases, and exclude no such voter. */
  @Test
  void aVoterCountsIfItsExclusionDoesNotHappen() {
    start(Seeds.one(1), "yes");
    resyncWith(SLOW_FSYNC_MS);
    cluster.sentinels().forEach(sentinel -> sentinel.slowDownFsyncs(20_000));
    other.kill();
    awaitWrites();

    assertThat(confirmsFromMemory()).isTrue();
    assertThat(longestPauseMs).isLessThan(5_500);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void enablingTheAofPausesNoWritesAndExcludesNoVoter(boolean isMasterFirst) {
    start(Seeds.one(1), "no");
    Shard before = shard();
    List<SimNode> nodes = List.of(master, resynced, other);
    resynced.slowDownFsyncs(400);
    other.slowDownFsyncs(300);
    master.slowDownFsyncs(isMasterFirst ? 0 : 200);
    for (SimNode node : isMasterFirst ? nodes : nodes.reversed()) {
      node.configure("appendonly", "yes");
      scheduler.runFor(200);
    }
    assertThat(confirmsFromMemory()).isTrue();
    await(() -> nodes.stream().noneMatch(this::isCreatingAof));
    awaitWrites();

    assertThat(confirmsFromMemory()).isFalse();
    assertThat(longestPauseMs).isLessThan(50);
    assertThat(shard().voters()).isEqualTo(before.voters());
  }

  @Test
  void aMasterThatCreatesItsAofConfirmsWithBothReplicas() {
    start(Seeds.one(1), "yes");
    recreateMastersAof();
    network.delay(master, other, 100);
    awaitWrites();
    assertThat(longestPauseMs).isBetween(100L, 150L);
    assertThat(confirmsFromMemory()).isFalse();

    other.freeze();
    awaitWrites();
    assertThat(longestPauseMs).isLessThan(500);
    assertThat(confirmsFromMemory()).isTrue();
  }

  /** The replicas may be excluded before the master loses its own files. */
  @ParameterizedTest
  @ValueSource(ints = {0, 300, 2_500})
  void aCleanupOnAllHostsDoesNotHoldWritesUntilTheFilesAreComplete(int masterLaterMs) {
    start(Seeds.one(1), "yes");
    for (SimNode replica : List.of(resynced, other)) {
      replica.slowDownFsyncs(SLOW_FSYNC_MS);
      deleteAof(replica);
    }
    scheduler.runFor(masterLaterMs);
    deleteAof(master);
    await(() -> isCreatingAof(master));
    master.slowDownFsyncs(400);
    await(() -> isCreatingAof(resynced) && isCreatingAof(other));
    awaitWrites();
    await(() -> !isCreatingAof(master));
    master.slowDownFsyncs(0);
    await(() -> !isCreatingAof(resynced) && !isCreatingAof(other) && shard().isSettled());
    awaitWrites();

    assertThat(longestPauseMs).isLessThan(1_200);
    assertThat(confirmsFromMemory()).isFalse();
  }

  @Test
  void aLoneMasterDoesNotWaitForItsNewAof() {
    start(Seeds.one(1), "yes");
    List.of(resynced, other).forEach(SimNode::kill);
    await(() -> shard().voters().isMasterAlone());
    recreateMastersAof();
    awaitWrites();

    assertThat(longestPauseMs).isLessThan(50);
    assertThat(confirmsFromMemory()).isTrue();
  }

  private void start(long newSeed, String appendOnly) {
    seed = newSeed;
    scheduler = new Scheduler(seed);
    network = new SimNetwork(scheduler, 500);
    List<String> directives = new ArrayList<>(List.of("confirm-writes", "in-sync", "save", ""));
    directives.addAll(List.of("protected-mode", "no", "lost-writes-max-bytes", "0"));
    directives.addAll(List.of("appendonly", appendOnly));
    cluster =
        new SimCluster(
            network,
            new SimClusterLayout(3, 1, 2, directives, 3_000, SimSentinelSettings.NEW_CLUSTER));
    host = new SimProcess(network, "client");
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(3_000);
    master = cluster.node(shard().master());
    resynced = cluster.node(shard().replicas().getFirst().node());
    other = cluster.node(shard().replicas().getLast().node());
    acknowledged = 0;
    isWriting = true;
    write(connectToMaster());
    awaitWrites();
    longestPauseMs = 0;
  }

  private void write(SimRespConnection client) {
    client.send(
        List.of(command("INCR counter")),
        replies -> {
          if (isWriting && replies.getFirst() instanceof Reply.Number(long value)) {
            longestPauseMs = Math.max(longestPauseMs, scheduler.nowMs() - acknowledgedAtMs);
            acknowledged = value;
            acknowledgedAtMs = scheduler.nowMs();
            host.schedule(10_000, () -> write(client));
          }
        });
  }

  private void resyncWith(long fsyncMs) {
    resynced.slowDownFsyncs(fsyncMs);
    resynced.forceFullSync(shard().name());
    network.reset(it -> it.owner() == resynced && it.remote() == master);
    await(() ->
        master.replication(shard().name()).replicas().attached().stream()
            .anyMatch(it -> it.node().equals(resynced.host()) && it.isRebuildingAof()));
  }

  private void recreateMastersAof() {
    deleteAof(master);
    await(() -> isCreatingAof(master));
    master.slowDownFsyncs(SLOW_FSYNC_MS);
    longestPauseMs = 0;
  }

  private static void deleteAof(SimNode node) {
    node.disk().deleteAll(".*/appendonlydir(/.*)?");
  }

  private void awaitWrites() {
    long wanted = acknowledged + 10;
    await(() -> acknowledged >= wanted);
  }

  private void await(BooleanSupplier condition) {
    assertThat(scheduler.stepUntil(condition, TIMEOUT_MS)).as("seed %d", seed).isTrue();
  }

  private boolean isCreatingAof(SimNode node) {
    return node.replication(shard().name()).durableOffset() < 0;
  }

  private boolean confirmsFromMemory() {
    return confirmsFromMemory(ConfirmPolicy.IN_SYNC);
  }

  private boolean confirmsFromMemory(ConfirmPolicy policy) {
    return master.replication(shard().name()).quorum().incompleteVoters().areCounted(policy);
  }

  private SimRespConnection connectToMaster() {
    return new SimRespConnection(host, shard().masterCopy().endpoint());
  }

  private static Reply call(SimRespConnection client, String text) {
    return client.call(List.of(command(text)), TIMEOUT_MS).orElseThrow().getFirst();
  }

  private Shard shard() {
    return cluster.topology().shards().getFirst();
  }
}
