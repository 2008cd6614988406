package io.vedette.tests.simulation.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.recovery.NumberedWrites;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimClusterLayout;
import io.vedette.tests.simulation.server.SimSentinelSettings;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;

/** A default cluster with writers and bystanders, and the faults that affect all its disks. */
final class EqualDisksSimulation {
  private static final long TIMEOUT_MS = 120_000;
  private static final long PARK_TIMEOUT_MS = 30_000;
  private static final long MAX_READ_MS = 300;
  private static final int MAX_PAUSE_MS = 400;
  private static final String DIRECTIVES =
      "confirm-writes in-sync appendonly yes save  protected-mode no lost-writes-max-bytes 0";

  private final Scheduler scheduler;
  private final List<String> log;
  private final SimNetwork network;
  private final SimCluster cluster;
  private final SimProcess clients;
  private final NumberedWrites writes;
  private final Bystanders bystanders;
  private final List<String> acknowledged = new ArrayList<>();
  private long fsyncDelayMs;

  EqualDisksSimulation(Scheduler scheduler, List<String> log) {
    this.scheduler = scheduler;
    this.log = log;
    network = new SimNetwork(scheduler, 1_000);
    int shards = scheduler.random().nextInt(1, 4);
    note("start " + shards + " shards");
    cluster =
        new SimCluster(
            network,
            new SimClusterLayout(
                3,
                shards,
                2,
                List.of(DIRECTIVES.split(" ")),
                1_000,
                SimSentinelSettings.NEW_CLUSTER));
    clients = new SimProcess(network, "clients");
    writes = new NumberedWrites(cluster, clients, MAX_PAUSE_MS);
    bystanders = new Bystanders(cluster);
  }

  void start() {
    // The start of a rewrite can outlast the default time for which a proxy holds commands.
    cluster.proxies().forEach(proxy -> proxy.setParkTimeoutMs(PARK_TIMEOUT_MS));
    clients.start();
    heal();
    bystanders.start();
    writes.start(number -> acknowledged.add(Integer.toString(number)));
    runFor(1_000);
  }

  void runFor(long durationMs) {
    scheduler.runFor(durationMs);
  }

  List<String> takeErrors() {
    return writes.takeErrors();
  }

  void slowDownDisks() {
    setFsyncDelay(scheduler.random().nextInt(100, 3_001));
    runFor(scheduler.random().nextInt(5_000));
  }

  private void setFsyncDelay(long delayMs) {
    fsyncDelayMs = delayMs;
    note("delay each fsync by " + delayMs + " ms");
    cluster.nodes().forEach(node -> node.slowDownFsyncs(delayMs));
    cluster.sentinels().forEach(sentinel -> sentinel.slowDownFsyncs(delayMs));
  }

  void rewriteFiles() {
    note("rewrite all files");
    for (Shard shard : cluster.topology().shards()) {
      for (CopyLocation copy : shard.copies()) {
        assertThat(call(copy.endpoint(), List.of(List.of("BGREWRITEAOF")), TIMEOUT_MS))
            .noneMatch(Reply.Failure.class::isInstance);
      }
    }
  }

  void commitAcrossShards() {
    note("commit across shards");
    List<List<String>> commands = List.of(List.of("INCR", "a"), List.of("INCR", "b"));
    Reply reply = callProxy(SimRespConnection.transaction(commands), TIMEOUT_MS).getLast();
    // With overdue fsyncs, the shards pause their writes, and may never be free at the same time.
    if (fsyncDelayMs > 1_000 && reply instanceof Reply.Failure error) {
      assertThat(error.code()).isEqualTo("TRYAGAIN");
    } else {
      assertThat(reply).isInstanceOf(Reply.Many.class);
    }
  }

  /** Writes until every shard refuses it. A master whose disk fills up first may hand over. */
  void fillDisks() {
    String value = "v".repeat(scheduler.random().nextInt(10_000, 60_000));
    note("fill the disks with values of " + value.length() + " bytes");
    cluster
        .nodes()
        .forEach(node -> node.disk().limitFreeSpace(scheduler.random().nextInt(200_000, 220_000)));
    long acceptedAtMs = scheduler.nowMs();
    while (scheduler.nowMs() - acceptedAtMs < 1_000) {
      for (String key : writes.keys()) {
        Reply reply =
            callProxy(List.of(List.of("SET", "{" + key + "}", value)), TIMEOUT_MS).getFirst();
        assertThat(reply.text()).matches("OK|MISCONF .* No space left on device");
        acceptedAtMs = reply.is("OK") ? scheduler.nowMs() : acceptedAtMs;
      }
      runFor(100);
    }
  }

