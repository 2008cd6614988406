package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.node.subsystem.control.ScriptFailover;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.store.keyspace.scripts.Sha1;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs scripts that approach or exceed the time limit of a new cluster. */
@ExtendWith(QuietServerLogs.class)
class LongScriptSimTest {
  private static final long TIMEOUT_MS = 20_000;
  private static final String KEY = "list";
  private static final String WRITE = "redis.call('RPUSH', KEYS[1], 'script') ";
  private static final String LOOP = "while true do end";
  private static final String DIRECTIVES =
      "confirm-writes in-sync appendonly yes save  protected-mode no";

  private final Scheduler scheduler = new Scheduler(Seeds.one());
  private final SimNetwork network = new SimNetwork(scheduler, 500);
  private final SimCluster cluster =
      new SimCluster(
          network,
          new SimClusterLayout(
              3, 2, 2, List.of(DIRECTIVES.split(" ")), 1_000, SimSentinelSettings.NEW_CLUSTER));
  private final SimProcess host = new SimProcess(network, "client");
  private final List<Reply> replies = new ArrayList<>();
  private final Bystanders bystanders = new Bystanders(cluster);
  private final Shard before;
  private final SimNode master;

  LongScriptSimTest() {
    cluster.startAll();
    host.start();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    before = cluster.shardOf(KEY);
    master = cluster.node(before.master());
    cluster.nodes().forEach(SimNode::slowDownScripts);
    bystanders.start();
    scheduler.runFor(1_000);

    bystanders.expectBusyMasters(shard -> shard.name().equals(before.name()) && replies.isEmpty());
  }

  @Test
  void aBusyScriptIsNotResentAfterItsMasterCrashes() {
    sendBetweenWrites(WRITE + LOOP);
    scheduler.runFor(6_000);

    master.kill();

    assertThat(awaitScriptReply()).contains("UNKNOWN", "script was busy");
    assertAllCopiesHold("a", "b");
  }

  @Test
  void aScriptOf45SecondsCompletesWithoutAFailover() {
    // A time slice of 100 ms has 100,000 steps.
    sendBetweenWrites(WRITE + "for i = 1, 46e6 do end");
    scheduler.runFor(45_000);
    assertThat(replies).isEmpty();

    assertThat(awaitScriptReply()).doesNotContain("Failure");
    assertAllCopiesHold("a", "script", "b");
    assertThat(cluster.shardOf(KEY).epoch()).isEqualTo(before.epoch());
  }

  @Test
  void anEndlessScriptThatHasWrittenIsDiscardedWithItsMaster() {
    sendBetweenWrites(WRITE + LOOP);
    scheduler.runFor(59_000);
    assertThat(master.holdsLease(before)).isTrue();

    assertThat(awaitScriptReply()).contains("UNKNOWN", "script was busy");
    assertThat(master.storedLists(before.name(), List.of(KEY)).get(KEY)).doesNotContain("script");
    assertAllCopiesHold("a", "b");
    assertThat(cluster.sentinels().getFirst().history().toString())
        .containsPattern("script [0-9a-f]{40} of client \\S+:\\d+ through proxy");
  }

  @Test
  void anEndlessScriptWithoutWritesIsKilled() {
    master.configure("script-timeout-ms", "1000");
    sendBetweenWrites(LOOP);

    assertThat(awaitScriptReply()).contains("exceeded script-timeout-ms");
    assertAllCopiesHold("a", "b");
    assertThat(cluster.shardOf(KEY).epoch()).isEqualTo(before.epoch());
  }

  /** Release 0.10 opens connections with this command, and continues after any one-line error. */
  @Test
  void anUnknownInternalCommandIsRefusedAtOnceAndKeepsTheConnection() {
    bystanders.stop();
    Endpoint endpoint = before.masterCopy().endpoint();
    new SimRespConnection(host, endpoint).send(List.of(eval(LOOP)), _ -> {});
    scheduler.runFor(500);
    master.configure("requirepass", "secret");
    List<String> trunk = List.of("VEDETTE", "TRUNK");

    new SimRespConnection(host, endpoint)
        .send(List.of(trunk, List.of("AUTH", "secret"), trunk), replies::addAll);
    scheduler.runFor(500);

    Reply refusal = new Reply.Failure("ERR unknown subcommand 'TRUNK'. Try VEDETTE HELP.");
    assertThat(replies).containsExactly(refusal, new Reply.Text("OK"), refusal);
  }

