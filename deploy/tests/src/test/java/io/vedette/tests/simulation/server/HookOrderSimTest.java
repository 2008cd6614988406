package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.auth.acl.UserReplication;
import io.vedette.auth.acl.Users;
import io.vedette.auth.login.AuthRateLimiter;
import io.vedette.auth.login.Authenticator;
import io.vedette.node.copy.CopyAdapters;
import io.vedette.node.copy.CopyAssembly;
import io.vedette.node.copy.CopyEnvironment;
import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.CopySettings;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.socket.PortSettings;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Pins the order in which the hooks of a copy's subsystems run. */
@ExtendWith(QuietServerLogs.class)
class HookOrderSimTest {
  private SimCopy member;

  @BeforeEach
  void startACluster() {
    SimCluster cluster =
        new SimCluster(
            new SimNetwork(new Scheduler(Seeds.one()), 200),
            new SimClusterLayout(
                3,
                1,
                2,
                List.of("save", "", "protected-mode", "no"),
                1_000,
                SimSentinelSettings.SHORT_TIMEOUTS));
    cluster.startAll();
    assertThat(cluster.awaitHealthy(30_000)).isTrue();
    member = cluster.nodes().getFirst().copy(cluster.shardOf("a").name());
  }

  @Test
  void aClusterMember() {
    assertOrder(
        member.context(),
        """
        Keyspace Access Client Diagnostics Confirm Replication Snapshot Aof LostWrites
        SharedBacklog ReplacedFiles Recovery Memory Debug PubSub Tracking Shutdown
        ConditionReporter Control Slots Cluster Transaction DamagedFiles Drill DatabaseConfigCommand
        ServingState CommandPipeline Script Server ExactlyOnce ScriptFailover Site Cut Verify
        ServingLog
        """);
  }

  @Test
  void aStandaloneServer(@TempDir Path directory) {
    SimNode node = member.node();
    Users users = new Users();
    ShardCopyContext copy =
        new ShardCopyContext(
            new CopySettings(node.config(), Runnable::run),
            member,
            node.scheduler().random(),
            member.context().ports(),
            node.newKeyspace(),
            new Authenticator(users, new AuthRateLimiter()));
    CopyEnvironment environment =
        new CopyEnvironment(
            new CopyDescriptor(directory, 6379, false),
            member,
            new PortSettings(node.memory().ledger()),
            null,
            new UserReplication(users, (_, _) -> {}),
            node.memory(),
            SimCopy.FACTS,
            node.shutdown().coordinator(),
            Optional.empty(),
            Optional.empty());
    new CopyAssembly(copy, environment, CopyAdapters.ofScratchCopy());
    assertOrder(
        copy,
        """
        Keyspace Access Client Diagnostics Confirm Replication Snapshot Aof LostWrites
        ReplacedFiles Recovery Memory Debug PubSub Tracking Shutdown Standalone
        ServingState CommandPipeline Script Server
        """);
  }

  private static void assertOrder(ShardCopyContext copy, String names) {
    assertThat(copy.subsystems())
        .map(subsystem -> subsystem.getClass().getSimpleName().replace("Subsystem", ""))
        .containsExactly(names.strip().split("\\s+"));
  }
}