  /** Fills a master's disk just after its full replicas are excluded, and awaits their return. */
  void fillDiskOfMasterLast() {
    String key = writes.keys().getFirst();
    Shard shard = cluster.shardOf(key);
    IntSupplier voters = () -> cluster.shardOf(key).voters().nodes().size();
    List<List<String>> write = List.of(List.of("SET", "{" + key + "}", "v".repeat(20_000)));
    note("fill the disks of the replicas of " + shard.name());
    shard.replicas().forEach(copy -> cluster.node(copy.node()).disk().limitFreeSpace(0));
    callProxy(write, TIMEOUT_MS);
    assertThat(scheduler.runUntil(() -> voters.getAsInt() == 1, TIMEOUT_MS))
        .as("the replicas are excluded")
        .isTrue();

    note("fill the disk of " + shard.master());
    cluster.node(shard.master()).disk().limitFreeSpace(0);
    callProxy(write, TIMEOUT_MS);
    assertThat(scheduler.runUntil(() -> voters.getAsInt() == shard.copies().size(), TIMEOUT_MS))
        .as("the replicas vote again")
        .isTrue();
  }

  /** Fills the disk of one master, until that has handed over. */
  void fillOneDisk() {
    String master = cluster.shardOf(writes.keys().getFirst()).master();
    note("fill the disk of " + master);
    cluster.node(master).disk().limitFreeSpace(0);
    String value = "v".repeat(20_000);
    List<String> script =
        List.of(
            "EVAL",
            "return redis.call('SET', KEYS[1], ARGV[1])",
            "1",
            "{" + writes.keys().getFirst() + "}",
            value);
    for (int i = 0; i < 20; i++) {
      writes.burst();
      assertThat(callProxy(List.of(script), 3_000).getFirst().text()).isEqualTo("OK");
      commitAcrossShards();
      runFor(100);
    }
    assertThat(cluster.shardOf(writes.keys().getFirst()).master()).isNotEqualTo(master);
  }

  void failAllDiskWrites() {
    note("fail all disk writes");
    cluster.nodes().forEach(node -> node.setDiskFull(true));
    writes.burst();
  }

  void reconnectProxiesWithoutReplicaReserves() {
    Shard shard = cluster.shardOf(scheduler.pick(writes.keys()));
    note("fail the disk writes of the replicas of " + shard.name() + ", and reconnect");
    shard.replicas().forEach(copy -> cluster.node(copy.node()).setDiskFull(true));
    network.reset(socket ->
        cluster.proxies().contains(socket.owner()) && cluster.nodes().contains(socket.remote()));
    writes.burst();
  }

  void replaceMaster() {
    replace(scheduler.pick(cluster.topology().shards()).master());
  }

  void replaceMasterDuringWrites() {
    String master = cluster.shardOf(scheduler.pick(writes.keys())).master();
    cluster.proxies().forEach(proxy -> network.block(cluster.node(master), proxy));
    writes.burst();
    runFor(20);
    replace(master);
    network.heal();
  }

  private void replace(String master) {
    note("kill " + master);
    cluster.node(master).kill();
    assertThat(
            scheduler.runUntil(
                () ->
                    cluster.topology().shards().stream()
                        .noneMatch(shard -> shard.master().equals(master)),
                TIMEOUT_MS))
        .as("the failover completes")
        .isTrue();
    note("the failover is complete");
  }

  void awaitWrites() {
    assertThat(writes.awaitProgress(TIMEOUT_MS))
        .as("writes succeed: %s", writes.lastErrors())
        .isTrue();
  }

  /**
   * Reads a missing key, the writers' keys and the number of keys in one pipeline, which must not
   * wait.
   */
  List<Reply> readAllKeys() {
    List<List<String>> commands = new ArrayList<>();
    commands.add(List.of("LLEN", "missing"));
    writes.keys().forEach(key -> commands.add(List.of("LLEN", key)));
    commands.add(List.of("DBSIZE"));
    return callProxy(commands, MAX_READ_MS);
  }

  /** Ends all faults, and checks the bystanders and that each acknowledged write exists once. */
  void repairAndCheck() {
    setFsyncDelay(0);
    cluster.nodes().forEach(node -> node.setDiskFull(false));
    heal();
    awaitWrites();
    writes.stop();
    bystanders.finish();
    List<String> expected = List.copyOf(acknowledged);
    List<Reply> lists =
        callProxy(
            writes.keys().stream().map(key -> List.of("LRANGE", key, "0", "-1")).toList(),
            TIMEOUT_MS);
    assertThat(lists.stream().flatMap(list -> SimRespConnection.texts(list).stream()))
        .doesNotHaveDuplicates()
        .containsAll(expected);
  }

  private void heal() {
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).as("the cluster is healthy").isTrue();
  }

  private List<Reply> callProxy(List<List<String>> commands, long timeoutMs) {
    return call(cluster.proxies().getFirst().address(), commands, timeoutMs);
  }

  private List<Reply> call(Endpoint server, List<List<String>> commands, long timeoutMs) {
    SimRespConnection connection = new SimRespConnection(clients, server);
    List<Reply> replies =
        connection
            .call(commands, timeoutMs)
            .orElseThrow(() -> new AssertionError("no reply within " + timeoutMs + " ms"));
    connection.close();
    return replies;
  }

  private void note(String event) {
    log.add(scheduler.nowMs() + " ms: " + event);
  }
}
