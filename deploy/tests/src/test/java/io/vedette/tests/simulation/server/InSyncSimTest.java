package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scripted failures of one shard under {@code confirm-writes in-sync}. */
@ExtendWith(QuietServerLogs.class)
class InSyncSimTest {
  private static final long TIMEOUT_MS = 30_000;
  private static final long OUTAGE_MS = 10_000;
  private static final long MAX_STALL_MS = 1_200;

  /**
   * A replica that still answers the sentinels may only be slow, and ruling that out takes time.
   */
  private static final long MAX_PARTITION_STALL_MS = 4_500;

  private final long seed = Seeds.one(1);
  private final Scheduler scheduler = new Scheduler(seed);
  private final SimNetwork network = new SimNetwork(scheduler, 500);
  private SimCluster cluster;
  private SimRespConnection client;
  private int counter;

  @ParameterizedTest
  @CsvSource({"2,kill", "2,freeze", "2,partition", "3,kill", "3,freeze", "3,partition"})
  void theMasterContinuesAloneAndTheReplicasRejoin(int copies, String fault) {
    start(copies);
    List<SimNode> replicas = replicas();
    switch (fault) {
      case "kill" -> replicas.forEach(SimNode::kill);
      case "freeze" -> replicas.forEach(SimNode::freeze);
      default -> replicas.forEach(replica -> network.block(master(), replica));
    }
    assertThat(timeIncrementMs())
        .isLessThan(fault.equals("partition") ? MAX_PARTITION_STALL_MS : MAX_STALL_MS);
    assertThat(master().topology().shards().getFirst().voters().nodes())
        .containsExactly(shard().master());
    // The reply can arrive before any sentinel has written the commit to its journal.
    scheduler.runUntil(() -> cluster.topology().equals(master().topology()), MAX_STALL_MS);
    assertThat(shard().voters().nodes()).containsExactly(shard().master());
    assertThat(problems()).anyMatch(it -> it.contains("no redundancy"));

    network.heal();
    replicas.stream().filter(SimNode::isAlive).forEach(SimNode::thaw);
    heal();
    master().kill();
    assertThat(timeIncrementMs()).isLessThan(MAX_STALL_MS);
  }

  @Test
  void aDeadVoterIsExcludedAfterSomeSecondsAlthoughAMajorityRemains() {
    start(3);
    SimNode dead = replicas().getFirst();
    dead.kill();
    scheduler.runFor(2_000);
    increment();
    assertThat(shard().isSettled()).isTrue();
    scheduler.runFor(2_500);
    assertThat(shard().voters().outOfSync()).containsExactly(dead.host());
    assertThat(shard().voters().isChanging()).isFalse();
    increment();
  }

  @Test
  void readsKeepAMajorityOfVotersWhileMastersAreShutDownInTurn() {
    start(3);
    for (int turn = 0; turn < 2; turn++) {
      SimNode master = master();
      master.terminate();
      assertThat(scheduler.runUntil(() -> !master.isAlive(), TIMEOUT_MS)).isTrue();
      assertThat(call("GET counter").text()).isEqualTo("1");
      scheduler.runFor(OUTAGE_MS);
      assertThat(shard().voters().nodes()).hasSize(2);
    }
  }

  @Test
  void aDisconnectedReplicaOfAnIdleMasterStaysExcluded() {
    start(3);
    SimNode replica = replicas().getFirst();
    network.block(master(), replica);
    network.block(replica, master());
    scheduler.runFor(OUTAGE_MS);
    Topology excluded = cluster.topology();
    assertThat(shard().voters().outOfSync()).containsExactly(replica.host());
    scheduler.runFor(OUTAGE_MS);
    assertThat(cluster.topology().version()).isEqualTo(excluded.version());
  }

  /**
   * The replica acknowledges the write, but the sentinels may finish its exclusion all the same.
   */
  @Test
  void aWriteDuringTheExclusionOfTheLastReplicaWaitsForTheDisk() {
    start(2);
    SimNode replica = replicas().getFirst();
    replica.freeze();
    client.call(List.of(List.of("SET", "waiting", "1")), 1);
    assertThat(scheduler.runUntil(() -> shard().voters().isChanging(), OUTAGE_MS)).isTrue();
    master().setDiskHung(true);
    scheduler.runFor(2);
    cluster.sentinels().forEach(SimProcess::freeze);
    replica.thaw();
    assertThat(client.call(List.of(List.of("INCR", "counter")), 100)).isEmpty();
  }

