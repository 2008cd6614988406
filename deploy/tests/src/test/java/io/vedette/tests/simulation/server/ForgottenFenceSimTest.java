package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.Fence;
import io.vedette.control.message.LeaseGrant;
import io.vedette.control.message.Propose;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Restarts a replica during an election. It forgets its fence and receives the old master's last
 * write, which the successor lacks.
 */
@ExtendWith(QuietServerLogs.class)
class ForgottenFenceSimTest {
  private static final long TIMEOUT_MS = 30_000;

  private final Scheduler scheduler = new Scheduler(Seeds.one());
  private final SimNetwork network = new SimNetwork(scheduler, 200);
  private final SimProcess host = new SimProcess(network, "clients");
  private final List<Reply> replies = new ArrayList<>();
  private SimCluster cluster;
  private Shard shard;
  private SimNode master;
  private SimNode restarted;
  private SimNode successor;
  private boolean hasDropped;

  @Test
  void replicasAreFencedOnlyAfterAnIsolatedMaster() {
    start(1, "in-sync");
    isolateMaster("SET key written");
    awaitDrop((to, message) -> to == master && message instanceof Fence);
    scheduler.runFor(10);

    network.dropMessages((_, message) -> message instanceof Fence);
    restartReplica();
    network.dropMessages((to, message) -> to != master && message instanceof Fence);
    scheduler.runFor(100);
    heal();

    assertThat(replies).extracting(Reply::text).containsExactly("OK");
    assertThat(exists("key")).isTrue();
  }