  @Test
  void aPauseOfTheProcessDoesNotCountAsScriptTime() {
    bystanders.stop();
    master.configure("script-timeout-ms", "5000");
    new SimRespConnection(host, before.masterCopy().endpoint())
        .send(List.of(eval("for i = 1, 2e6 do end return 1")), replies::addAll);
    scheduler.runFor(500);

    cluster.processes().forEach(SimProcess::freeze);
    scheduler.runFor(60_000);
    cluster.processes().forEach(SimProcess::thaw);
    scheduler.runFor(3_000);

    assertThat(replies).map(Reply::text).containsExactly("1");
  }

  @Test
  void theScriptIsRefusedUntilItsFormerMasterHasResynced() {
    bystanders.stop();
    List<String> script = eval(WRITE + "while ARGV[1] do end return 1");
    List<String> endless = Stream.concat(script.stream(), Stream.of("loop")).toList();
    cluster.nodes().forEach(node -> node.configure("script-timeout-ms", "1000"));
    send(List.of(push("a"), endless, push("b")));
    scheduler.runFor(500);
    before.replicas().forEach(it -> network.delay(cluster.node(it.node()), master, 500));
    awaitScriptReply();

    // The other proxy has not seen the script yet.
    SimRespConnection other = new SimRespConnection(host, cluster.proxies().getLast().address());
    List<String> bySha = List.of("EVALSHA", sha(script), "1", KEY, "loop");
    assertThat(other.call(List.of(endless, bySha), TIMEOUT_MS).orElseThrow())
        .allMatch(it -> it.text().startsWith("BUSY This script"), "refused");
    List<List<String>> transaction = SimRespConnection.transaction(List.of(push("x"), endless));
    assertThat(other.call(transaction, TIMEOUT_MS).orElseThrow().getLast().text())
        .startsWith("EXECABORT");
    assertThat(other.call(List.of(eval("return 2")), TIMEOUT_MS).orElseThrow())
        .map(Reply::text)
        .containsExactly("2");

    before.replicas().forEach(it -> network.delay(cluster.node(it.node()), master, 0));
    assertAllCopiesHold("a", "b");
    assertThat(other.call(List.of(script), TIMEOUT_MS).orElseThrow())
        .map(Reply::text)
        .containsExactly("1");
  }

  @Test
  void theRefusalEndsIfTheFormerMasterStaysDown() {
    bystanders.stop();
    List<String> script = eval(WRITE + "for i = 1, 4e6 do end return 1");
    master.configure("script-timeout-ms", "1000");
    send(List.of(push("a"), script, push("b")));
    awaitScriptReply();
    master.kill();
    SimRespConnection client = new SimRespConnection(host, cluster.proxies().getFirst().address());
    scheduler.runFor(5_000);
    assertThat(client.call(List.of(script), TIMEOUT_MS).orElseThrow().getFirst().text())
        .startsWith("BUSY This script");

    scheduler.runFor(ScriptFailover.MAX_REFUSAL_MS);

    assertThat(client.call(List.of(script), TIMEOUT_MS).orElseThrow())
        .map(Reply::text)
        .containsExactly("1");
  }

  @Test
  void anApplicationThatAlwaysRetriesNeedsNoOperator() {
    bystanders.stop();
    cluster.nodes().forEach(node -> node.configure("script-timeout-ms", "1000"));
    cluster.nodes().forEach(node -> node.configure("confirm-writes", "no"));
    // The retry arrives before a resync can complete.
    for (SimNode from : cluster.nodes()) {
      cluster.nodes().forEach(to -> network.delay(from, to, 200));
    }
    SimRespConnection client = new SimRespConnection(host, cluster.proxies().getFirst().address());
    client.call(List.of(push("a")), TIMEOUT_MS).orElseThrow();

    for (int runs = 0, calls = 0; runs < 4; calls++) {
      Optional<List<Reply>> reply = client.call(List.of(eval(WRITE + LOOP)), TIMEOUT_MS);
      assertThat(reply).as("the reply after %d runs", runs).isPresent();
      assertThat(calls).as("calls").isLessThan(1_000);
      if (reply.get().getFirst().text().contains("script was busy")) {
        runs++;
      } else {
        scheduler.runFor(20);
      }
    }

    assertAllCopiesHold("a");
  }

