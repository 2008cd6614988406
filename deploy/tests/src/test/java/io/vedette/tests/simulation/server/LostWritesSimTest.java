package io.vedette.tests.simulation.server;

import static io.vedette.tests.simulation.workload.SimRespConnection.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cli.client.CommandChannel;
import io.vedette.cli.lostwrites.LostWritesFile;
import io.vedette.cli.lostwrites.LostWritesReplay;
import io.vedette.cli.lostwrites.LostWritesReport;
import io.vedette.cli.lostwrites.NewerWrites;
import io.vedette.client.Reply;
import io.vedette.protocol.aof.LostWritesHeader;
import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.ProtocolEvent;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Replays all lost writes after a failover, and checks that none takes effect twice. */
@ExtendWith(QuietServerLogs.class)
class LostWritesSimTest {
  private static final long TIMEOUT_MS = 60_000;

  @TempDir Path directory;

  private final Scheduler scheduler = new Scheduler(Seeds.one(1));
  private final SimNetwork network = new SimNetwork(scheduler, 500);
  private final SimProcess host = new SimProcess(network, "clients");
  private final List<Reply> replies = new ArrayList<>();
  private SimCluster cluster;
  private SimRespConnection client;

  @Test
  void aWriteThatTheProxyHasResentIsSkippedAndADirectClientsWriteIsNot() throws IOException {
    start(1, "confirm-writes in-sync");
    call("INCR proxied");
    Shard shard = cluster.shardOf("proxied");
    cutOffReplicas(shard);
    client.send(List.of(command("INCR proxied"), command("INCR proxied")), replies::addAll);
    new SimRespConnection(host, shard.masterCopy().endpoint())
        .send(List.of(command("INCR direct")), _ -> {});
    failOver(shard);
    assertThat(replies).extracting(Reply::text).containsExactly("2", "3");

    assertThat(replay(shard).played()).isOne();
    assertThat(SimRespConnection.texts(call("MGET proxied direct"))).containsExactly("3", "1");
  }

  @Test
  void aWriteWhoseReplyTheProxyHasAcknowledgedIsReplayed() throws IOException {
    start(1, "confirm-writes no exactly-once yes");
    call("INCR counter");
    scheduler.runFor(100);
    Shard shard = cluster.shardOf("counter");
    cutOffReplicas(shard);
    call("INCR counter");
    call("INCR counter");
    network.block(cluster.node(shard.master()), cluster.proxies().getFirst());
    client.send(List.of(command("INCR counter")), replies::addAll);
    failOver(shard);
    assertThat(replies).extracting(Reply::text).containsExactly("2");

    replay(shard);
    assertThat(call("GET counter").text()).isEqualTo("4");
  }

  @Test
  void aCommitThatTheCoordinatorDeliversAgainIsSkipped() throws IOException {
    start(2, "confirm-writes no");
    List<Shard> participant = new ArrayList<>();
    network.observe(event -> {
      if (event.kind() == ProtocolEvent.Kind.COMMIT && participant.isEmpty()) {
        participant.add(
            cluster.shardOf(cluster.shardOf("a").name().equals(event.shard()) ? "b" : "a"));
        cutOffReplicas(participant.getFirst());
      }
    });
    client.send(
        SimRespConnection.transaction(List.of(command("INCR a"), command("INCR b"))), _ -> {});
    await(() -> !participant.isEmpty());
    failOver(participant.getFirst());

    replay(participant.getFirst());
    assertThat(SimRespConnection.texts(call("MGET a b"))).containsExactly("1", "1");
  }

  @Test
  void theWritesThatASlotMigrationHasImportedAreSkipped() throws IOException {
    startReshard();
    await(() -> cluster.topology().shard("shard-1").filter(it -> hasKey(it, "a")).isPresent());
    Shard target = cluster.topology().shard("shard-1").orElseThrow();
    // Once this write arrives, the import follows the source's stream.
    call("SET {a}streamed 1");
    await(() -> hasKey(target, "{a}streamed"));
    scheduler.runFor(10);
    cutOffReplicas(target);
    call("INCR a");
    failOver(target);

    replay(target);
    assertThat(call("GET a").text()).isEqualTo("2");
  }

  @Test
  void theDeletionsOfMigratedKeysAreSkipped() throws IOException {
    startReshard();
    await(() -> cluster.shardOf("a").name().equals("shard-1"));
    Shard source = cluster.shardOf("b");
    cutOffReplicas(source);
    await(() -> !hasKey(source, "a"));
    failOver(source);

    replay(source);
    assertThat(call("GET a").text()).isEqualTo("1");
  }

  private void startReshard() {
    start(1, "confirm-writes no");
    call("INCR a");
    assertThat(cluster.sentinels().getFirst().requestReshard(2)).isTrue();
  }

  private boolean hasKey(Shard shard, String key) {
    return cluster.node(shard.master()).loadedCopies().stream()
        .anyMatch(it -> it.shard().equals(shard.name()) && it.hasKey(0, key));
  }

  private void start(int shards, String policy) {
    String directives = "appendonly yes appendfsync always protected-mode no " + policy;
    cluster =
        new SimCluster(
            network, new SimClusterLayout(3, shards, List.of(directives.split(" ")), 1_000));
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(3_000);
    client = new SimRespConnection(host, cluster.proxies().getFirst().address());
  }

  private void cutOffReplicas(Shard shard) {
    shard
        .replicas()
        .forEach(it -> network.block(cluster.node(shard.master()), cluster.node(it.node())));
  }

  /**
   * Lets the master execute the commands on their way, and replaces it. It returns as a replica.
   */
  private void failOver(Shard shard) {
    SimNode master = cluster.node(shard.master());
    scheduler.runFor(100);
    network.reset(socket -> socket.owner() == master);
    master.kill();
    network.heal();
    await(
        () -> !cluster.topology().shard(shard.name()).orElseThrow().master().equals(master.host()));
    master.start();
    await(() -> cluster.topology().moves().isEmpty());
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(1_000);
  }

  /** Does what {@code lost-writes replay --all --yes} does on the host of the former master. */
  private LostWritesReplay.Result replay(Shard shard) throws IOException {
    Path saved =
        cluster
            .node(shard.master())
            .disk()
            .directory("node/" + shard.name())
            .resolve(LostWritesHeader.DIRECTORY);
    Path file = directory.resolve("lost.aof");
    try (Stream<Path> files = Files.list(saved)) {
      Files.write(file, Files.readAllBytes(files.findFirst().orElseThrow()));
    }
    assertThat(LostWritesFile.read(file).head().writes()).isPositive();
    CommandChannel database = (_, commands) -> client.call(commands, TIMEOUT_MS).orElseThrow();
    LostWritesReport report =
        new LostWritesReport(
            List.of(LostWritesFile.read(file)),
            Set.of(),
            Optional.of(database),
            NewerWrites.unknown(),
            host.wallMs());
    return new LostWritesReplay(database, _ -> true, error -> assertThat(error).isNull())
        .run(report);
  }

  private Reply call(String line) {
    return client.call(List.of(command(line)), TIMEOUT_MS).orElseThrow().getFirst();
  }

  private void await(BooleanSupplier condition) {
    assertThat(scheduler.stepUntil(condition, TIMEOUT_MS)).isTrue();
  }
}