  @Test
  void anExcludedCopyIsNotPromotedAndTheLoneMasterLosesNothing() {
    SimNode replica = startAndExcludeReplica();
    SimNode master = master();
    master.powerOff();
    replica.thaw();
    scheduler.runFor(OUTAGE_MS);
    assertThat(master()).isSameAs(master);
    heal();
    increment();
  }

  @Test
  void anEmptyMasterAndAnExcludedCopyWaitForTheOperator() {
    SimNode replica = startAndExcludeReplica();
    long epoch = shard().epoch();
    master().powerOff();
    master().wipeDirectory();
    master().start();
    replica.thaw();
    scheduler.runFor(OUTAGE_MS);
    assertThat(shard().epoch()).isEqualTo(epoch);
    assertThat(problems())
        .anyMatch(it -> it.contains("the copy with the newest data is out of sync"));

    cluster
        .sentinels()
        .getFirst()
        .submit(new OperatorRequest.Promote(shard().name(), replica.host(), Set.of()));
    heal();
    assertThat(master()).isSameAs(replica);
    assertThat(shard().dataLoss()).contains("on an operator's command");
  }

  @Test
  void majorityStillCountsTheExcludedCopies() {
    startAndExcludeReplica();
    call("CLIENT CONFIRM majority");
    assertThat(call("SET other 1")).isInstanceOf(Reply.Failure.class);
  }

  @Test
  void theVotersDoNotShrinkBelowTheMinimum() {
    start(5, "min-in-sync-copies", "2");
    replicas().subList(0, 3).forEach(SimNode::kill);
    assertThat(timeIncrementMs()).isLessThan(MAX_STALL_MS);
    assertThat(shard().voters().nodes()).hasSize(2);
    replicas().getLast().kill();
    scheduler.runFor(OUTAGE_MS);
    assertThat(call("INCR counter").toString()).contains("NOREPLICAS");
    heal();
    increment();
  }

  @Test
  void anUnsatisfiableMinInSyncCopiesRefusesWritesAndIsReported() {
    start(2);
    call("CONFIG SET min-in-sync-copies 3");
    scheduler.runFor(1_000);
    assertThat(call("INCR counter").toString()).contains("NOREPLICAS");
    assertThat(problems()).singleElement().asString().contains("min-in-sync-copies is 3");
  }

  @Test
  void aNewCopyVotesOnlyWhenItsAofIsComplete() {
    start(3);
    SimNode leaving = replicas().getFirst();
    SimNode added = cluster.addNode();
    added.slowDownFsyncs(400);
    added.start();
    assertThat(
            scheduler.runUntil(
                () -> cluster.requestLeave(cluster.sentinels().getFirst(), leaving), TIMEOUT_MS))
        .isTrue();
    assertThat(scheduler.runUntil(() -> shard().voters().contains(added.host()), TIMEOUT_MS))
        .isTrue();
    assertThat(added.storedLists(shard().name(), List.of("list"))).as("files to load").isNotEmpty();
    assertThat(added.replication(shard().name()).durableOffset()).isPositive();
  }

  @Test
  void aReadFailsAtOnceIfOnlyTheMasterHadSpaceForTheLastWrite() {
    start(3);
    master().disk().limitFreeSpace(0);
    replicas().forEach(replica -> replica.setDiskFull(true));
    assertThat(call("SET last 1").text()).startsWith("UNKNOWN");
    List<Reply> replies =
        client.call(List.of(List.of("GET", "last"), List.of("GET", "counter")), 50).orElseThrow();
    assertThat(replies.getFirst().text()).endsWith("No space left on device");
    assertThat(replies.getLast().text()).isEqualTo("1");
  }

  @Test
  void anExcludedCopyCanBeReplaced() {
    SimNode replica = startAndExcludeReplica();
    cluster.removeNode(replica);
    SimNode added = cluster.addNode();
    added.start();
    assertThat(
            scheduler.runUntil(
                () -> cluster.requestLeave(cluster.sentinels().getFirst(), replica), TIMEOUT_MS))
        .isTrue();
    heal();
    assertThat(replicas()).containsExactly(added);
    master().kill();
    increment();
  }

