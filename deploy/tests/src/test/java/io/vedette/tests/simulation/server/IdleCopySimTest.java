package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.node.subsystem.replication.master.ReplicaProgress;
import io.vedette.protocol.topology.Shard;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Idle shard copies skip most ticks, but no deadline. */
@ExtendWith(QuietServerLogs.class)
class IdleCopySimTest {
  private static final long TIMEOUT_MS = 30_000;
  private static final long TICK_MS = 100;

  private final Scheduler scheduler = new Scheduler(Seeds.one(1));
  private final SimNetwork network = new SimNetwork(scheduler, 500);
  private final SimProcess host = new SimProcess(network, "client");
  private SimCluster cluster;
  private SimRespConnection client;

  @ParameterizedTest
  @CsvSource({"no,no", "in-sync,yes", "majority,yes"})
  void idleCopiesSkipMostTicksAndStillAcknowledgeEverySecond(String policy, String appendOnly) {
    start("confirm-writes", policy, "appendonly", appendOnly);
    Shard shard = shard();
    long masterTicks = master().ticks(shard.name());
    long replicaTicks = replicas().getFirst().ticks(shard.name());
    for (int tick = 0; tick < 200; tick++) {
      scheduler.runFor(TICK_MS);
      for (ReplicaProgress replica : master().replication(shard.name()).replicas().attached()) {
        assertThat(replica.lagMs(master().monotonicNs() / 1_000_000))
            .isLessThanOrEqualTo(1_000 + TICK_MS);
      }
    }
    assertThat(master().ticks(shard.name()) - masterTicks).isBetween(20L, 130L);
    assertThat(replicas().getFirst().ticks(shard.name()) - replicaTicks).isBetween(19L, 50L);
    assertThat(shard()).isEqualTo(shard);
  }

  @Test
  void keysExpireOnTime() {
    start();
    for (int ttlMs = 3_000; ttlMs < 4_000; ttlMs += 130) {
      call("SET key value PX " + ttlMs);
      long offset = master().replication(shard().name()).writtenOffset();
      scheduler.runFor(ttlMs + TICK_MS);
      assertThat(master().replication(shard().name()).writtenOffset()).isGreaterThan(offset);
    }
  }

  @Test
  void aChangedSettingMakesTheNextTickRun() throws InvalidValueException {
    start();
    SimNode replica = replicas().getFirst();
    for (int priority = 1; priority <= 5; priority++) {
      long ticks = replica.ticks(shard().name());
      replica.config().change(List.of("replica-priority", Integer.toString(priority)), true);
      scheduler.runFor(TICK_MS + 1);
      assertThat(replica.ticks(shard().name())).isGreaterThan(ticks);
    }
  }

  @Test
  void idleTimeDoesNotCountAgainstTheConfirmationTimeout() {
    start("confirm-writes", "majority", "confirm-timeout-ms", "300");
    // A proxy would wait longer, to resolve the write's outcome.
    client = new SimRespConnection(host, shard().masterCopy().endpoint());
    for (int attempt = 0; attempt < 5; attempt++) {
      replicas().forEach(SimNode::freeze);
      long startMs = scheduler.nowMs();
      assertThat(call("SET key value")).isInstanceOf(Reply.Failure.class);
      assertThat(scheduler.nowMs() - startMs).isBetween(300 - TICK_MS, 300 + TICK_MS);
      replicas().forEach(SimNode::thaw);
      scheduler.runFor(12_330);
    }
  }

  private void start(String... more) {
    List<String> directives = new ArrayList<>(List.of(more));
    directives.addAll(List.of("protected-mode", "no", "lost-writes-max-bytes", "0", "save", ""));
    cluster = new SimCluster(network, new SimClusterLayout(3, 1, directives, 3_000));
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    client = new SimRespConnection(host, cluster.proxies().getFirst().address());
    call("SET key value");
    // The proxies' heartbeats slow down after ten seconds without commands.
    scheduler.runFor(15_000);
  }

  private Reply call(String command) {
    return client
        .call(List.of(SimRespConnection.command(command)), TIMEOUT_MS)
        .orElseThrow()
        .getFirst();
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