  @Test
  void aWholeTransactionIsDiscardedAndServesNoBlockedClient() {
    master.configure("script-timeout-ms", "1000");
    master.configure("busy-reply-threshold", "0");
    List<Reply> popped = new ArrayList<>();
    new SimRespConnection(host, before.masterCopy().endpoint())
        .send(List.of(List.of("BLPOP", "{list}jobs", "0")), popped::addAll);
    scheduler.runFor(100);

    send(
        List.of(
            push("a"),
            List.of("MULTI"),
            List.of("RPUSH", "{list}jobs", "phantom"),
            eval(WRITE + LOOP),
            eval(WRITE + LOOP),
            push("x"),
            List.of("EXEC"),
            push("b")));

    assertThat(awaitScriptReply()).contains("script was busy");
    assertAllCopiesHold("a", "b");
    assertThat(popped).allMatch(Reply.Failure.class::isInstance);
  }

  enum Trouble {
    FAILED_HANDOVER,
    DEAD_REPLICA,
    ONE_LINK_RESET,
    PING_MISSED,
    ALL_LINKS_RESET
  }

  @ParameterizedTest
  @EnumSource
  void oneCompleteReplicaTakesOver(Trouble trouble) {
    master.configure("script-timeout-ms", "10000");
    sendBetweenWrites(WRITE + LOOP);
    scheduler.runFor(2_000);

    SimNode replica = cluster.node(before.replicas().getFirst().node());
    switch (trouble) {
      case FAILED_HANDOVER -> cluster.sentinels().getFirst().requestFailover(before.name());
      case PING_MISSED -> {
        master.configure("repl-ping-replica-period", "1");
        cluster.node(before.replicas().getLast().node()).configure("replica-priority", "0");
        network.reset(it -> it.owner() == replica && it.remote() == master);
      }
      case DEAD_REPLICA -> replica.kill();
      case ONE_LINK_RESET -> network.reset(it -> it.owner() == replica && it.remote() == master);
      case ALL_LINKS_RESET ->
          network.reset(it -> it.owner() instanceof SimNode && it.remote() == master);
    }

    assertThat(awaitScriptReply()).contains("script was busy");
    assertAllCopiesHold("a", "b");
  }

  @ParameterizedTest
  @ValueSource(ints = {2_300, 2_500})
  void aScriptThatEndsDuringTheFailoverIsKeptIfItWasAcknowledged(int durationMs) {
    bystanders.stop();
    cluster.nodes().forEach(node -> node.configure("confirm-writes", "no"));
    master.configure("script-timeout-ms", "1000");
    before.replicas().forEach(it -> network.delay(master, cluster.node(it.node()), 400));
    cluster.sentinels().forEach(it -> network.delay(it, master, 200));
    send(List.of(eval(WRITE + "for i = 1, " + durationMs + "e3 do end")));
    scheduler.runFor(6_000);

    assertThat(cluster.shardOf(KEY).master()).isNotEqualTo(before.master());
    if (!(replies.getFirst() instanceof Reply.Failure)) {
      SimNode successor = cluster.node(cluster.shardOf(KEY).master());
      assertThat(successor.lists(before.name(), List.of(KEY)).get(KEY)).containsExactly("script");
    }
  }

  @Test
  void anotherScriptBeforeTheOldMasterHasResyncedIsDiscardedToo() {
    bystanders.stop();
    cluster.nodes().forEach(node -> node.configure("script-timeout-ms", "1000"));
    sendBetweenWrites(WRITE + LOOP);
    scheduler.runFor(500);
    before.replicas().forEach(it -> network.delay(master, cluster.node(it.node()), 500));
    awaitScriptReply();
    replies.clear();

    send(List.of(push("c"), eval(WRITE + WRITE + LOOP), push("d")));

    assertThat(awaitScriptReply()).contains("script was busy");
    before.replicas().forEach(it -> network.delay(master, cluster.node(it.node()), 0));
    assertAllCopiesHold("a", "b", "c", "d");
  }

