package io.vedette.node.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.stats.CommandStats;
import io.vedette.node.stats.HotKeys;
import io.vedette.node.stats.KeyCount;
import io.vedette.node.stats.ReplicaPosition;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.stats.LatencyHistograms;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the Prometheus metrics of a process's shard copies. */
class CopyMetricsTest {
  private static final CommandTable TABLE = CommandTable.standard();
  private static final String OF_PARTS =
      "evicted_keys redis_evicted_keys_total 1 Keys that made room\n";

  private static CommandSpec spec(String name) {
    for (int id = 0; id < TABLE.size(); id++) {
      if (TABLE.byId(id).name().equals(name)) {
        return TABLE.byId(id);
      }
    }
    throw new AssertionError(name);
  }

  private static CopyStatsSnapshot copy(String shard, String role) {
    CopyStatsSnapshot copy = new CopyStatsSnapshot(shard);
    copy.text("role", role).count("used_cpu_user", 7).count("has_lease", 1);
    return copy;
  }

  private static String told(CopyStatsSnapshot... copies) {
    return new String(
        CopyMetrics.of(List.of(copies), OF_PARTS, false).answer().body(), StandardCharsets.UTF_8);
  }

  @Test
  void hotKeysAreExportedOnlyWithPermission() {
    CopyStatsSnapshot copy = copy("", "master");
    copy.hotKeys(() -> new HotKeys(Map.of("token:1", 5L), Map.of("token:2", 7L)));

    assertThat(told(copy)).contains("redis_up").doesNotContain("token:");
    assertThat(CopyMetrics.of(List.of(copy), OF_PARTS, true).answer().body())
        .asString(StandardCharsets.UTF_8)
        .contains("token:1", "token:2");
  }

  @Test
  void exportsCommandCountsAndLatenciesByFamily() {
    CopyStatsSnapshot copy = copy("", "master");
    LatencyHistograms times = new LatencyHistograms(TABLE);
    times.add(spec("get").id(), LatencyHistograms.bucket(900), 3);
    times.add(spec("get").id(), LatencyHistograms.bucket(2_000_000), 1);
    times.add(spec("get").id(), LatencyHistograms.bucket(9_000_000_000L), 1);
    copy.latency(spec("get"), times, () -> "");
    copy.command(new CommandStats(spec("get"), 5, 2_500_000_000L, 2, 1));
    assertThat(told(copy))
        .contains(
            "redis_commands_total{cmd=\"get\"} 5.0\n",
            "redis_commands_duration_seconds_total{cmd=\"get\"} 2.5\n",
            "redis_commands_rejected_calls_total{cmd=\"get\"} 2.0\n",
            "vedette_command_duration_seconds_bucket{family=\"string\",le=\"1.0E-6\"} 3\n",
            "vedette_command_duration_seconds_bucket{family=\"string\",le=\"0.005\"} 4\n",
            "vedette_command_duration_seconds_bucket{family=\"string\",le=\"+Inf\"} 5\n",
            "vedette_command_duration_seconds_sum{family=\"string\"} 2.5\n");
  }

  @Test
  void theDashboardGetsTheMemoryLimitAndTheLowestFreeSpaceOfEachMinute() {
    List<CopyStatsSnapshot> copies = List.of(copy("", "master").metricOnly("memory_limit", 304));
    DiskSpaceHistory disk = new DiskSpaceHistory();
    List.of(9, 9, 2, 9, 9, 9, 8).forEach(disk::add);
    assertThat(NodeStatsJson.of(copies, disk, 0)).contains("\"limitBytes\":304", "[2,8]");

    for (int ms = 0; ms < 3_660_000; ms += DiskSpaceHistory.SAMPLE_EVERY_MS) {
      disk.add(5);
    }
    assertThat(NodeStatsJson.of(copies, disk, 0)).contains("[" + "5,".repeat(60) + "5]");
  }

