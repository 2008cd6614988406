package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.client.Reply;
import io.vedette.control.message.FenceAck;
import io.vedette.control.message.LeaseGrant;
import io.vedette.control.message.LeaseRequest;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes the sentinels away from a healthy cluster. The random simulations check the safety. */
@ExtendWith(QuietServerLogs.class)
class ReplicaLeaseSimTest {
  private static final long TIMEOUT_MS = 30_000;
  private static final Map<String, String> ARCHIVE =
      Map.of("backup-destination", "/backups", "backup-archive", "yes");

  private final Scheduler scheduler = new Scheduler(Seeds.one());
  private final SimNetwork network = new SimNetwork(scheduler, 200);
  private final SimProcess host = new SimProcess(network, "clients");
  private SimCluster cluster;
  private Shard shard;
  private SimNode master;
  private int requests;
  private int grants;

  @ParameterizedTest
  @ValueSource(strings = {"in-sync", "no"})
  void clientsNoticeNeitherTheLossNorTheReturnOfTheSentinels(String policy) {
    start(2, policy);
    assertThat(cluster.shardOf("a")).isNotEqualTo(cluster.shardOf("b"));
    SimRespConnection client = connect(cluster.proxies().getFirst().address());
    Runnable transact =
        () -> {
          long beganMs = scheduler.nowMs();
          List<Reply> replies = call(client, "MULTI", "INCR a", "INCR b", "EXEC", "GET a");
          assertThat(replies.get(3).items()).containsOnly(number(replies.get(4).text()));
          assertThat(scheduler.nowMs() - beganMs).isLessThan(50);
        };

    cluster.sentinels().stream().skip(1).forEach(SimProcess::kill);
    repeat(transact, 3_000);
    cluster.sentinels().getFirst().kill();
    repeat(transact, 1_000);
    cluster.startAll();
    repeat(transact, 3_000);

    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    assertThat(currentMaster()).isSameAs(master);
  }

  @Test
  void anIdleMasterNeverLosesItsLease() {
    start(1, "in-sync");
    scheduler.runFor(scheduler.random().nextInt(400));

    cluster.sentinels().forEach(SimProcess::freeze);

    assertThat(scheduler.stepUntil(() -> !master.holdsLease(shard), 5_000)).isFalse();
    assertThat(master.report(shard.name()).orElseThrow().health().leaseHeld()).isTrue();
    cluster.sentinels().getFirst().thaw();
    scheduler.runFor(500);
    assertThat(master.report(shard.name()).orElseThrow().health())
        .matches(it -> !it.leaseHeld() && it.condition().hasOnlyReplicaLease());
  }

  @Test
  void aMajorityOfTheSentinelsNeedsNoMessages() {
    start(2, "in-sync");

    cluster.sentinels().getLast().kill();
    cluster.sentinels().getFirst().requestFailover(shard.name());
    scheduler.runFor(3_000);
    currentMaster().kill();
    scheduler.runFor(3_000);

    assertThat(currentMaster().isAlive()).isTrue();
    assertThat(requests).isZero();
  }

  @Test
  void replicasThatHearTheSentinelsDoNotDelayAFailover() {
    start(1, "in-sync");

    network.partition(master, cluster.sentinels());

    assertThat(scheduler.runUntil(() -> currentMaster() != master, 1_500)).isTrue();
    assertThat(requests).isPositive();
    assertThat(grants).isZero();
  }

  @Test
  void sentinelsThatReturnWithoutTheMasterWaitForItsLease() {
    start(1, "no");
    cluster.nodes().forEach(node -> network.partition(node, cluster.sentinels()));
    scheduler.runFor(3_000);
    assertThat(master.holdsLease(shard)).isTrue();
    network.observe(event ->
        assertThat(event.message() instanceof FenceAck && master.holdsLease(shard)).isFalse());

    network.heal();
    network.partition(master, cluster.sentinels());

    assertThat(scheduler.runUntil(() -> currentMaster() != master, 3_000)).isTrue();
  }

  @Test
  void aShardStopsIfAReplicaRestartsWithoutTheSentinels() {
    start(1, "in-sync");
    cluster.sentinels().stream().skip(1).forEach(SimProcess::kill);
    scheduler.runFor(2_000);
    SimNode replica = cluster.node(shard.replicas().getFirst().node());

    replica.kill();
    replica.start();
    scheduler.runFor(3_000);

    assertThat(master.holdsLease(shard)).isFalse();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    assertThat(servesWithoutSentinels()).isTrue();
  }

  @Test
  void anArchiveOnOneSentinelNeedsALagLimit() {
    start(1, "in-sync");
    cluster.sentinels().getLast().setSettings(ARCHIVE);
    scheduler.runFor(2_000);
    assertThat(servesWithoutSentinels()).isFalse();

    master.configure("max-archive-lag", "30");
    assertThat(servesWithoutSentinels()).isTrue();

    master.configure("max-archive-lag", "0");
    cluster.sentinels().getLast().setSettings(Map.of());
    scheduler.runFor(2_000);
    assertThat(servesWithoutSentinels()).isTrue();
  }

  @Test
  void anArchiveWithoutAStandbyKeepsTheLeaseUnlessOneSentinelKnowsBetter() {
    start(1, "in-sync");
    Map<String, String> alone = new HashMap<>(ARCHIVE);
    alone.put(
        ArchivedConfiguration.STANDBY_STATE, ArchivedConfiguration.NO_STANDBY_AT + "/backups");
    cluster.sentinels().forEach(it -> it.setSettings(alone));
    scheduler.runFor(2_000);
    assertThat(servesWithoutSentinels()).isTrue();

    // A sentinel of release 0.9 reports the same.
    cluster.sentinels().getLast().setSettings(ARCHIVE);
    scheduler.runFor(2_000);
    assertThat(servesWithoutSentinels()).isFalse();
  }

  private boolean servesWithoutSentinels() {
    scheduler.runFor(1_000);
    cluster.sentinels().forEach(SimProcess::freeze);
    scheduler.runFor(2_000);
    shard = cluster.topology().shards().getFirst();
    boolean isServing = currentMaster().holdsLease(shard);
    cluster.sentinels().forEach(SimProcess::thaw);
    scheduler.runFor(3_000);
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    return isServing;
  }

  private void start(int shards, String policy) {
    String directives =
        "appendonly yes protected-mode no lost-writes-max-bytes 0 confirm-writes " + policy;
    cluster =
        new SimCluster(
            network, new SimClusterLayout(3, shards, List.of(directives.split(" ")), 1_000));
    network.dropMessages((_, message) -> {
      requests += message instanceof LeaseRequest ? 1 : 0;
      grants += message instanceof LeaseGrant ? 1 : 0;
      return false;
    });
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(4_000);
    shard = cluster.topology().shards().getFirst();
    master = currentMaster();
  }

  private SimNode currentMaster() {
    return cluster.node(cluster.topology().shards().getFirst().master());
  }

  private void repeat(Runnable action, long durationMs) {
    for (long endMs = scheduler.nowMs() + durationMs; scheduler.nowMs() < endMs; ) {
      action.run();
      scheduler.runFor(20);
    }
  }

  private SimRespConnection connect(Endpoint address) {
    return new SimRespConnection(host, address);
  }

  private static Reply number(String text) {
    return new Reply.Number(Long.parseLong(text));
  }

  private static List<Reply> call(SimRespConnection client, String... commands) {
    return client
        .call(Stream.of(commands).map(SimRespConnection::command).toList(), TIMEOUT_MS)
        .orElseThrow();
  }
}
