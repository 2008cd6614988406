package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.monitor.Members;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Placement follows member events, and makes progress when Akka Cluster cannot. */
class MembershipSimTest {
  private static final int SHARDS = 4;

  private static Cluster start(long seed, boolean isBlocked) {
    Cluster cluster = new Cluster(seed, 3, 3, SHARDS, 2, false, 1_000);
    cluster.membership.isBlocked = isBlocked;
    cluster.startAll();
    assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
    assertThat(cluster.membership.invited).as("a new cluster starts membership late").isEmpty();
    return cluster;
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {0, 1, 2})
  void aNewNodeIsInvitedAndReceivesCopiesOnceItIsAMember(long seed) {
    Cluster cluster = start(seed, true);
    SimNode node = cluster.addNode();
    node.start();
    cluster.world.runFor(4_000);
    assertThat(cluster.membership.invited).containsExactly(node.control);
    assertThat(node.copies).isEmpty();
    cluster.membership.isBlocked = false;
    cluster.world.runFor(Members.JOIN_TIMEOUT_MS - 4_500);
    assertThat(node.copies).isNotEmpty();
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {0, 1})
  void aNodeThatCannotJoinReceivesCopiesAfterTheTimeout(long seed) {
    Cluster cluster = start(seed, true);
    SimNode node = cluster.addNode();
    node.start();
    cluster.world.runFor(Members.JOIN_TIMEOUT_MS + 2_000);
    assertThat(node.copies).isNotEmpty();
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {0, 1})
  void missingCopiesDoNotWaitForMembership(long seed) {
    Cluster cluster = start(seed, true);
    SimNode node = cluster.addNode();
    node.start();
    cluster.say(DatabaseSize.REPLICAS, "3");
    cluster.world.runFor(Members.JOIN_TIMEOUT_MS / 2);
    assertThat(node.copies).hasSize(SHARDS);
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {0, 1})
  void aNodeThatIsDownedByMistakeKeepsItsCopiesAndMasters(long seed) {
    Cluster cluster = start(seed, false);
    cluster.world.runFor(10_000);
    Topology before = cluster.topology();
    cluster.membership.isBlocked = true;
    cluster.membership.down(cluster.masterNode("shard-0").control);
    cluster.world.runFor(Cluster.REPLACE_AFTER_MS + 5_000);
    assertThat(cluster.topology()).isEqualTo(before);
    assertThat(cluster.isHealthy()).isTrue();
  }
}
