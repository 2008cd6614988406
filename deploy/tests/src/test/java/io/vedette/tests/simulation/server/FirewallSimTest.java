package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Checks that a crash ends a master's lease early, and that a rejecting firewall does not. */
@ExtendWith(QuietServerLogs.class)
class FirewallSimTest {
  private static final int LEASE_MS = 1_000;
  private static final long TIMEOUT_MS = 30_000;

  private final Scheduler scheduler = new Scheduler(1);
  private final SimNetwork network = new SimNetwork(scheduler, 100);
  private final SimProcess host = new SimProcess(network, "clients");
  private SimCluster cluster;
  private Shard shard;
  private SimNode master;

  @BeforeEach
  void start() {
    List<String> directives =
        List.of("save", "", "protected-mode", "no", "lost-writes-max-bytes", "0");
    cluster = new SimCluster(network, new SimClusterLayout(3, 1, directives, LEASE_MS));
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(2 * LEASE_MS);
    shard = cluster.shardOf("key");
    master = cluster.node(shard.master());
  }

  @Test
  void aMasterBehindARejectingFirewallIsReplacedOnlyAfterItsLease() {
    network.reject(master, cluster.processes());

    assertThat(awaitFailover()).isLessThan(2 * LEASE_MS);
    SimRespConnection client = new SimRespConnection(host, shard.masterCopy().endpoint());
    assertThat(client.call(List.of(SimRespConnection.command("SET key 1")), TIMEOUT_MS))
        .get()
        .asString()
        .doesNotContain("OK");
  }

  @Test
  void aCrashedMasterIsReplacedBeforeItsLeaseExpires() {
    master.kill();
    assertThat(awaitFailover()).isLessThan(LEASE_MS / 4);
  }

  private long awaitFailover() {
    long startMs = scheduler.nowMs();
    assertThat(scheduler.runUntil(() -> cluster.shardOf("key").epoch() > shard.epoch(), TIMEOUT_MS))
        .isTrue();
    return scheduler.nowMs() - startMs;
  }
}
