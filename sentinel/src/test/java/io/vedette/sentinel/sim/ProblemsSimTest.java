package io.vedette.sentinel.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.control.message.Announce;
import io.vedette.control.message.DiskHealth;
import io.vedette.control.message.Notices;
import io.vedette.control.message.ProcessRelease;
import io.vedette.control.message.Role;
import io.vedette.control.message.ServiceReport;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.health.ProblemQuery;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.json.Json;
import io.vedette.sentinel.api.ViewReply;
import io.vedette.sentinel.dashboard.ClusterStatsJson;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.sentinel.metrics.EventCount;
import io.vedette.sentinel.metrics.SentinelMetrics;
import io.vedette.sentinel.view.ClusterDiagnosis;
import io.vedette.sentinel.view.SentinelViews;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Injects the faults of the drills, and compares the reply that {@code status} prints with the
 * dashboard's data and the metric.
 */
class ProblemsSimTest {
  private static final String SHARD = "shard-0";
  private static final int SETTLE_MS = 8_000;

  private final Cluster cluster = new Cluster(5, 3, 3, 1, 2);
  private final List<SimSentinel> sentinels = List.copyOf(cluster.sentinels.values());
  private final SimSentinel asked = sentinels.getFirst();
  private final SimSentinel other = sentinels.getLast();
  private SimNode master;

  @BeforeEach
  void startHealthy() {
    Iterator<SimSentinel> neighbors = sentinels.iterator();
    cluster.nodes.values().forEach(node -> node.zone = neighbors.next().config.zone());
    cluster.startAll();
    assertThat(cluster.awaitHealthy(5_000)).isNotNegative();
    assertThat(problemsAfter(SETTLE_MS)).isEmpty();
    master = cluster.masterNode(SHARD);
  }

  /** A power loss and a frozen VM look like a partition and a suspended host. */
  @ParameterizedTest
  @ValueSource(strings = {"kill", "pause", "suspend", "cut", "lose-disk"})
  void aLostMasterIsNamedUntilItReturns(String fault) {
    switch (fault) {
      case "kill" -> master.crash();
      case "pause" -> master.pause();
      case "suspend" -> master.sleep();
      case "cut" -> cluster.world.isolate(master.control);
      default -> {
        master.crash();
        master.disk.clear();
      }
    }
    assertThat(problemsAfter(SETTLE_MS))
        .startsWith("process-down " + master.name)
        .contains("replica-missing " + SHARD);
    assertThat(roots()).containsExactly(new Problem.Key(ProblemCode.PROCESS_DOWN, master.name));
    cluster.heal();
    assertThat(problemsAfter(SETTLE_MS)).isEmpty();
  }

  @Test
  void aRestartedSentinelReportsNoMasterOnlyAfterATimeout() {
    cluster.nodes.values().forEach(SimNode::pause);
    asked.crash();
    asked.startIfDown();
    assertThat(problemsAfter(10)).doesNotContain("no-master " + SHARD);
    assertThat(views(asked).copies(SHARD)).hasSize(3).allMatch(it -> it.report().isEmpty());
    assertThat(problemsAfter(SETTLE_MS)).contains("no-master " + SHARD);
  }

  @Test
  void aLostZoneNamesItsProcesses() {
    master.pause();
    other.pause();
    assertThat(problemsAfter(SETTLE_MS))
        .startsWith("process-down " + master.name, "process-down " + other.config.name());
  }

  @Test
  void theLossOfAllNodesBlocksTheElection() {
    cluster.nodes.values().forEach(SimNode::crash);
    assertThat(problemsAfter(SETTLE_MS))
        .containsSubsequence(
            "process-down " + master.name, "election-blocked " + SHARD, "no-master " + SHARD);
  }

  @Test
  void theLossOfMostSentinelsStopsWrites() {
    sentinels.subList(1, 3).forEach(SimSentinel::crash);
    assertThat(problemsAfter(SETTLE_MS))
        .containsSubsequence("no-quorum cluster", "writes-refused " + SHARD);
    assertThat(roots()).extracting(Problem.Key::code).containsOnly(ProblemCode.PROCESS_DOWN);
  }

