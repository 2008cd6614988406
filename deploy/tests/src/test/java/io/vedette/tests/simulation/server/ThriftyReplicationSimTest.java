package io.vedette.tests.simulation.server;

import static io.vedette.tests.simulation.workload.SimRespConnection.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.node.subsystem.replication.Replication;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks which replicas get each write at once, while one client writes as fast as it can. */
@ExtendWith(QuietServerLogs.class)
class ThriftyReplicationSimTest {
  private static final long TIMEOUT_MS = 60_000;

  private final Scheduler scheduler = new Scheduler(1);
  private final SimNetwork network = SimNetwork.withoutJitter(scheduler);
  private final SimProcess host = new SimProcess(network, "clients");
  private SimCluster cluster;
  private SimRespConnection client;
  private String shard;
  private SimNode master;

  /** The number of writes that each replica had when their reply arrived. */
  private final Map<SimNode, Integer> promptWrites = new HashMap<>();

  private int writes;
  private long longestWriteUs;

  private void start(int copies, String policy) {
    List<String> directives =
        List.of(
            "confirm-writes",
            policy,
            "appendonly",
            "no",
            "save",
            "",
            "protected-mode",
            "no",
            "lost-writes-max-bytes",
            "0");
    cluster =
        new SimCluster(network, new SimClusterLayout(copies, 1, copies - 1, directives, 1_000));
    cluster.nodes().forEach(SimNode::enablePersistenceReports);
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    shard = cluster.shardOf("key").name();
    master = cluster.node(cluster.shardOf("key").master());
    client = connect();
    writeFor(500);
  }

  private SimRespConnection connect() {
    return new SimRespConnection(host, cluster.proxies().getFirst().address());
  }

  private Reply call(SimRespConnection connection, String line) {
    List<Reply> replies = new ArrayList<>();
    connection.send(List.of(command(line)), replies::addAll);
    assertThat(scheduler.stepUntil(() -> !replies.isEmpty(), TIMEOUT_MS)).isTrue();
    assertThat(replies.getFirst()).isNotInstanceOf(Reply.Failure.class);
    return replies.getFirst();
  }

  private long timeUs(String line) {
    long startUs = scheduler.nowUs();
    call(client, line);
    return scheduler.nowUs() - startUs;
  }

  private Replication replication() {
    return master.replication(shard);
  }

  private List<SimNode> replicas() {
    return cluster.nodes().stream().filter(node -> node != master && node.isAlive()).toList();
  }

  private boolean hasAllWrites(SimNode replica) {
    return replica.replication(shard).offset() >= replication().writtenOffset();
  }

  private void writeFor(long durationMs) {
    promptWrites.clear();
    writes = 0;
    longestWriteUs = 0;
    for (long endMs = scheduler.nowMs() + durationMs; scheduler.nowMs() < endMs; writes++) {
      longestWriteUs = Math.max(longestWriteUs, timeUs("INCR key"));
      replicas()
          .forEach(node -> promptWrites.merge(node, hasAllWrites(node) ? 1 : 0, Integer::sum));
    }
  }

  private long countEagerReplicas() {
    writeFor(200);
    return promptWrites.values().stream().filter(count -> count > writes / 2).count();
  }