  @Test
  void aFenceBetweenTwoScriptsDoesNotTearTheirTransaction() {
    bystanders.stop();
    master.configure("script-timeout-ms", "1000");
    for (SimSentinel sentinel : cluster.sentinels()) {
      before.replicas().forEach(it -> network.delay(sentinel, cluster.node(it.node()), 200));
    }

    send(
        SimRespConnection.transaction(
            List.of(eval(WRITE + "for i = 1, 23e5 do end"), eval(WRITE), push("b"))));
    scheduler.runFor(5_000);

    assertThat(cluster.shardOf(KEY).master()).isNotEqualTo(before.master());
    assertThat(
            cluster.node(cluster.shardOf(KEY).master()).lists(before.name(), List.of(KEY)).get(KEY))
        .isIn(List.of(), List.of("script", "script", "b"));
  }

  @Test
  void aDiscardedTransactionRunsNoLaterCommand() {
    master.configure("script-timeout-ms", "1000");
    Endpoint address = before.masterCopy().endpoint();
    new SimRespConnection(host, address)
        .send(
            List.of(
                push("a"),
                List.of("MULTI"),
                eval(WRITE + LOOP),
                List.of("CONFIG", "SET", "slowlog-max-len", "77"),
                List.of("EXEC")),
            _ -> {});
    scheduler.runFor(5_000);

    new SimRespConnection(host, address)
        .send(List.of(List.of("CONFIG", "GET", "slowlog-max-len")), replies::addAll);
    scheduler.runFor(100);

    assertThat(replies.getFirst().items().getLast().text()).isEqualTo("128");
    bystanders.stop();
  }

  @Test
  void aMasterWhoseReplicasHavePriorityZeroFinishesItsScript() {
    before.replicas().forEach(it -> cluster.node(it.node()).configure("replica-priority", "0"));
    master.configure("script-timeout-ms", "1000");
    sendBetweenWrites(WRITE + "for i = 1, 8e6 do end");

    assertThat(awaitScriptReply()).doesNotContain("Failure");
    assertAllCopiesHold("a", "script", "b");
    assertThat(cluster.shardOf(KEY).epoch()).isEqualTo(before.epoch());
  }

  @Test
  void aMasterWithoutASuccessorKeepsItsLeaseAndData() {
    master.configure("script-timeout-ms", "5000");
    sendBetweenWrites(WRITE + LOOP);
    scheduler.runFor(1_000);
    before.replicas().forEach(replica -> cluster.node(replica.node()).kill());

    scheduler.runFor(10_000);

    assertThat(master.holdsLease(before)).isTrue();
    assertThat(master.lists(before.name(), List.of(KEY)).get(KEY)).startsWith("a");
    assertThat(master.storedLists(before.name(), List.of(KEY)).get(KEY)).containsExactly("a");
    bystanders.stop();
  }

  private void sendBetweenWrites(String script) {
    send(List.of(push("a"), eval(script), push("b")));
  }

  private void send(List<List<String>> commands) {
    new SimRespConnection(host, cluster.proxies().getFirst().address())
        .send(commands, replies::addAll);
  }

  private static List<String> push(String element) {
    return List.of("RPUSH", KEY, element);
  }

  private static List<String> eval(String script) {
    return List.of("EVAL", script, "1", KEY);
  }

  private static String sha(List<String> eval) {
    byte[] source = eval.get(1).getBytes(StandardCharsets.US_ASCII);
    return Sha1.hex(source, 0, source.length);
  }

  private String awaitScriptReply() {
    assertThat(scheduler.runUntil(() -> !replies.isEmpty(), TIMEOUT_MS)).as("answered").isTrue();
    assertThat(List.of(replies.getFirst(), replies.getLast()))
        .hasOnlyElementsOfType(Reply.Number.class);
    return replies.get(replies.size() - 2).toString();
  }

  private void assertAllCopiesHold(String... elements) {
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).as("healthy").isTrue();
    scheduler.runFor(2_000);
    bystanders.finish();
    for (SimNode node : cluster.nodes()) {
      assertThat(node.lists(before.name(), List.of(KEY)).get(KEY)).containsExactly(elements);
      assertThat(node.storedLists(before.name(), List.of(KEY)).get(KEY)).containsExactly(elements);
    }
  }
}
