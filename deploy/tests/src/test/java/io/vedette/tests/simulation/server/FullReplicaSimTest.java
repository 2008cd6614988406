package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.node.subsystem.memory.MemoryShareAccess;
import io.vedette.node.subsystem.replication.common.ReplicationListener;
import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.workload.SimClients;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests the full resync of a replica that has no room for two datasets. That replica holds a
 * confirmed write that the other replica lacks, and the master fails during the resync.
 */
class FullReplicaSimTest {
  private static final long TIMEOUT_MS = 30_000;

  /** A heap size that holds 12.5 MB of data and logs. */
  private static final long HEAP_BYTES = 56L << 20;

  private static final int VALUE_BYTES = 60_000;

  private final long seed = Seeds.one();
  private final Scheduler scheduler = new Scheduler(seed);

  /** A network whose latency hardly varies, so that a snapshot arrives in several parts. */
  private final SimNetwork network = new SimNetwork(scheduler, 55);

  private final SimClients clients = new SimClients(network);
  private SimCluster cluster;
  private SimNode master;
  private SimNode resyncing;
  private SimNode lagging;

  @Test
  void aFullResyncKeepsTheOldDataIfBothDataSetsFitInMemory() {
    prepareFullResync("no", 20);
    await(
        () -> resyncing.replication(shard().name()).master().orElseThrow().isUp() || isReleased());
    assertThat(isReleased()).as("seed %d", seed).isFalse();
    assertThat(call(master, "INFO stats")).contains("sync_partial_err:1");
  }

  @Test
  void aReplicaWithoutFilesCountsAsRestartedEmpty() {
    prepareFullResync("no", 120);
    await(this::isReleased);
    master.freeze();
    scheduler.runFor(5_000);
    assertThat(call(resyncing, "GET confirmed")).startsWith("LOADING");
    assertThat(resyncing.report(shard().name()).orElseThrow().health().progress())
        .extracting("dataEpoch", "appliedOffset", "fsyncedOffset", "intact")
        .containsExactly(0L, 0L, 0L, false);
    assertThat(shard().master()).as("seed %d", seed).isEqualTo(master.host());

    network.heal();
    master.thaw();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).as("seed %d", seed).isTrue();
    assertThat(call(resyncing, "GET confirmed")).isEqualTo("yes");
  }

  @Test
  void aReplicaReloadsItsFilesForAFailover() {
    prepareFullResync("yes", 120);
    await(this::isReleased);
    // Leaves time to overwrite the files, which the replica must not do.
    scheduler.runFor(2_000);
    master.kill();
    await(() -> !shard().master().equals(master.host()));
    assertThat(shard().master()).isEqualTo(resyncing.host());

    network.heal();
    master.start();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).as("seed %d", seed).isTrue();
    assertThat(call(lagging, "GET confirmed")).isEqualTo("yes");
  }

  @Test
  void aFailoverWaitsUntilTheFilesFitInMemory() {
    prepareFullResync("yes", 120);
    await(this::isReleased);
    MemoryShareAccess.addData(resyncing.memory(), HEAP_BYTES);
    master.kill();
    scheduler.runFor(5_000);
    assertThat(isReleased()).as("seed %d", seed).isTrue();
    assertThat(shard().master()).as("seed %d", seed).isEqualTo(master.host());

    MemoryShareAccess.addData(resyncing.memory(), -HEAP_BYTES);
    await(() -> shard().master().equals(resyncing.host()));
    network.heal();
    master.start();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).as("seed %d", seed).isTrue();
    assertThat(call(lagging, "GET confirmed")).isEqualTo("yes");
  }

  @Test
  void aReplicaResyncsAfterARejectionMadeItReloadItsFiles() {
    prepareFullResync("yes", 120);
    await(this::isReleased);
    MemoryShareAccess.addData(resyncing.memory(), HEAP_BYTES);
    network.heal();
    await(resyncing.replication(shard().name()).replicaRole().released()::isReloadPending);
    MemoryShareAccess.addData(resyncing.memory(), -HEAP_BYTES);
    await(() -> !isReleased());
    assertThat(call(resyncing, "GET confirmed")).isEqualTo("yes");
    // The next attempt releases the data again, which blocks the link.
    await(this::isReleased);
    network.heal();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).as("seed %d", seed).isTrue();
    assertThat(call(resyncing, "GET beyond-the-backlog")).hasSize(VALUE_BYTES);
  }

  private void prepareFullResync(String appendOnly, int keys) {
    List<String> directives =
        List.of(
            ("appendonly "
                    + appendOnly
                    + " appendfsync always save  repl-backlog-size 16kb"
                    + " protected-mode no lost-writes-max-bytes 0 rdbcompression no")
                .split(" "));
    cluster = new SimCluster(network, new SimClusterLayout(3, 1, directives, 500));
    cluster.nodes().forEach(node -> node.limitHeap(HEAP_BYTES));
    clients.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).as("seed %d", seed).isTrue();
    master = cluster.node(shard().master());
    List<SimNode> replicas = cluster.nodes().stream().filter(node -> node != master).toList();
    resyncing = replicas.get(0);
    lagging = replicas.get(1);
    for (int i = 0; i < keys; i++) {
      call(master, "SETRANGE key:" + i + " " + VALUE_BYTES + " v");
    }

    cutOff(lagging);
    String policy = appendOnly.equals("yes") ? "majority-disk" : "majority";
    assertThat(call(master, "CLIENT CONFIRM " + policy, "SET confirmed yes")).isEqualTo("OK");
    cutOff(resyncing);
    for (int i = 0; i < 4; i++) {
      call(master, "SET beyond-the-backlog " + "v".repeat(VALUE_BYTES));
    }
    call(master, "BGREWRITEAOF");
    scheduler.runFor(1_000);
    network.heal();
    network.block(master, lagging);
    resyncing
        .replication(shard().name())
        .addListener(
            new ReplicationListener() {
              @Override
              public void onDataReleased() {
                network.block(master, resyncing);
              }
            });
  }

  private void cutOff(SimNode replica) {
    network.block(master, replica);
    network.reset(socket -> socket.owner() == replica && socket.remote() == master);
  }

  private Shard shard() {
    return cluster.topology().shards().getFirst();
  }

  private boolean isReleased() {
    return resyncing.replication(shard().name()).isDataReleased();
  }

  private void await(BooleanSupplier condition) {
    assertThat(scheduler.runUntil(condition, TIMEOUT_MS)).as("seed %d", seed).isTrue();
  }

  /** Returns the reply to the last command. */
  private String call(SimNode node, String... commands) {
    SimRespConnection connection =
        new SimRespConnection(clients, shard().copy(node.host()).orElseThrow().endpoint());
    List<Reply> replies =
        connection
            .call(Stream.of(commands).map(SimRespConnection::command).toList(), TIMEOUT_MS)
            .orElseThrow();
    connection.close();
    return replies.getLast() instanceof Reply.Number ? "" : replies.getLast().text();
  }
}
