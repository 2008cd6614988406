package io.vedette.node.subsystem.diagnostics;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.Incident;
import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.store.client.SlowReport;
import io.vedette.store.client.WaitCause;
import io.vedette.store.command.ProxySocket;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IncidentRecorderTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();

  @Test
  void aStallNamesItsCommandClientAndUserButNoArgument() {
    rig.commands.after("keys", () -> rig.nowMs += 1_500).after("sort", () -> rig.nowMs += 900);
    client.send("CLIENT SETNAME report");
    client.send("SORT secret");
    client.send("KEYS secret*");
    assertThat(reported())
        .singleElement()
        .asString()
        .matches("busy for 1.5 s with KEYS: sent by \\S+ \\(report\\) as user default; no proxy .*")
        .doesNotContain("secret");
  }

  @Test
  void theProxiesReportTheClientAndTheWaits() {
    IncidentRecorder recorder = new IncidentRecorder(rig.copy, "shard-0", rig.incidents::add);
    long endMs = rig.nowMs;
    recorder.onReport(report("got BUSY"), endMs - 7_000, endMs - 2_000, 0);
    recorder.onStall(
        rig.commands.table().find("eval"), InternalCommands.newSession(1, "", ""), 7_000_000);
    recorder.onReport(report("early"), endMs - 9_000, endMs - 8_000, 0);
    recorder.onReport(report("victim"), endMs - 7_001, endMs, 0);
    recorder.onReport(report("batch"), endMs - 7_001, endMs, 7_000_000);
    recorder.onReport(report("victim"), endMs - 100, endMs + 1, 0);
    recorder.onReport(report("late"), endMs + 10, endMs + 30, 0);
    rig.nowMs += IncidentRecorder.COLLECT_MS;
    recorder.tick();
    assertThat(reported())
        .containsExactly(
            "busy for 7.0 s with EVAL: sent by h:1 (batch) as user app; at least 3 commands waited");
  }

  @Test
  void aFlushIsReportedUnlessItFailsRepeatsOrIsReplayed() {
    client.send("FLUSHALL NOW");
    rig.state.isReplica = true;
    client.send("FLUSHDB");
    rig.state.isReplica = false;
    assertThat(reported()).isEmpty();
    List.of("FLUSHALL", "FLUSHALL", "SELECT 3", "MULTI", "FLUSHDB", "EXEC").forEach(client::send);
    rig.nowMs += IncidentRecorder.FLUSH_INTERVAL_MS;
    client.send("FLUSHALL");
    assertThat(rig.incidents)
        .extracting(Incident::description)
        .containsExactly("FLUSHALL", "FLUSHDB of database 3", "FLUSHALL");
  }

  @Test
  void anAnnouncementNamesTheClientOfOnlyTheNextFlush() {
    client.client.session().proxy(new ProxySocket("proxy-1"));
    announceFlush(0, "job");
    client.send("FLUSHALL");
    client.send("FLUSHDB");
    rig.nowMs += 50;
    // This one was sent before the last flush, and the next one is too old for its flush.
    announceFlush(60, "job");
    List.of("SELECT 1", "FLUSHDB").forEach(client::send);
    announceFlush(0, "job");
    rig.nowMs += IncidentRecorder.FLUSH_INTERVAL_MS;
    client.send("FLUSHALL");
    assertThat(reported())
        .containsExactly(
            "FLUSHALL: sent by h:1 (job) as user app",
            "FLUSHDB of database 0: sent through a proxy",
            "FLUSHDB of database 1: sent through a proxy",
            "FLUSHALL: sent through a proxy");
  }

  /** A retry announces the same client again. */
  @ParameterizedTest
  @CsvSource({
    "a b, 0, sent through a proxy",
    "a b b, 0, sent through a proxy",
    "a a, 0, sent by h:1 (a) as user app",
    "a b, 10000, sent by h:1 (b) as user app"
  })
  void pendingAnnouncementsOfDifferentClientsNameNoClient(String names, int gapMs, String cause) {
    client.client.session().proxy(new ProxySocket("proxy-1"));
    for (String name : names.split(" ")) {
      rig.nowMs += gapMs;
      announceFlush(0, name);
    }
    client.send("FLUSHALL");
    assertThat(reported()).containsExactly("FLUSHALL: " + cause);
  }

  private void announceFlush(int ageMs, String name) {
    String sender = "h:1 " + name + " 2 VEDETTE-USER app";
    client.send("VEDETTE SLOW " + ageMs + " 0 0 0 MASTER " + sender + " 1 VEDETTE-FLUSH");
  }

  @Test
  void waitsDoNotDisplaceASlowExecution() {
    rig.commands.after("keys", () -> rig.nowMs += 500);
    client.send("KEYS *");
    for (int i = 0; i < 200; i++) {
      rig.observation
          .slowLog()
          .add(report("victim"), rig.nowMs + i * 10_000, WaitCause.MASTER, 128);
    }
    assertThat(client.send("SLOWLOG LEN")).isEqualTo(":128");
    assertThat(client.send("SLOWLOG GET -1")).contains("KEYS");
  }

  private static SlowReport report(String name) {
    return new SlowReport(
        7_001_000, 0, 0, WaitCause.MASTER, "h:1", name, "app", List.<byte[][]>of(new byte[1][1]));
  }

  private List<String> reported() {
    rig.nowMs += IncidentRecorder.COLLECT_MS;
    rig.diagnostics.tick();
    return rig.incidents.stream().map(it -> it.description() + ": " + it.cause()).toList();
  }
}
