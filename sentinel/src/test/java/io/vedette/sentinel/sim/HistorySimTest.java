package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.ClusterChange;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.sentinel.history.HistoryEntry;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the history when sentinels fail, change, or run the previous release. */
class HistorySimTest {
  private final Cluster cluster = new Cluster(1, 3, 3, 1, 2, true, 0);
  private final List<SimSentinel> sentinels = List.copyOf(cluster.sentinels.values());
  private SimNode master;

  @BeforeEach
  void start() {
    cluster.startAll();
    await(cluster::isHealthy);
    cluster.world.runFor(3_500);
    master = cluster.masterNode("shard-0");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void bothOtherSentinelsRecordAHangAndACrashWhileOneIsDown(int down) {
    sentinels.get(down).crash();
    master.pause();
    await(() -> cluster.masterNode("shard-0") != master);
    master.resume();
    cluster.world.runFor(2_000);
    SimNode successor = cluster.masterNode("shard-0");
    successor.crash();
    expectCauses("shard-0", master.name + " did not respond", successor.name + "'s process exited");
  }

  @Test
  void theCauseOutlivesALeaderThatCrashesBeforeItsCommit() {
    SimSentinel leader = sentinels.getFirst();
    leader.core.requestFailover("shard-0", leader.clockMs());
    await(() ->
        !sentinels
            .getLast()
            .core
            .ledger()
            .accepted()
            .shards()
            .getFirst()
            .master()
            .equals(master.name));
    assertThat(leader.history.entries()).hasSize(1);
    leader.crash();
    expectCauses("shard-0", "an operator requested a handover");
  }

  @Test
  void recordsSentinelsThatJoinAndLeave() {
    cluster.addSentinel("sentinel-4", cluster.contacts, 2).start();
    expectCauses("sentinels", "it asked to join");
    SimSentinel first = sentinels.getFirst();
    assertThat(first.core.submit(new OperatorRequest.RemoveSentinel("sentinel-4"), first.clockMs()))
        .isEmpty();
    expectCauses("sentinels", "it asked to join", "an operator asked it to leave");
  }

  @Test
  void namesRebalancingWhenANodeJoins() {
    Cluster growing = new Cluster(1, 3, 3, 4, 2, true, 1_000);
    growing.startAll();
    assertThat(growing.awaitHealthy(10_000)).isNotNegative();
    growing.addNode().start();
    growing.world.runFor(15_000);

    assertThat(growing.sentinels.get(growing.contacts.getFirst()).history.entries())
        .extracting(it -> it.change().description() + ": " + it.summary())
        .contains("node-4 added: rebalancing of copies")
        .noneMatch(it -> it.contains("not recorded"));
  }

  private void expectCauses(String subject, String... causes) {
    cluster.world.runFor(8_000);
    assertThat(sentinels)
        .filteredOn(SimSentinel::isUp)
        .allSatisfy(sentinel -> assertThat(causes(sentinel, subject)).containsExactly(causes));
  }

  private static List<String> causes(SimSentinel sentinel, String subject) {
    return sentinel.history.entries().stream()
        .map(HistoryEntry::change)
        .filter(it -> it.subject().equals(subject) && it.kind() != ClusterChange.Kind.VOTER)
        .map(it -> it.explanation().cause())
        .toList();
  }

  private void await(BooleanSupplier condition) {
    for (int ms = 0; ms < 10_000 && !condition.getAsBoolean(); ms++) {
      cluster.world.runFor(1);
    }
    assertThat(condition.getAsBoolean()).isTrue();
  }
}
