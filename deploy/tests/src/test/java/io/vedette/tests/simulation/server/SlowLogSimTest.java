package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks SLOWLOG and LATENCY through a proxy. Keys a and b have different masters. */
@ExtendWith(QuietServerLogs.class)
class SlowLogSimTest {
  private static final long TIMEOUT_MS = 30_000;
  private static final long DELAY_MS = 120;
  private static final long HEARTBEAT_MS = 1_100;

  private final Scheduler scheduler = new Scheduler(1);
  private final SimNetwork network = SimNetwork.withoutJitter(scheduler);
  private final SimProcess host = new SimProcess(network, "clients");
  private SimCluster cluster;
  private SimRespConnection client;

  /** Uses the other proxy. */
  private SimRespConnection operator;

  @BeforeEach
  void start() {
    List<String> directives =
        List.of(
            "confirm-writes",
            "in-sync",
            "appendonly",
            "yes",
            "save",
            "",
            "protected-mode",
            "no",
            "lost-writes-max-bytes",
            "0",
            "latency-monitor-threshold",
            "50");
    cluster = new SimCluster(network, new SimClusterLayout(3, 3, directives, 1_000));
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    client = new SimRespConnection(host, cluster.proxies().getFirst().address());
    operator = new SimRespConnection(host, cluster.proxies().getLast().address());
    call(client, "CLIENT SETNAME shop", "MSET a 0 b 0", "DBSIZE");
    scheduler.runFor(HEARTBEAT_MS);
    call(operator, "SLOWLOG RESET", "LATENCY RESET");
  }

  @Test
  void aWriteThatWaitsForReplicasIsLoggedWithItsClient() {
    delayReplication();
    call(client, "SET a " + "x".repeat(200_000));
    assertThat(logged())
        .containsExactly("shop: SET a " + "x".repeat(128) + "... (199872 more bytes)");
    List<Reply> entry = call(operator, "SLOWLOG GET").items().getFirst().items();
    assertThat(entry).hasSize(6);
    assertThat(((Reply.Number) entry.get(2)).value() / 1000).isBetween(DELAY_MS, 2 * DELAY_MS);
    assertThat(call(client, "CLIENT INFO").text()).contains(" addr=" + entry.get(4).text() + " ");
    assertThat(call(operator, "SLOWLOG LEN")).isEqualTo(new Reply.Number(1));
    assertThat(events()).containsExactly("wait-replicas");
  }

  @ParameterizedTest
  @ValueSource(strings = {"in-sync", "disk", "no"})
  void aWriteWaitsForTheDisk(String policy) {
    call(client, "CLIENT CONFIRM " + policy);
    master("a").configure("appendfsync", policy.equals("disk") ? "everysec" : "always");
    master("a").slowDownFsyncs(DELAY_MS);
    call(client, "INCR a");
    assertThat(logged()).containsExactly("shop: INCR a");
    assertThat(events()).containsExactly("wait-disk");
  }