  @Test
  void aKilledOrPausedProxyIsNamed() {
    asked.receive(
        new Announce(
            new Endpoint("proxy", 1),
            Cluster.DATABASE,
            Role.PROXY,
            "proxy-1",
            1,
            "proxy",
            2,
            1,
            cluster.topology().version()));
    assertThat(asked.core.submit(new OperatorRequest.ForgetProxy("proxy-1"), asked.clockMs()))
        .hasValueSatisfying(it -> assertThat(it.reason()).contains("is running"));
    assertThat(problemsAfter(SETTLE_MS))
        .containsExactly("process-down proxy-1", "no-proxy cluster");
    assertThat(Json.write(ClusterStatsJson.of(views(asked), diagnose())))
        .contains(
            "\"causedBy\":null",
            "\"causedBy\":{\"code\":\"process-down\",\"subject\":\"proxy-1\"}");
    assertThat(asked.core.submit(new OperatorRequest.ForgetProxy("proxy-1"), asked.clockMs()))
        .isEmpty();
    assertThat(problemsAfter(SETTLE_MS)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"handover", "reshard", "join-and-leave"})
  void aPlannedChangeLeavesNoProblem(String change) {
    Topology before = cluster.topology();
    switch (change) {
      case "handover" -> asked.core.requestFailover(SHARD, asked.clockMs());
      case "reshard" -> asked.core.requestReshard(2, asked.clockMs());
      default -> {
        SimNode added = cluster.addNode();
        added.zone = master.zone;
        added.startIfDown();
        cluster.say(
            LeavingNodes.SETTING,
            LeavingNodes.NONE.with(master.name, master.incarnation).toString());
      }
    }
    assertThat(problemsAfter(3 * SETTLE_MS)).isEmpty();
    assertThat(cluster.topology().shards()).isNotEqualTo(before.shards());
  }

  @ParameterizedTest
  @ValueSource(strings = {"handover", "reshard"})
  void aPlannedChangeRaisesNoAlarmWhileItRuns(String change) {
    Topology before = cluster.topology();
    if (change.equals("handover")) {
      asked.core.requestFailover(SHARD, asked.clockMs());
    } else {
      asked.core.requestReshard(3, asked.clockMs());
    }
    for (int ms = 0; ms < 500 || ms < SETTLE_MS && !cluster.topology().moves().isEmpty(); ms += 5) {
      cluster.world.runFor(5);
      assertThat(diagnose()).isEmpty();
      assertThat(ClusterStatsJson.of(views(asked), List.of()).get("shards").toString())
          .doesNotContain("no lease", "is down");
    }
    assertThat(cluster.topology().shards()).isNotEqualTo(before.shards());
    assertThat(cluster.topology().moves()).isEmpty();
  }

  @Test
  void aReplicaCountFromConfigSetIsNoProblem() {
    cluster.say(DatabaseSize.REPLICAS, "1");
    assertThat(problemsAfter(SETTLE_MS)).isEmpty();
    assertThat(cluster.topology().copies()).hasSize(2);
  }

  @Test
  void fullDisksComeBeforeTheirEffects() {
    cluster.nodes.values().forEach(node -> node.diskHealth = DiskHealth.FAILED);
    assertThat(problemsAfter(SETTLE_MS).subList(0, 3))
        .allMatch(it -> it.startsWith("disk-failed "))
        .contains("disk-failed " + master.name);
    assertThat(views(asked).recovery().problems())
        .noneMatch(it -> it.contains("network"))
        .first()
        .asString()
        .contains("the disk of");
  }

  @Test
  void slowDisksDoNotAffectReadiness() {
    master.diskHealth = DiskHealth.SLOW;
    other.slowDisk(1_500);
    asked.core.requestFailover(SHARD, asked.clockMs());
    assertThat(problemsAfter(SETTLE_MS))
        .containsExactlyInAnyOrder("disk-slow " + master.name, "disk-slow " + other.config.name());
    assertThat(views(other).recovery().problems()).isEmpty();
    assertThat(views(other).group().problems()).isEmpty();
  }

