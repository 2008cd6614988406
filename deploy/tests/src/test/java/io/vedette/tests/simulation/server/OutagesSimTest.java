package io.vedette.tests.simulation.server;

import static io.vedette.tests.simulation.workload.SimRespConnection.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.control.message.Outage;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.Severity;
import io.vedette.sentinel.history.HistoryEntry;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import io.vedette.tests.simulation.workload.SimClients;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.workload.SimWorkload;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Compares what clients get with the sentinels' problems and events. */
@ExtendWith(QuietServerLogs.class)
class OutagesSimTest {
  private static final long TIMEOUT_MS = 30_000;
  private static final String DIRECTIVES =
      "appendonly yes protected-mode no lost-writes-max-bytes 0 confirm-writes in-sync";

  private final Scheduler scheduler = new Scheduler(Seeds.one());
  private final SimNetwork network = new SimNetwork(scheduler, 200);
  private final SimProcess host = new SimProcess(network, "clients");
  private final SimCluster cluster =
      new SimCluster(network, new SimClusterLayout(3, 2, List.of(DIRECTIVES.split(" ")), 1_000));
  private final SimSentinel sentinel = cluster.sentinels().getFirst();
  private final List<String> errors = new ArrayList<>();

  @BeforeEach
  void start() {
    host.start();
    cluster.startAll();
    assertThat(cluster.awaitHealthy(TIMEOUT_MS)).isTrue();
    scheduler.runFor(4_000);
  }

  @Test
  void theErrorsAndWaitsOfAnApplicationAreNoOutage() {
    for (String line :
        List.of(
            "SET text 1",
            "LPUSH text 1",
            "XGROUP CREATE stream group $ MKSTREAM",
            "EVAL return{err='UNKNOWN\\32job'} 0",
            "BLPOP jobs 0",
            "BLPOP a b c d 4",
            "XREAD BLOCK 4000 STREAMS stream other $ $",
            "WAIT 5 4000")) {
      repeat(cluster.proxies().getFirst(), line, 50);
    }

    assertThat(criticalProblemsWithin(9_000)).isEmpty();
    assertThat(outages()).isEmpty();
    assertThat(errors).anyMatch(it -> it.startsWith("BUSYGROUP")).contains("UNKNOWN job");
  }

  @Test
  void aHandoverRaisesNoCriticalProblem() {
    repeat(cluster.proxies().getFirst(), "MSET a 1 b 1 c 1", 20);
    for (int i = 0; i < 3; i++) {
      long epoch = cluster.topology().shards().getFirst().epoch();
      sentinel.requestFailover("shard-0");
      assertThat(criticalProblemsWithin(1_500)).isEmpty();
      assertThat(cluster.topology().shards().getFirst().epoch()).isGreaterThan(epoch);
    }
    assertThat(outages()).isEmpty();
  }

  @Test
  void anOutageAtAllProxiesAndShardsIsOneEventWithItsCause() {
    cluster.proxies().forEach(it -> repeat(it, "SET a 1", 50));
    cluster.proxies().forEach(it -> repeat(it, "SET b 1", 50));
    long startMs = host.wallMs();
    cluster.nodes().forEach(SimProcess::freeze);

    assertThat(criticalProblemsWithin(8_000)).contains(ProblemCode.COMMANDS_FAILING);

    cluster.nodes().forEach(SimProcess::thaw);
    scheduler.runFor(8_000);
    assertThat(criticalProblemsWithin(1)).isEmpty();
    assertThat(outages()).hasSize(1);
    Outage outage = outages().getFirst().outage().orElseThrow();
    assertThat(outage.startMs()).isBetween(startMs - 1_000, startMs + 1_000);
    assertThat(outage.durationMs()).isBetween(7_000L, 11_000L);
    assertThat(outage.failedCommands()).isEqualTo(errors.size());
    assertThat(outage.proxies()).hasSameSizeAs(cluster.proxies());
    assertThat(outages().getFirst().summary()).contains("is not responding", "clients got");
  }

  @Test
  void outagesAreRecordedWhenTheSentinelsReturn() {
    repeat(cluster.proxies().getFirst(), "SET a 1", 50);
    SimNode master = cluster.node(cluster.shardOf("a").master());
    cluster.sentinels().forEach(SimProcess::kill);
    scheduler.runFor(2_000);
    for (int i = 0; i < 2; i++) {
      master.configure("min-replicas-to-write", "5");
      scheduler.runFor(2_000);
      master.configure("min-replicas-to-write", "0");
      scheduler.runFor(11_000);
    }
    cluster.startAll();
    scheduler.runFor(3_000);

    assertThat(outages()).hasSize(2).allMatch(it -> it.summary().startsWith("no sentinel heard"));
  }

  @Test
  void aClientThatRetriesSlowlyIsReportedWhileOthersAreServed() {
    repeat(cluster.proxies().getFirst(), "GET a", 50);
    repeat(cluster.proxies().getFirst(), "SET a 1", 4_000);
    cluster.node(cluster.shardOf("a").master()).configure("min-replicas-to-write", "5");

    scheduler.runFor(9_000);
    for (int i = 0; i < 10; i++) {
      assertThat(criticalProblemsWithin(1)).contains(ProblemCode.COMMANDS_FAILING);
      scheduler.runFor(900);
    }
  }