  @Test
  void aLoneMasterStillWaitsForFsyncAfterItsReplicaIsForgotten() {
    SimNode replica = startAndExcludeReplica();
    cluster.removeNode(replica);
    scheduler.runFor(OUTAGE_MS);
    cluster.sentinels().getFirst().submit(new OperatorRequest.Forget(Set.of(replica.host())));
    heal();
    for (int i = 0; i < 20; i++) {
      increment();
    }
    master().powerOff();
    heal();
    increment();
  }

  @Test
  void aLoneMasterWithAHungDiskHandsOverWhenItsReplicaReturns() {
    SimNode replica = startAndExcludeReplica();
    master().setDiskHung(true);
    call("SET other 1");
    replica.thaw();
    assertThat(scheduler.runUntil(() -> master() == replica, TIMEOUT_MS)).isTrue();
    increment();
  }

  /** The master cannot answer the fence, so its node must stop answering heartbeats for it. */
  @Test
  void aMasterWhoseWriteBlocksItsEventLoopIsReplaced() {
    start(3);
    SimNode blocked = master();
    blocked.hangDiskSuddenly();
    client.call(List.of(List.of("SET", "waiting", "1")), 100);
    long ticks = blocked.ticks(shard().name());
    assertThat(scheduler.runUntil(() -> master() != blocked, 5_000)).isTrue();
    assertThat(blocked.ticks(shard().name())).isEqualTo(ticks);
    increment();
    blocked.setDiskHung(false);
    heal();
    increment();
  }

  @Test
  void anExcludedCopyDoesNotReplaceAMasterWithOlderFiles() {
    start(2);
    Runnable rollBack = master().backUpDirectory();
    increment();
    replicas().getFirst().freeze();
    increment();
    long epoch = shard().epoch();
    master().powerOff();
    rollBack.run();
    master().start();
    replicas().getFirst().thaw();
    scheduler.runFor(OUTAGE_MS);
    assertThat(shard().epoch()).isEqualTo(epoch);
  }

  @Test
  void aPerClientInSyncPolicyDoesNotShrinkTheVotersOfAMajorityDatabase() {
    start(2);
    call("CONFIG SET confirm-writes majority");
    call("CLIENT CONFIRM in-sync");
    replicas().getFirst().freeze();
    assertThat(call("INCR counter")).isInstanceOf(Reply.Failure.class);
    assertThat(shard().isSettled()).isTrue();
  }

  private void start(int copies, String... more) {
    List<String> directives = new ArrayList<>(List.of(more));
    directives.addAll(List.of("confirm-writes", "in-sync", "appendonly", "yes", "save", ""));
    directives.addAll(List.of("protected-mode", "no", "lost-writes-max-bytes", "0"));
    cluster =
        new SimCluster(network, new SimClusterLayout(copies, 1, copies - 1, directives, 3_000));
    SimProcess host = new SimProcess(network, "client");
    host.start();
    heal();
    client = new SimRespConnection(host, cluster.proxies().getFirst().address());
    increment();
    // Idle sentinels react most slowly.
    scheduler.runFor(5_000);
  }

  private SimNode startAndExcludeReplica() {
    start(2);
    SimNode replica = replicas().getFirst();
    replica.freeze();
    network.reset(socket -> socket.owner() == replica);
    increment();
    increment();
    return replica;
  }

  private void heal() {
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).as("healthy with seed %d", seed).isTrue();
  }

  /** The reply shows any lost or repeated write. */
  private void increment() {
    assertThat(call("INCR counter"))
        .as("counter with seed %d", seed)
        .isEqualTo(new Reply.Number(++counter));
  }

  private long timeIncrementMs() {
    long startMs = scheduler.nowMs();
    increment();

    return scheduler.nowMs() - startMs;
  }

  private Reply call(String command) {
    return client.call(List.of(List.of(command.split(" "))), TIMEOUT_MS).orElseThrow().getFirst();
  }

  private List<String> problems() {
    return cluster.sentinels().getFirst().recoveryReport().problems();
  }

  private Shard shard() {
    return cluster.topology().shards().getFirst();
  }

  private SimNode master() {
    return cluster.node(shard().master());
  }

  private List<SimNode> replicas() {
    return shard().replicas().stream().map(copy -> cluster.node(copy.node())).toList();
  }
}