  @ParameterizedTest
  @ValueSource(strings = {"INCR a", "MSET a 1 b 1", "MSET b 1 a 1"})
  void aCommandThatSpansAFailoverIsLoggedOnce(String command) {
    master("a").powerOff();
    call(client, command);
    assertThat(logged()).containsExactly("shop: " + command);
    assertThat(events()).containsExactly("wait-master");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void aTransactionThatWaitsIsOneEntry(String secondKey) {
    delayReplication();
    call(client, "MULTI", "INCR a", "INCR " + secondKey, "EXEC");
    assertThat(logged()).containsExactly("shop: EXEC");
  }

  @Test
  void commandsWaitForTheLockOfATransaction() {
    network.delay(master("a"), master("b"), DELAY_MS);
    operator.send(List.of(SimRespConnection.command("MSET b 1 a 1")), _ -> {});
    scheduler.runFor(10);
    call(client, "INCR a", "GET a");
    assertThat(logged()).containsExactlyInAnyOrder(": MSET b 1 a 1", "shop: INCR a", "shop: GET a");
    assertThat(events()).containsExactly("wait-lock");
  }

  @Test
  void theTimeThatAClientAsksToBlockDoesNotCount() {
    call(
        client,
        "BLPOP {a}q 0.3",
        "INCR a",
        "WAIT 5 300",
        "GET a",
        "BLPOP {a}q {b}q 0.3",
        "XREAD BLOCK 300 STREAMS {a}s {b}s $ $");
    client.send(List.of(SimRespConnection.command("BLPOP {a}q 0")), _ -> {});
    scheduler.runFor(500);
    assertThat(logged()).isEmpty();
    master("a").kill();
    scheduler.runFor(5_000);
    call(operator, "RPUSH {a}q job");
    assertThat(call(client, "LLEN {a}q")).isEqualTo(new Reply.Number(0));
    assertThat(logged()).isEmpty();
    assertThat(events()).isEmpty();
  }

  @Test
  void aBlockingCommandCanBeSlowBeforeItBlocks() {
    master("a").occupyEventLoop(DELAY_MS);
    call(client, "BLPOP {a}q 2");
    assertThat(logged()).containsExactly("shop: BLPOP {a}q 2");
    Reply micros = call(operator, "SLOWLOG GET").items().getFirst().items().get(2);
    assertThat(((Reply.Number) micros).value() / 1000).isLessThan(2 * DELAY_MS);
  }

  @Test
  void aReportCompletesTheMastersEntryAndInternalCommandsAreLeftOut() {
    configure("slowlog-log-slower-than", "0");
    call(client, "INCR a", "INCR a", "DEL vedette:ready{1}", "RENAME a b", "EVAL return(1) 2 a b");
    assertThat(logged())
        .containsExactlyInAnyOrder(
            "shop: INCR a", "shop: INCR a", "shop: RENAME a b", "shop: EVAL return(1) 2 a b");
  }

  @Test
  void manyCommandsThatWaitTogetherDoNotHideAnEarlierEntry() {
    master("a").occupyEventLoop(DELAY_MS);
    call(client, "INCR a");
    scheduler.runFor(HEARTBEAT_MS);
    master("a").occupyEventLoop(DELAY_MS);
    call(client, Collections.nCopies(200, "GET a").toArray(String[]::new));
    assertThat(logged()).hasSize(4).endsWith("shop: INCR a");
  }

  @Test
  void aResetAlsoCoversReportsThatAreStillInAnotherProxy() {
    delayReplication();
    call(client, "INCR a");
    scheduler.runFor(5);
    call(operator, "SLOWLOG RESET", "LATENCY RESET");
    assertThat(logged()).isEmpty();
    assertThat(events()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 5})
  void aResetRightAfterASlowCommandCoversItsReport(int transitMs) {
    network.delay(cluster.proxies().getFirst(), master("a"), transitMs);
    delayReplication();
    call(client, "INCR a");
    call(client, "SLOWLOG RESET", "LATENCY RESET");
    assertThat(logged()).isEmpty();
    assertThat(events()).isEmpty();
    call(client, "INCR a");
    call(operator, "SLOWLOG RESET", "LATENCY RESET");
    assertThat(logged()).isEmpty();
    assertThat(events()).isEmpty();
  }

  @Test
  void aCommandThatIsStillWaitingDuringAResetIsLogged() {
    delayReplication();
    client.send(List.of(SimRespConnection.command("INCR a")), _ -> {});
    scheduler.runFor(10);
    call(operator, "SLOWLOG RESET");
    assertThat(logged()).containsExactly("shop: INCR a");
  }

  @Test
  void theTimeThatAClientAsksToBlockIsNotExecutionTime() {
    call(client, "BLPOP {a}q 0.3", "XREAD BLOCK 300 STREAMS {a}s $", "WAIT 5 300");
    client.send(List.of(SimRespConnection.command("BRPOP {a}q 0")), _ -> {});
    scheduler.runFor(300);
    call(operator, "RPUSH {a}q job");
    assertThat(call(operator, "INFO commandstats").text().lines())
        .filteredOn(line -> line.matches("cmdstat_(blpop|brpop|xread):.*"))
        .hasSize(3)
        .allMatch(line -> line.contains(":calls=1,usec=0,"));
  }

  @Test
  void theDoctorNamesTheShardsOfEachReport() {
    assertThat(call(operator, "LATENCY DOCTOR").text())
        .startsWith("shard-0, shard-1, shard-2:\nNo event took 50 ms");
    delayReplication();
    call(client, "INCR a");
    scheduler.runFor(HEARTBEAT_MS);
    assertThat(call(operator, "LATENCY DOCTOR").text())
        .contains(cluster.shardOf("a").name() + ":\nEvents of at least 50 ms", "wait-replicas");
  }

  @Test
  void changedSettingsApply() {
    configure("slowlog-log-slower-than", "-1");
    delayReplication();
    call(client, "INCR a");
    assertThat(logged()).isEmpty();
    assertThat(events()).containsExactly("wait-replicas");

    configure("slowlog-log-slower-than", "1000");
    configure("slowlog-max-len", "1");
    configure("slowlog-entry-max-argc", "3");
    call(client, "INCR a", "SADD {a}s 1 2 3");
    assertThat(logged()).containsExactly("shop: SADD {a}s ... (3 more arguments)");
  }

  private void configure(String directive, String value) {
    cluster.nodes().forEach(node -> node.configure(directive, value));
    scheduler.runFor(10);
  }

  private SimNode master(String key) {
    return cluster.node(cluster.shardOf(key).master());
  }

  private void delayReplication() {
    cluster.nodes().stream()
        .filter(node -> node != master("a"))
        .forEach(node -> network.delay(master("a"), node, DELAY_MS));
  }

  private List<String> logged() {
    scheduler.runFor(HEARTBEAT_MS);
    return call(operator, "SLOWLOG GET -1").items().stream()
        .map(Reply::items)
        .map(entry ->
            entry.get(5).text() + ": " + String.join(" ", SimRespConnection.texts(entry.get(3))))
        .toList();
  }

  private List<String> events() {
    return call(operator, "LATENCY LATEST").items().stream()
        .map(event -> event.items().getFirst().text())
        .toList();
  }

  private static Reply call(SimRespConnection connection, String... lines) {
    List<Reply> replies =
        connection
            .call(Stream.of(lines).map(SimRespConnection::command).toList(), TIMEOUT_MS)
            .orElseThrow();
    assertThat(replies).noneMatch(Reply.Failure.class::isInstance);
    return replies.getLast();
  }
}