  @Test
  void metricsOfEachCopyHaveAShardLabel() {
    CopyStatsSnapshot first = copy("shard-0", "master");
    first.count("master_repl_offset", 100).count("evicted_keys", 4);
    first.replica(0, new ReplicaPosition("10.0.0.2", 7000, "online", 80, 1500));
    CopyStatsSnapshot second = copy("shard-1", "slave");
    second.text("master_link_status", "up").text("master_host", "10.0.0.3");
    second.count("master_port", 7001);
    second.database(new KeyCount(3, 10, 5, 2500));
    String replica =
        "{shard=\"shard-0\",slave_ip=\"10.0.0.2\",slave_port=\"7000\",slave_state=\"online\"}";
    assertThat(told(first, second))
        .contains(
            "redis_evicted_keys_total{shard=\"shard-0\"} 4.0\n",
            "redis_connected_slave_lag_seconds" + replica + " 1.5\n",
            "vedette_replica_lag_bytes" + replica + " 20.0\n",
            "redis_db_keys{db=\"db3\",shard=\"shard-1\"} 10.0\n",
            "redis_master_link_up{master_host=\"10.0.0.3\",master_port=\"7001\",shard=\"shard-1\"} 1.0\n",
            "redis_cpu_user_seconds_total 7.0\n",
            "jvm_gc_collection_seconds_count{");
  }

  @Test
  void anOverdueScriptIsReportedWithItsShardAndNode() {
    CopyStatsSnapshot master = copy("shard-0", "master").text("overdue_script", "function f");

    assertThat(NodeProblems.of("node-1", List.of(master)))
        .containsExactly(ProblemCode.SCRIPT_TIMEOUT.of("shard-0", "shard-0 on node-1: function f"));
  }

  @Test
  void aMasterThatConfirmsFromMemoryReportsTheRisk() {
    CopyStatsSnapshot master = copy("shard-0", "master");
    master.flag("confirm_from_memory", true);

    assertThat(NodeProblems.of("node-1", List.of(master)))
        .singleElement()
        .matches(it -> it.code() == ProblemCode.AOF_INCOMPLETE)
        .matches(it -> it.cause().startsWith("shard-0: a crash can lose writes"));
  }

  @Test
  void aLongScriptExplainsWhyItsMasterIsSilent() {
    CopyStatsSnapshot master = copy("shard-0", "master").text("long_script", "function f");

    assertThat(NodeProblems.of("node-1", List.of(master)))
        .singleElement()
        .matches(it -> it.explains(ProblemCode.MASTER_CUT_OFF.of("shard-0", "silent")));
  }

  @Test
  void aHandoverIsNoRefusalOfWrites() {
    CopyStatsSnapshot master = copy("shard-0", "master");
    master.text("write_refusal", "READONLY This master is handing over to another copy.");
    assertThat(NodeProblems.of("node-1", List.of(master))).isEmpty();
    master.text("write_refusal", "NOREPLICAS Not enough good replicas to write.");
    assertThat(NodeProblems.of("node-1", List.of(master))).hasSize(1);
  }

  @Test
  void damagedFilesAreReportedWithTheirShardAndNode() {
    CopyStatsSnapshot replica = copy("shard-0", "slave").count("loading", 1);
    assertThat(NodeProblems.of("node-1", List.of(replica))).isEmpty();
    replica.metricOnly("files_damaged", 1);
    assertThat(NodeProblems.of("node-1", List.of(replica)))
        .containsExactly(
            ProblemCode.FILES_DAMAGED.of("node-1", "shard-0 has damaged data files on node-1"));
  }

  @Test
  void aCopyIsReadyWhenItCanServeItsRole() {
    CopyStatsSnapshot master = copy("", "master");
    assertThat(master.problem()).isEmpty();
    master.count("has_lease", 0);
    assertThat(master.problem()).contains(CopyProblem.NO_LEASE);
    CopyStatsSnapshot replica = copy("", "slave").text("master_link_status", "down");
    assertThat(replica.problem()).contains(CopyProblem.NO_LINK);
    assertThat(replica.text("master_link_status", "up").problem()).isEmpty();
    assertThat(replica.count("loading", 1).problem()).contains(CopyProblem.LOADING);
  }

  @Test
  void aDiskErrorIsReportedWithItsReason() {
    CopyStatsSnapshot full = copy("shard-0", "slave").text("disk_error", "No space left on device");
    CopyStatsSnapshot broken = copy("shard-1", "slave").text("disk_error", "Input/output error");

    assertThat(NodeProblems.of("node-1", List.of(full, broken)))
        .extracting(Problem::cause)
        .containsExactly(
            "shard-0: the disk of node-1 is full",
            "shard-1: the disk of node-1 fails (Input/output error)");
  }
}