  @Test
  void theFullDiskOfAnotherSentinelIsNamed() {
    other.slowDisk(SimSentinel.NEVER);
    asked.core.requestFailover(SHARD, asked.clockMs());
    assertThat(problemsAfter(3 * SETTLE_MS))
        .containsExactly("sentinel-disk-failed " + other.config.name());
  }

  @Test
  void aProcessWithAnotherSecretIsNotCalledDown() {
    master.crash();
    cluster.world.runFor(SETTLE_MS);
    Problem refusal = ProblemCode.PROCESS_REFUSED.of(master.control.toString(), "another secret");

    assertThat(diagnose(refusal))
        .contains(ProblemCode.PROCESS_REFUSED.of(master.name, master.name + ": another secret"))
        .noneMatch(it -> it.code() == ProblemCode.PROCESS_DOWN);
  }

  @Test
  void aNodesOwnReportOfItsDiskReplacesTheGeneralOne() {
    master.diskHealth = DiskHealth.FAILED;
    cluster.world.runFor(SETTLE_MS);
    Problem full = ProblemCode.DISK_FAILED.of(master.name, "the disk is full");

    assertThat(diagnose(full)).filteredOn(full::isSameAs).containsExactly(full);
  }

  @Test
  void anExpiredCertificateIsCritical() {
    Notices expired =
        new Notices(
            List.of(),
            OptionalLong.of(-1),
            List.of(),
            ProcessRelease.OWN,
            false,
            ServiceReport.NONE);

    assertThat(ClusterDiagnosis.ofSelf(views(asked), "sentinel-1", expired))
        .extracting(it -> it.code().text() + " " + it.severity().text())
        .containsExactly("certificate-expired critical");
  }

  private List<Problem> diagnose(Problem... reported) {
    return ClusterDiagnosis.of(views(asked), BackupStatus.OFF, SiteStatus.NONE, List.of(reported));
  }

  private List<Problem.Key> roots() {
    return diagnose().stream().filter(it -> it.causedBy().isEmpty()).map(Problem::key).toList();
  }

  private static SentinelViews views(SimSentinel sentinel) {
    return sentinel.core.views(sentinel.clockMs()).snapshot();
  }

  /** Returns the code and subject of each problem, after checking that all outputs agree. */
  private List<String> problemsAfter(int durationMs) {
    cluster.world.runFor(durationMs);
    List<Problem> reported =
        sentinels.stream()
            .filter(it -> it.isUp() && !it.isPaused())
            .map(it -> ClusterDiagnosis.ofSelf(views(it), it.config.name(), Notices.NONE))
            .flatMap(own -> ProblemQuery.decode(ProblemQuery.encode(own)).stream())
            .toList();
    SentinelViews views = views(asked);
    List<Problem> problems =
        ClusterDiagnosis.of(views, BackupStatus.OFF, SiteStatus.NONE, reported);

    ReplyBuffer reply = new ReplyBuffer();
    ViewReply.write(problems, reply);
    List<String> status =
        find(
            "(?s)code\\s+\\S+\\s+(\\S+)\\s+\\S+\\s+severity.*?subject\\s+\\S+\\s+(\\S+)",
            new String(reply.toByteArray(), StandardCharsets.UTF_8));
    String dashboard = Json.write(ClusterStatsJson.of(views, problems));
    assertThat(find("\"code\":\"([^\"]*)\",\"severity.*?\"subject\":\"(.*?)\"", dashboard))
        .isEqualTo(status);
    String metrics =
        new String(
            SentinelMetrics.of(views, problems, new EventCount()).answer().body(),
            StandardCharsets.UTF_8);
    assertThat(Set.copyOf(find("vedette_problem\\{code=\"(.*?)\".*subject=\"(.*)\"} 1", metrics)))
        .isEqualTo(Set.copyOf(status));
    return status;
  }

  private static List<String> find(String regex, String text) {
    return Pattern.compile(regex)
        .matcher(text)
        .results()
        .map(it -> it.group(1) + " " + it.group(2))
        .toList();
  }
}
