package io.vedette.tests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.http.WebDirectives;
import io.vedette.http.WebPort;
import io.vedette.http.WebResponse;
import io.vedette.http.WebRoutes;
import io.vedette.http.WebUsers;
import io.vedette.http.dashboard.Dashboard;
import io.vedette.http.dashboard.DashboardSource;
import io.vedette.http.dashboard.DashboardViewer;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directives;
import io.vedette.runtime.json.Json;
import io.vedette.tests.process.Servers;
import io.vedette.transport.tls.Tls;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renders the dashboard in a browser with sample statistics and checks its content. */
class DashboardIT {
  private static final String LOOPBACK = "127.0.0.1";
  private static final String HOSTILE = "<img src=x onerror=\"document.title='owned'\">";
  private static final int A_WHILE_MS = 1_500;
  private static final int POINTS = 90;

  private static final DashboardSource SOURCE =
      new DashboardSource() {
        @Override
        public CompletionStage<String> stats(DashboardViewer viewer) {
          return CompletableFuture.completedFuture(Json.write(DashboardIT.stats(viewer)));
        }

        @Override
        public CompletionStage<String> slowCommands() {
          List<Object> entries =
              new ArrayList<>(
                  Collections.nCopies(20, slowCommand(9_000, 12_000, "SET " + HOSTILE)));
          entries.add(slowCommand(1_000, 7_000_000, "EVAL stalled"));
          return CompletableFuture.completedFuture(Json.write(Map.of("node-1", entries)));
        }

        @Override
        public CompletionStage<WebResponse> resize(String name, String value) {
          return CompletableFuture.completedFuture(WebResponse.text(200, name + " " + value));
        }

        @Override
        public CompletionStage<WebResponse> handOver(String shard) {
          return CompletableFuture.completedFuture(WebResponse.text(409, "not now"));
        }
      };

  @Test
  void showsProblemsAndEscapesText(@TempDir Path directory) throws Exception {
    ConfigSet config = new ConfigSet(Directives.of(WebDirectives.all()));
    config.put(WebDirectives.PORT, Servers.ports(1));
    WebRoutes routes = new WebRoutes();
    Dashboard.register(routes, "proxy-1", SOURCE);
    try (WebPort port =
        WebPort.open(config, List.of(LOOPBACK), Tls.Entry.PLAIN, WebUsers.withPassword(""), routes)
            .orElseThrow()) {
      String content =
          Browser.contentOf(
              "http://" + LOOPBACK + ":" + port.number() + "/", A_WHILE_MS, directory);
      assertThat(content)
          .contains(
              "1 problem",
              "<code>process-down</code> (warning): &lt;img",
              "node node-3 is not responding",
              "<span>master</span>",
              "4.2&nbsp;kB behind")
          .contains("Hand over shard-0 to a replica", "shard-0: from a:1 to b:2", "+312&nbsp;ms")
          .contains("reads 1&nbsp;k/s, peak 1&nbsp;k/s", "40&nbsp;MB", "12&nbsp;ms")
          .contains("p99 4&nbsp;ms, peak 2.00&nbsp;s", "connected 12, peak 14")
          .containsPattern("<figcaption><span>\\d\\d:\\d\\d")
          .contains("failed in total 37, peak 30", "node-1 5&nbsp;GB", "of 42&nbsp;MB", "bar tight")
          .contains("class=\"outage\"", "shard-0 outage: &lt;img")
          .contains("<code>SET &lt;img src=x", "EVAL stalled")
          .doesNotContain("<img", "owned</title>", "Update failed", "Cannot load");
    }
  }

  private static Map<String, Object> stats(DashboardViewer viewer) {
    return Map.ofEntries(
        Map.entry("database", HOSTILE),
        Map.entry("from", "sentinel-1"),
        Map.entry("user", viewer.user()),
        Map.entry("nowMs", 1_000_000),
        Map.entry("epoch", 7),
        Map.entry("mayHandOver", viewer.mayHandOver()),
        Map.entry("maySeeCommands", viewer.maySeeCommands()),
        Map.entry(
            "problems",
            List.of(
                ProblemCode.PROCESS_DOWN
                    .of("node-3", "node node-3 is not responding", HOSTILE)
                    .fields())),
        Map.entry("troubles", List.of("node node-3 is not responding")),
        Map.entry(
            "processes",
            List.of(process("node-1", true), process("node-2", true), process("node-3", false))),
        Map.entry(
            "shards",
            List.of(
                Map.of(
                    "name",
                    "shard-0",
                    "slots",
                    "0-16383",
                    "master",
                    "node-1",
                    "copies",
                    List.of(copy("node-1", 0), copy("node-2", 4_200))))),
        Map.entry("use", Map.of("node-1", use())),
        Map.entry(
            "service",
            Map.of(
                "everyMs", 10_000,
                "p50Micros", Arrays.asList(200, null, 300),
                "p99Micros", Arrays.asList(2_000_000, null, 4_000),
                "failedCommands", Arrays.asList(30, null, 7),
                "clients", Arrays.asList(14, null, 12))),
        Map.entry(
            "marks",
            List.of(
                Map.of(
                    "atMs", 900_000, "durationMs", 9_000, "text", "shard-0 outage: " + HOSTILE))),
        Map.entry(
            "failovers",
            List.of(
                Map.of(
                    "title",
                    "shard-0: from a:1 to b:2",
                    "atMs",
                    1_000,
                    "steps",
                    List.of(Map.of("afterMs", 312, "text", HOSTILE, "turn", true))))));
  }

  private static Map<String, Object> slowCommand(long atMs, long tookMicros, String command) {
    return Map.of(
        "shard",
        "shard-0",
        "id",
        atMs,
        "atMs",
        atMs,
        "tookMicros",
        tookMicros,
        "command",
        command,
        "client",
        "",
        "clientName",
        HOSTILE);
  }

  private static Map<String, Object> use() {
    List<Integer> points = Collections.nCopies(POINTS, 1_000);
    return Map.ofEntries(
        Map.entry("usedBytes", 40_000_000),
        Map.entry("maxBytes", 0),
        Map.entry("limitBytes", 42_000_000),
        Map.entry("disk", Map.of("everyMs", 60_000, "freeBytes", List.of(5_000_000_000L))),
        Map.entry("residentBytes", 90_000_000),
        Map.entry("machineBytes", 900_000_000),
        Map.entry("evictedKeys", 0),
        Map.entry("everyMs", 2_000),
        Map.entry("reads", points),
        Map.entry("writes", points),
        Map.entry("received", points),
        Map.entry("sent", points),
        Map.entry("copies", Map.of()));
  }

  private static Map<String, Object> process(String name, boolean alive) {
    return Map.of("role", "node", "name", name, "host", "10.0.0.1", "port", 7000, "alive", alive);
  }

  private static Map<String, Object> copy(String node, int lag) {
    return Map.of("node", node, "down", false, "trouble", "", "offset", 9_000 - lag, "lag", lag);
  }
}
