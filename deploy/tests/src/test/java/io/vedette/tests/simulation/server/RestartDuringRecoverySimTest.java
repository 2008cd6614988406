package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.control.message.FenceAck;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Restarts a random process at a random moment while the cluster deals with an overdue script,
 * damaged files or a proxy that has just started.
 */
@ExtendWith(QuietServerLogs.class)
class RestartDuringRecoverySimTest {
  private static final long TIMEOUT_MS = 40_000;
  private static final String KEY = "list";
  private static final String WRITE = "redis.call('RPUSH', KEYS[1], 'script') ";

  private final List<Reply> replies = new ArrayList<>();
  private Scheduler scheduler;
  private SimNetwork network;
  private SimCluster cluster;
  private SimProcess host;
  private Bystanders bystanders;
  private Shard before;
  private SimNode master;

  /** The sentinel whose fence the master has answered first; null until then. */
  private SimProcess leader;

  static long[] seeds() {
    return Seeds.range(4);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anEndlessScriptLeavesNoTrace(long seed) {
    start(seed, 3, "confirm-writes in-sync appendonly yes");
    runUntilFenced(firstProxy(), List.of(push("b"), eval(WRITE + "while true do end"), push("c")));

    restartRandomProcess();

    awaitReplies();
    assertThat(replies.get(1).text()).contains("script was busy");
    assertThat(awaitEqualCopies()).containsExactly("a", "b", "c");
  }

  /** Only the lost lease keeps this master from acknowledging a write that its successor lacks. */
  @ParameterizedTest
  @MethodSource("seeds")
  void aScriptThatEndsAfterTheFenceIsKeptIfItWasAcknowledged(long seed) {
    start(seed, 3, "confirm-writes no appendonly yes");
    cluster.sentinels().forEach(sentinel -> network.delay(sentinel, master, 400));
    cluster.nodes().forEach(node -> network.delay(master, node, 400));
    // A proxy would stop listening to the old master as soon as it has the new topology.
    runUntilFenced(
        before.masterCopy().endpoint(), List.of(eval(WRITE + "for i = 1, 1e7 do end return 1")));
    master.speedUpScripts();

    restartRandomProcess();

    scheduler.runFor(1_000);
    cluster.processes().forEach(it -> network.delay(it, master, 0));
    cluster.nodes().forEach(node -> network.delay(master, node, 0));
    List<String> list = awaitEqualCopies();
    if (replies.stream().allMatch(Reply.Failure.class::isInstance)) {
      assertThat(list).isIn(List.of("a"), List.of("a", "script"));
    } else {
      assertThat(list).containsExactly("a", "script");
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aDamagedCopyHeals(long seed) throws IOException {
    start(seed, 3, "confirm-writes in-sync appendonly yes");
    SimNode damaged = pick(cluster.nodes());
    DamagedFilesSimTest.crashAndDamage(
        damaged, before.name(), pick(List.of("base.rdb", "manifest")));
    scheduler.runFor(scheduler.random().nextLong(500));
    damaged.start();

    restartRandomProcess();

    assertThat(awaitEqualCopies()).containsExactly("a");
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void aStartingProxyServesItsFirstClient(long seed) {
    start(seed, 3, "confirm-writes in-sync appendonly yes");
    SimProxy proxy = cluster.proxies().getLast();
    proxy.kill();
    cluster.sentinels().forEach(sentinel -> network.block(sentinel, proxy));
    proxy.start();
    host.schedule(scheduler.random().nextLong(1_000_000), network::heal);
    new SimRespConnection(host, proxy.address())
        .send(List.of(push("b"), List.of("SUBSCRIBE", "events")), replies::addAll);

    restartRandomProcess();

    awaitReplies();
    assertThat(replies).noneMatch(Reply.Failure.class::isInstance);
    assertThat(awaitEqualCopies()).containsExactly("a", "b");
  }

  /** The script has made the old master's memory useless, so both copies have lost their data. */
  @Test
  void withoutFilesTheCrashOfTheOnlySuccessorIsReportedAsALoss() {
    start(Seeds.one(), 2, "confirm-writes in-sync appendonly no");
    bystanders.stop();
    SimNode successor = cluster.node(before.replicas().getFirst().node());
    runUntilFenced(firstProxy(), List.of(eval(WRITE + "while true do end")));
    network.delay(successor, master, 500);
    assertThat(scheduler.runUntil(() -> list(master).isEmpty(), TIMEOUT_MS)).isTrue();

    successor.kill();
    scheduler.runFor(scheduler.random().nextLong(5_000));
    network.delay(successor, master, 0);
    successor.start();

    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).as("healthy").isTrue();
    assertThat(list(master)).isEmpty();
    assertThat(cluster.shardOf(KEY).dataLoss()).isNotEmpty();
  }

  private void start(long seed, int copies, String directives) {
    scheduler = new Scheduler(seed);
    network = new SimNetwork(scheduler, 500);
    List<String> words =
        List.of((directives + " save  protected-mode no script-timeout-ms 1000").split(" "));
    cluster =
        new SimCluster(
            network,
            new SimClusterLayout(
                copies, 2, copies - 1, words, 1_000, SimSentinelSettings.NEW_CLUSTER));
    cluster.useRealHandlers();
    cluster.startAll();
    host = new SimProcess(network, "client");
    host.start();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    before = cluster.shardOf(KEY);
    master = cluster.node(before.master());
    cluster.nodes().forEach(SimNode::slowDownScripts);
    bystanders = new Bystanders(cluster);
    bystanders.start();
    new SimRespConnection(host, firstProxy()).call(List.of(push("a")), TIMEOUT_MS).orElseThrow();
    scheduler.runFor(1_000);
  }

  /** Sends a script, and returns when a sentinel receives the master's answer to its fence. */
  private void runUntilFenced(Endpoint server, List<List<String>> commands) {
    bystanders.expectBusyMasters(
        shard -> shard.name().equals(before.name()) && shard.epoch() == before.epoch());
    network.dropMessages((receiver, message) -> {
      if (leader == null
          && message instanceof FenceAck ack
          && ack.shard().equals(before.name())
          && ack.node().equals(master.host())) {
        leader = receiver;
      }
      return false;
    });
    new SimRespConnection(host, server).send(commands, replies::addAll);
    assertThat(scheduler.stepUntil(() -> leader != null, TIMEOUT_MS)).as("fenced").isTrue();
  }

  /** Consecutive seeds take turns, so that four of them cover each node and a sentinel. */
  private void restartRandomProcess() {
    List<SimProcess> victims =
        Stream.<SimProcess>concat(
                cluster.nodes().stream(),
                Stream.of(leader == null ? pick(cluster.sentinels()) : leader))
            .toList();
    SimProcess victim = victims.get(Math.floorMod(scheduler.seed(), victims.size()));
    // An undisturbed handover takes a few milliseconds.
    scheduler.runFor(scheduler.random().nextLong(pick(List.of(1, 5, 20, 300))));
    victim.kill();
    scheduler.runFor(scheduler.random().nextLong(pick(List.of(10, 2_000))));
    victim.start();
  }

  private void awaitReplies() {
    assertThat(scheduler.runUntil(() -> !replies.isEmpty(), TIMEOUT_MS)).as("answered").isTrue();
  }

  /** Returns the list that all copies have in memory and in their files. */
  private List<String> awaitEqualCopies() {
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).as("healthy").isTrue();
    scheduler.runFor(2_000);
    bystanders.finish();
    assertThat(cluster.shardOf(KEY).dataLoss()).isEmpty();
    List<String> list = list(master);
    for (SimNode node : cluster.nodes()) {
      assertThat(list(node)).isEqualTo(list);
      assertThat(node.storedLists(before.name(), List.of(KEY)).get(KEY)).isEqualTo(list);
    }
    return list;
  }

  private List<String> list(SimNode node) {
    return node.lists(before.name(), List.of(KEY)).getOrDefault(KEY, List.of());
  }

  private Endpoint firstProxy() {
    return cluster.proxies().getFirst().address();
  }

  private <T> T pick(List<T> choices) {
    return choices.get(scheduler.random().nextInt(choices.size()));
  }

  private static List<String> push(String element) {
    return List.of("RPUSH", KEY, element);
  }

  private static List<String> eval(String script) {
    return List.of("EVAL", script, "1", KEY);
  }
}
