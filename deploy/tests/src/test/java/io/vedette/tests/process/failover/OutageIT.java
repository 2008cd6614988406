package io.vedette.tests.process.failover;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Checks that SIGTERM does not cause an outage, that every outage fires a critical alert, and that
 * stalls are recorded.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class OutageIT {
  private static final String GATE = "shutdown-majority-timeout 600";

  /** Longer than every rule's {@code for} clause. */
  private static final int HEALTHY_MINUTES = 70;

  private static final int OUTAGE_MINUTES = 2;

  private static TestDeployment cluster;

  @BeforeAll
  static void start() {
    // After a spurious failover, the proxy would resend a flush without its client's name.
    cluster =
        TestDeployment.start(
            "outage",
            1,
            "appendonly=yes",
            "confirm-writes=in-sync",
            GATE.replace(' ', '='),
            TestDeployment.TOLERATE_STALLS);
  }

  @AfterAll
  static void stop() {
    if (cluster != null) {
      cluster.close();
    }
  }

  @BeforeEach
  void awaitReady() {
    restartStopped();
  }

  @Test
  @Order(0)
  void aStallAndAFlushReachTheHistory() throws IOException {
    // The script's clock stands still until the master answers BUSY.
    String stall =
        "local start = redis.call('TIME')[2] while redis.call('TIME')[2] == start do end";
    call("FLUSHALL");
    cluster.configure("busy-reply-threshold", "1100");
    call("EVAL", stall, "0", "secret");
    try (RespClient sentinel =
        RespClient.connect(
            cluster.sentinels().getFirst(), 10_000, cluster.state().inventory().access())) {
      await()
          .atMost(WAIT_TIMEOUT)
          .untilAsserted(() ->
              assertThat(sentinel.call("SENTINEL", "EVENTS").items())
                  .map(event ->
                      event.fields().get("change").text()
                          + ": "
                          + event.fields().get("cause").text())
                  .anyMatch(it -> it.matches("FLUSHALL: sent by \\S+ as user default"))
                  .anyMatch(
                      it -> it.matches("busy for .* with EVAL: sent by .* as user default; .*"))
                  .noneMatch(it -> it.contains("secret")));
    }
  }

  @Test
  @Order(1)
  void everyOutageFiresACriticalAlertForItsDatabase() throws Exception {
    AlertRules rules = new AlertRules();
    rules.assertUnitTestsPass();
    AtomicReference<Map<String, String>> healthyScrape = new AtomicReference<>();
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() -> {
          Map<String, String> samples = rules.scrape(cluster.state().processes());
          assertThat(rules.firing(samples, samples, HEALTHY_MINUTES)).isEmpty();
          healthyScrape.set(samples);
        });
    Map<String, String> healthy = healthyScrape.get();

    pauseAndRefuseWrites();
    configureOneNodeDifferently();

    call("CONFIG", "SET", "maxmemory", "1");
    await().atMost(WAIT_TIMEOUT).until(() -> call("SET", "key", "1").text().startsWith("OOM"));
    awaitCritical(rules, healthy, "VedetteWritesRefused");
    call("CONFIG", "SET", "maxmemory", "0");

    members(ProcessRole.PROXY).forEach(cluster::kill);
    awaitCritical(rules, healthy, "VedetteNoProxy");
    List<Running> replicas = new ArrayList<>(members(ProcessRole.NODE));
    replicas.remove(cluster.nodeOfMaster(0));
    members(ProcessRole.SENTINEL).subList(0, 2).forEach(cluster::kill);
    awaitCritical(rules, healthy, "VedetteNoQuorum");
    cluster.kill(members(ProcessRole.SENTINEL).getLast());
    awaitCritical(rules, healthy, "VedetteNoFailover");
    cluster.kill(replicas.getFirst());
    awaitCritical(rules, healthy, "VedetteWritesRefused");
    members(ProcessRole.NODE).forEach(cluster::kill);
    awaitCritical(rules, healthy, "VedetteDatabaseDown");
    members(ProcessRole.SENTINEL).forEach(OutageIT::restartWithGate);
    awaitCritical(rules, healthy, "VedetteShardDown");
    awaitCritical(rules, healthy, "VedetteShardWithoutMaster");
  }

  @Test
  @Order(2)
  void sigtermWaitsUntilTheMissingMembersAreBack() throws Exception {
    Running first = members(ProcessRole.SENTINEL).getFirst();
    if (!Files.readString(first.member().configFile(dir())).contains(GATE)) {
      cluster.kill(first);
      restartWithGate(first);
      cluster.awaitReady();
    }
    Running master = cluster.nodeOfMaster(0);
    List<Running> stopping = List.of(master, members(ProcessRole.SENTINEL).getFirst());
    List<Running> missing =
        List.of(
            members(ProcessRole.NODE).stream()
                .filter(node -> !node.equals(master))
                .findFirst()
                .orElseThrow(),
            members(ProcessRole.SENTINEL).getLast());
    missing.forEach(cluster::kill);
    for (Running sentinel : members(ProcessRole.SENTINEL).subList(0, 2)) {
      missing.forEach(process -> MonitoringAssertions.awaitReportedDown(sentinel, process));
    }
    stopping.forEach(process -> process.id().signal("TERM"));
    for (Running process : stopping) {
      await()
          .atMost(WAIT_TIMEOUT)
          .untilAsserted(() ->
              assertThat(process.member().logFile(dir()))
                  .content()
                  .contains("Delaying the shutdown"));
    }
    assertThat(call("SET", "key", "kept").is("OK")).isTrue();
    assertThat(stopping).allMatch(process -> process.id().isAlive());

    missing.forEach(cluster::restart);
    awaitExit(stopping);
    await().atMost(WAIT_TIMEOUT).until(() -> call("GET", "key").is("kept"));
  }

  @Test
  @Order(3)
  void sigtermStopsAWholeClusterEvenIfAMemberIsMissing() {
    cluster.kill(members(ProcessRole.NODE).getLast());
    cluster.kill(members(ProcessRole.SENTINEL).getLast());
    cluster.state().processes().forEach(process -> process.id().signal("TERM"));
    awaitExit(cluster.state().processes());
  }

  /** Covers the faults of a drill that the sentinels' simulation cannot model. */
  private static void pauseAndRefuseWrites() throws IOException {
    callEveryCopy("CLIENT", "PAUSE", "600000", "WRITE");
    MonitoringAssertions.awaitProblem(cluster, ProblemCode.WRITES_PAUSED, "shard-0");
    callEveryCopy("CLIENT", "UNPAUSE");
    call("CONFIG", "SET", "min-replicas-to-write", "9");
    MonitoringAssertions.awaitProblem(cluster, ProblemCode.WRITES_REFUSED, "shard-0");
    call("CONFIG", "SET", "min-replicas-to-write", "0");
  }

  private static void configureOneNodeDifferently() throws IOException {
    Address node = members(ProcessRole.NODE).getFirst().member().address();
    Servers.call(node, "CONFIG", "SET", "read-max-staleness-ms", "1234");
    MonitoringAssertions.awaitProblem(cluster, ProblemCode.SETTINGS_DIFFER, Problem.CLUSTER);
  }

  /** Includes the replicas, because the master can change on a busy machine. */
  private static void callEveryCopy(String... command) throws IOException {
    for (Running node : members(ProcessRole.NODE)) {
      try (RespClient client =
          RespClient.connect(node.member().address(), (int) WAIT_TIMEOUT.toMillis())) {
        client.require(command);
      }
    }
  }

  private static void awaitCritical(AlertRules rules, Map<String, String> healthy, String name) {
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() ->
            assertThat(
                    rules.firing(
                        healthy, rules.scrape(cluster.state().processes()), OUTAGE_MINUTES))
                .contains(new AlertRules.Alert(name, true, false))
                .noneMatch(AlertRules.Alert::isOfOtherDatabase));
  }

  private static void awaitExit(List<Running> processes) {
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() -> assertThat(processes).noneMatch(process -> process.id().isAlive()));
  }

  private static void restartWithGate(Running sentinel) {
    try {
      Files.writeString(
          sentinel.member().configFile(dir()), GATE + "\n", StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    cluster.restart(sentinel);
  }

  private static void restartStopped() {
    cluster.state().processes().stream()
        .filter(process -> !process.id().isAlive())
        .forEach(cluster::restart);
    cluster.awaitReady();
  }

  private static List<Running> members(ProcessRole role) {
    return cluster.state().members(role);
  }

  private static Path dir() {
    return cluster.cluster().dir();
  }

  private static Reply call(String... command) throws IOException {
    try (RespClient client = cluster.connect()) {
      return client.call(command);
    }
  }
}