  @Test
  void anIsolatedMasterAcknowledgesNothingAfterItsFence() {
    start(1, "in-sync");
    isolateMaster("SET key written");

    restartReplicaBeforeCommit();

    assertThat(exists("key")).isFalse();
    assertThat(replies).noneMatch(reply -> reply.is("OK"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"WAIT 1 0", "WAITAOF 0 1 0"})
  void aWaitDoesNotSucceedWithoutALease(String wait) {
    start(1, "no");
    cutMasterFrom(cluster.processes());
    send(shard.masterCopy().endpoint(), "SET key written", wait);

    restartReplicaBeforeCommit();

    assertThat(exists("key")).isFalse();
    assertThat(replies).noneMatch(it -> it instanceof Reply.Number || it instanceof Reply.Many);
  }

  @Test
  void aWaitCountStandsStillUntilTheLeaseReturns() {
    start(1, "no");
    cutMasterFrom(List.of(restarted));
    SimRespConnection client = send(shard.masterCopy().endpoint(), "SET key written", "WAIT 1 0");
    expireLease();
    reconnectReplica();

    assertThat(call(client, "WAIT 2 100")).isEqualTo(new Reply.Number(1));

    cluster.sentinels().forEach(SimProcess::start);
    assertThat(call(client, "WAIT 2 0")).isEqualTo(new Reply.Number(2));
  }

  @Test
  void aLocalFsyncEndsAWaitOnlyWithALease() {
    start(1, "no");
    master.stallFsyncs(1_500);
    send(shard.masterCopy().endpoint(), "SET key written", "WAITAOF 1 0 0");
    expireLease();
    scheduler.runFor(1_500);

    assertThat(replies).isEmpty();

    cluster.startAll();
    await(() -> !replies.isEmpty());
    assertThat(replies.getLast().items().getFirst()).isEqualTo(new Reply.Number(1));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void aCrossShardTransactionStaysWhole(int failedShard) {
    start(2, "in-sync");
    selectShard(failedShard);
    assertThat(cluster.shardOf("a")).isNotEqualTo(cluster.shardOf("b"));
    Endpoint proxy = cluster.proxies().getFirst().address();
    long offset = master.replication(shard.name()).writtenOffset();
    send(proxy, "MULTI", "SET a written", "SET b written", "EXEC");
    await(() -> master.replication(shard.name()).writtenOffset() > offset);
    cutMasterFrom(cluster.processes());

    restartReplicaBeforeCommit();

    assertThat(exists("a")).isEqualTo(exists("b"));
  }

  @Test
  void aMasterThatHasHandedOverIgnoresALaterLink() {
    start(1, "no");
    cutMasterFrom(List.of(restarted));
    SimRespConnection client = send(shard.masterCopy().endpoint(), "SET key written", "WAIT 1 0");
    await(() -> !replies.isEmpty());
    cluster.sentinels().getFirst().requestFailover(shard.name());
    awaitDrop((_, message) -> message instanceof Propose);

    restartReplica();

    assertThat(call(client, "WAIT 2 50")).isEqualTo(new Reply.Number(1));
  }

  private void start(int shards, String policy) {
    String directives =
        "appendonly yes protected-mode no lost-writes-max-bytes 0 confirm-reads no exactly-once no"
            + " min-in-sync-copies 2 confirm-timeout-ms 20000 confirm-writes "
            + policy;
    cluster =
        new SimCluster(
            network, new SimClusterLayout(3, shards, List.of(directives.split(" ")), 1_000));
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(2_000);
    selectShard(0);
  }

  private void selectShard(int index) {
    List<Shard> shards = cluster.topology().shards();
    shard = shards.get(index);
    master = cluster.node(shard.master());
    restarted = findNode(it -> shards.stream().map(Shard::master).noneMatch(it.host()::equals));
    successor = findNode(it -> it != master && it != restarted);
    successor.configure("replica-priority", "1");
  }

  private SimNode findNode(Predicate<SimNode> test) {
    return cluster.nodes().stream().filter(test).findFirst().orElseThrow();
  }

  private void isolateMaster(String write) {
    cutMasterFrom(cluster.nodes());
    send(shard.masterCopy().endpoint(), write);
  }

  private void cutMasterFrom(List<? extends SimProcess> others) {
    for (SimProcess other : others) {
      if (other != master) {
        network.block(master, other);
        network.block(other, master);
      }
    }
  }

  private void expireLease() {
    cluster.sentinels().forEach(SimProcess::kill);
    network.dropMessages((_, message) -> message instanceof LeaseGrant);
    scheduler.runFor(1_100);
    assertThat(master.holdsLease(shard)).isFalse();
  }

  private void restartReplicaBeforeCommit() {
    awaitDrop((_, message) ->
        message instanceof Propose it
            && !it.topology().shard(shard.name()).orElseThrow().master().equals(master.host()));
    restartReplica();
    heal();
    assertThat(cluster.topology().shard(shard.name()).orElseThrow().master())
        .isEqualTo(successor.host());
  }

  private void awaitDrop(BiPredicate<SimProcess, ControlMessage> selected) {
    network.dropMessages((to, message) -> {
      boolean isSelected = selected.test(to, message);
      hasDropped |= isSelected;
      return isSelected;
    });
    await(() -> hasDropped);
  }

  private void restartReplica() {
    restarted.kill();
    restarted.start();
    reconnectReplica();
  }

  private void reconnectReplica() {
    network.heal();
    long offset = master.replication(shard.name()).writtenOffset();
    await(() ->
        master.replication(shard.name()).replicas().attached().stream()
            .anyMatch(it -> it.node().equals(restarted.host()) && it.appliedOffset() >= offset));
    scheduler.runFor(200);
  }

  private void heal() {
    network.dropMessages((_, _) -> false);
    scheduler.runFor(3_000);
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
  }

  private void await(BooleanSupplier condition) {
    assertThat(scheduler.stepUntil(condition, TIMEOUT_MS)).isTrue();
  }

  private SimRespConnection send(Endpoint to, String... commands) {
    SimRespConnection client = new SimRespConnection(host, to);
    client.send(Stream.of(commands).map(SimRespConnection::command).toList(), replies::addAll);
    return client;
  }

  private boolean exists(String key) {
    SimRespConnection client = new SimRespConnection(host, cluster.proxies().getFirst().address());
    return ((Reply.Number) call(client, "EXISTS " + key)).value() == 1;
  }

  private static Reply call(SimRespConnection client, String command) {
    return client
        .call(List.of(SimRespConnection.command(command)), TIMEOUT_MS)
        .orElseThrow()
        .getFirst();
  }
}