  private SimNode eagerReplica() {
    return replicas().stream().max(Comparator.comparing(promptWrites::get)).orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"3, in-sync, 1", "5, in-sync, 2", "5, majority, 2", "5, replica, 1", "2, in-sync, 1"})
  void onlyTheReplicasThatThePolicyNeedsAreEager(int copies, String policy, int eager) {
    start(copies, policy);
    assertThat(countEagerReplicas()).isEqualTo(eager);
    assertThat(replication().thrifty().batchedReplicas()).isEqualTo(copies - 1 - eager);

    scheduler.runFor(11);
    assertThat(replicas()).allMatch(this::hasAllWrites);
  }

  @Test
  void withoutConfirmationAllReplicasAreEager() {
    start(3, "no");
    for (int i = 0; i < 1_000; i++) {
      call(client, "INCR key");
      call(client, "WAIT 1 0");
      assertThat(replication().thrifty().batchedReplicas()).isZero();
    }
  }

  @Test
  void aQuietMasterSendsToAll() {
    start(3, "in-sync");
    replication().settings().minThriftyAppendsPerSecond = 100_000;
    writeFor(200);
    assertThat(countEagerReplicas()).isEqualTo(2);
  }

  @Test
  void aSingleClientThatAwaitsEachReplyGetsTheFastestReplica() {
    start(3, "in-sync");
    replication().settings().minThriftyAppendsPerSecond = 100;
    writeFor(300);
    assertThat(countEagerReplicas()).isEqualTo(2);
    assertThat(writes).as("writes in 200 ms").isGreaterThan(40);

    for (int ms = 0; ms < 300; ms++) {
      client.send(List.of(command("INCR key"), command("INCR key")), _ -> {});
      scheduler.runFor(1);
    }
    assertThat(replication().thrifty().batchedReplicas()).isOne();
  }

  @Test
  void aLargeWriteDoesNotWaitForTheTimer() {
    start(3, "in-sync");
    for (int i = 0; i < 20; i++) {
      call(client, "SET key " + "x".repeat(33_000));
      assertThat(replicas()).allMatch(this::hasAllWrites);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "stall, true",
    "crash, true",
    "partition, true",
    "stall, false",
    "crash, false",
    "partition, false"
  })
  void writesPauseOnlyBrieflyWhenTheEagerReplicaFails(String fault, boolean hasOtherClient) {
    start(3, "in-sync");
    if (hasOtherClient) {
      // A direct connection, so that its writes reach the master while others wait.
      SimRespConnection other =
          new SimRespConnection(
              host, cluster.shardOf("key").copy(master.host()).orElseThrow().endpoint());
      host.every(1, () -> other.send(List.of(command("INCR other")), _ -> {}));
    }
    SimNode eager = eagerReplica();
    switch (fault) {
      case "stall" -> eager.freeze();
      case "crash" -> eager.kill();
      default -> network.partition(eager, cluster.processes());
    }
    writeFor(400);
    // Without another client, only the timer of the batch wakes the master.
    assertThat(longestWriteUs).isLessThan(hasOtherClient ? 3_000 : 11_000);
    assertThat(writes).as("only one write waits for the hedge").isGreaterThan(400);
  }

  @Test
  void aStalledEagerReplicaIsReplacedEvenIfFullBatchesConfirmTheWrites() {
    start(3, "in-sync");
    eagerReplica().freeze();
    SimRespConnection other = connect();
    for (int i = 0; i < 20; i++) {
      other.send(List.of(command("INCR other")), _ -> {});
      scheduler.runFor(1);
      call(client, "SET key " + "x".repeat(33_000));
    }
    assertThat(timeUs("SET key 1")).isLessThan(1_000);
  }

  @Test
  void theLookupsOfReplicatedCommandsAreNotReaders() {
    start(3, "in-sync");
    call(client, "COPY key other");
    writeFor(300);
    assertThat(countEagerReplicas()).isOne();
  }

  @Test
  void theReadsOfAFormerMasterDoNotKeepItEager() {
    start(3, "in-sync");
    call(client, "GET key");
    writeFor(200);
    cluster.sentinels().getFirst().requestFailover(shard);
    assertThat(scheduler.runUntil(() -> replication().isReplica(), TIMEOUT_MS)).isTrue();
    master = cluster.node(cluster.shardOf("key").master());
    writeFor(1_000);
    assertThat(countEagerReplicas()).isOne();
  }

  @Test
  void aReplicaPriorityKeepsAllReplicasEager() {
    start(3, "in-sync");
    eagerReplica().configure("replica-priority", "200");
    writeFor(300);
    assertThat(countEagerReplicas()).isEqualTo(2);
  }

  @Test
  void theFasterReplicaBecomesTheEagerOne() {
    start(3, "in-sync");
    SimNode slow = eagerReplica();
    network.delay(master, slow, 5);
    writeFor(100);
    assertThat(countEagerReplicas()).isOne();
    assertThat(eagerReplica()).isNotSameAs(slow);
    assertThat(longestWriteUs).isLessThan(1_000);
  }

  @Test
  void aLateAcknowledgmentIsEnoughToReplaceTheEagerReplica() {
    start(3, "in-sync");
    for (int i = 0; i < 5; i++) {
      SimNode slow = eagerReplica();
      network.delay(master, slow, 1);
      assertThat(IntStream.range(0, 10).filter(_ -> timeUs("INCR key") > 1_000).count()).isOne();
      network.delay(master, slow, 0);
      writeFor(203);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"SHUTDOWN NOSAVE NOW", "VEDETTE CUT BEGIN 1000"})
  void theBatchIsSentAtOnceFor(String line) {
    start(3, "in-sync");
    SimRespConnection operator =
        new SimRespConnection(
            host, cluster.shardOf("key").copy(master.host()).orElseThrow().endpoint());
    call(operator, "PING");
    // Start a batch, whose timer has 10 ms left.
    scheduler.runFor(11);
    call(client, "INCR key");
    long offset = replication().writtenOffset();
    List<Replication> replicas = replicas().stream().map(it -> it.replication(shard)).toList();
    assertThat(replicas).anyMatch(it -> it.offset() < offset);
    operator.send(List.of(command(line)), _ -> {});
    scheduler.runFor(2);
    assertThat(replicas).allMatch(it -> it.offset() >= offset);
  }

  @Test
  void aWaitForAllReplicasDoesNotWaitForABatch() {
    start(3, "in-sync");
    for (int i = 0; i < 10; i++) {
      writeFor(301);
      assertThat(replication().thrifty().batchedReplicas()).isOne();
      assertThat(timeUs("WAIT 2 0")).isLessThan(1_000);
    }
  }

  @Test
  void aStricterPolicyOfAClientDoesNotWaitForABatch() {
    start(5, "replica");
    SimRespConnection strict = connect();
    call(strict, "CLIENT CONFIRM majority");
    call(strict, "INCR key");
    for (int i = 0; i < 10; i++) {
      writeFor(301);
      assertThat(replication().thrifty().batchedReplicas()).isEqualTo(3);
      long startUs = scheduler.nowUs();
      call(strict, "INCR key");
      assertThat(scheduler.nowUs() - startUs).isLessThan(1_000);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"GET key", "SUBSCRIBE channel"})
  void aReplicaWithClientsStaysEager(String line) {
    start(3, "in-sync");
    cluster
        .shardOf("key")
        .replicas()
        .forEach(replica -> call(new SimRespConnection(host, replica.endpoint()), line));
    writeFor(300);
    assertThat(countEagerReplicas()).isEqualTo(2);
  }
}
