package io.vedette.tests.simulation.server;

import static io.vedette.tests.simulation.workload.SimRespConnection.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteChange;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import io.vedette.tests.simulation.world.SimSocket;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks that a master takes no data that is meant for another database or shard. */
@ExtendWith(QuietServerLogs.class)
class WrongMasterSimTest {
  private static final long TIMEOUT_MS = 30_000;
  private static final List<String> DIRECTIVES =
      List.of("save", "", "protected-mode", "no", "lost-writes-max-bytes", "0");

  private final Scheduler scheduler = new Scheduler(Seeds.one());
  private final SimNetwork network = new SimNetwork(scheduler, 200);
  private final SimProcess host = new SimProcess(network, "clients");

  @Test
  void anotherDatabaseAtAReusedAddressRefusesAllMembers() {
    host.start();
    SimCluster own = start(false);
    SimCluster other = start(true);
    for (SiteRole role : List.of(SiteRole.PROMOTING, SiteRole.PRIMARY)) {
      other
          .sentinels()
          .getFirst()
          .requestSiteChange(SiteChange.of(other.topology(), other.topology().site().in(role)));
      scheduler.runFor(1_000);
    }
    assertThat(call(own, "RPUSH a own")).isEqualTo(new Reply.Number(1));
    assertThat(call(other, "RPUSH a other")).isEqualTo(new Reply.Number(1));
    scheduler.runFor(100);
    Shard shard = own.shardOf("a");
    SimNode stranger = other.node(other.shardOf("a").master());
    Map<SimSocket, String> replies = new HashMap<>();
    network.setReadListener((socket, bytes) -> {
      if (socket.remote() == stranger
          && (own.nodes().contains(socket.owner()) || own.proxies().contains(socket.owner()))) {
        replies.merge(socket, new String(bytes, StandardCharsets.ISO_8859_1), String::concat);
      }
    });

    network.reuseAddress(shard.masterCopy().endpoint(), other.shardOf("a").masterCopy().endpoint());
    network.reset(socket -> socket.remote() == own.node(shard.master()));
    scheduler.runFor(200);
    connect(own).send(List.of(command("RPUSH a held")), _ -> {});
    connect(own).send(List.of(command("LMOVE b a LEFT LEFT")), _ -> {});
    assertThat(own.sentinels().getFirst().requestReshard(1)).isTrue();
    scheduler.runFor(2_000);

    // The sentinels may already have replaced the unreachable master, whose successor takes the
    // write.
    boolean isReplaced = !own.shardOf("a").master().equals(shard.master());
    assertThat(own.nodes())
        .allSatisfy(node ->
            assertThat(node.lists(shard.name(), List.of("a")).get("a"))
                .filteredOn(it -> !isReplaced || !it.equals("held"))
                .containsExactly("own"));
    assertThat(SimRespConnection.texts(call(other, "LRANGE a 0 -1"))).containsExactly("other");
    assertThat(replies.values())
        .anyMatch(text -> text.contains("another database"))
        .allMatch(text ->
            text.lines().allMatch(line -> "+PONG".startsWith(line) || line.startsWith("-")));
  }

  @Test
  void aShardOfANewDatabaseRedirectsTheKeysOfOtherShards() {
    host.start();
    SimCluster cluster = start(false);
    SimRespConnection direct =
        new SimRespConnection(host, cluster.shardOf("b").masterCopy().endpoint());

    assertThat(
            direct.call(List.of(command("SET a 1"), command("SET b 1")), TIMEOUT_MS).orElseThrow())
        .containsExactly(
            new Reply.Failure("MOVED 15495 " + cluster.shardOf("a").masterCopy().endpoint()),
            new Reply.Text("OK"));
  }

  /** The hosts of a standby have other names, so both clusters fit into one network. */
  private SimCluster start(boolean isStandby) {
    SimCluster cluster =
        new SimCluster(
            network,
            new SimClusterLayout(
                3, 2, 2, DIRECTIVES, 1_000, SimSentinelSettings.SHORT_TIMEOUTS, isStandby));
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    return cluster;
  }

  private SimRespConnection connect(SimCluster cluster) {
    return new SimRespConnection(host, cluster.proxies().getFirst().address());
  }

  private Reply call(SimCluster cluster, String line) {
    return connect(cluster).call(List.of(command(line)), TIMEOUT_MS).orElseThrow().getFirst();
  }
}