  @Test
  void aWaitThatEndsInSuccessIsAnOutage() {
    repeat(cluster.proxies().getFirst(), "SET a 1", 50);
    cluster.node(cluster.shardOf("a").master()).occupyEventLoop(2_150);
    scheduler.runFor(7_000);

    assertThat(errors).isEmpty();
    assertThat(outages())
        .singleElement()
        .matches(it -> it.change().description().startsWith("commands waited up to 2."));
  }

  @Test
  void aPauseInAProxyIsAProblemWhileItLasts() {
    new SimRespConnection(host, cluster.proxies().getFirst().address())
        .call(List.of(command("CLIENT PAUSE 2000 WRITE")), TIMEOUT_MS);
    scheduler.runFor(1_000);
    assertThat(sentinel.problems()).anyMatch(it -> it.code() == ProblemCode.WRITES_PAUSED);
    scheduler.runFor(2_000);
    assertThat(sentinel.problems()).noneMatch(it -> it.code() == ProblemCode.WRITES_PAUSED);
  }

  @Test
  void aWorkerThatCannotReachItsQueuesIsNotServed() {
    repeat(cluster.proxies().getFirst(), "BLPOP a b c d 0.1", 10);
    cluster.nodes().forEach(SimProcess::kill);

    assertThat(criticalProblemsWithin(2_900)).contains(ProblemCode.COMMANDS_FAILING);
  }

  @Test
  void aMasterThatAnswersBusyIsNotCutOff() {
    cluster.nodes().forEach(SimNode::slowDownScripts);
    cluster.proxies().forEach(it -> repeat(it, "SET a 1", 50));
    repeat(cluster.proxies().getFirst(), "EVAL while(true)do(type)(1)end 1 a", 0);
    scheduler.runFor(8_000);

    assertThat(criticalProblemsWithin(1)).containsExactly(ProblemCode.COMMANDS_FAILING);
  }

  @Test
  void anOutageIsRecordedIfItsProxyDies() {
    repeat(cluster.proxies().getFirst(), "SET a 1", 50);
    cluster.node(cluster.shardOf("a").master()).configure("min-replicas-to-write", "5");
    scheduler.runFor(3_000);
    cluster.proxies().getFirst().kill();
    scheduler.runFor(5_000);

    assertThat(outages()).singleElement().matches(it -> it.summary().contains("NOREPLICAS"));
  }

  @Test
  void aClientIsUnservedOnlyWhileItGetsTheClustersErrors() {
    SimClients refused = runClient("SET a 1", 0);
    SimClients renaming = runClient("RENAME b {b}2", 0);
    SimClients idle = runClient("SET a 1", 20_000);
    assertThat(cluster.shardOf("a").master()).isNotEqualTo(cluster.shardOf("b").master());
    cluster.node(cluster.shardOf("a").master()).configure("min-replicas-to-write", "5");
    scheduler.runFor(6_000);

    assertThat(List.of(refused, renaming, idle))
        .extracting(it ->
            it.hasFailedSince(cluster.proxies().getFirst().address(), scheduler.nowMs() - 5_000))
        .containsExactly(true, false, false);
  }

  /** Runs a client that leaves its connection idle for some time after each command. */
  private SimClients runClient(String line, long idleMs) {
    SimClients clients = new SimClients(network);
    clients.start();
    SimWorkload workload =
        new SimWorkload() {
          @Override
          public List<String> keys() {
            return List.of();
          }

          @Override
          public void start(SimRespConnection connection, Runnable done) {
            connection.send(List.of(command(line)), _ -> clients.schedule(idleMs * 1000, done));
          }

          @Override
          public void check(Map<String, List<String>> lists, boolean isLossless) {}
        };
    clients.run(List.of(cluster.proxies().getFirst().address()), List.of(workload), 1);
    return clients;
  }

  private void repeat(SimProxy proxy, String line, long pauseMs) {
    repeat(new SimRespConnection(host, proxy.address()), line, pauseMs);
  }

  private void repeat(SimRespConnection connection, String line, long pauseMs) {
    connection.send(
        List.of(command(line)),
        replies -> {
          if (replies.getFirst() instanceof Reply.Failure(String message)) {
            errors.add(message);
          }
          host.schedule(pauseMs * 1000, () -> repeat(connection, line, pauseMs));
        });
  }

  private List<ProblemCode> criticalProblemsWithin(long durationMs) {
    List<Problem> problems = new ArrayList<>();
    for (long endMs = scheduler.nowMs() + durationMs; scheduler.nowMs() < endMs; ) {
      scheduler.runFor(durationMs > 2_000 ? 100 : 2);
      cluster.sentinels().forEach(it -> problems.addAll(it.problems()));
    }
    return problems.stream()
        .filter(it -> it.severity() == Severity.CRITICAL)
        .map(Problem::code)
        .distinct()
        .toList();
  }

  private List<HistoryEntry> outages() {
    return sentinel.history().stream().filter(it -> it.outage().isPresent()).toList();
  }
}
