package io.vedette.tests.dashboard;

import io.vedette.control.message.ClusterChange;
import io.vedette.control.message.ClusterChange.Explanation;
import io.vedette.control.message.ClusterChange.Kind;
import io.vedette.http.WebPort;
import io.vedette.http.WebResponse;
import io.vedette.http.WebRoutes;
import io.vedette.http.WebUsers;
import io.vedette.http.dashboard.Dashboard;
import io.vedette.http.dashboard.DashboardSource;
import io.vedette.http.dashboard.DashboardViewer;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.json.Json;
import io.vedette.sentinel.dashboard.FailoverHistory;
import io.vedette.sentinel.history.ChangeHistory;
import io.vedette.sentinel.history.HistoryEntry;
import io.vedette.tests.process.Servers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;

/** Serves the dashboard with sample data, for states that a real cluster leaves too quickly. */
final class SampleDashboard implements DashboardSource, AutoCloseable {
  static final String MARKUP = "<img src=x onerror=\"document.title='owned'\">";
  private static final int POINTS = 90;

  /** The fields of {@code /cluster.json} that a test has replaced. */
  final Map<String, Object> changes = new ConcurrentHashMap<>();

  final List<String> requests = new CopyOnWriteArrayList<>();
  volatile boolean hasSentinels = true;

  private final ChangeHistory history = new ChangeHistory();
  private final WebPort port;
  private long lastEventMs = 1_000;
  private boolean isClosed;

  SampleDashboard() throws IOException {
    WebRoutes routes = new WebRoutes();
    routes.get("/health", WebRoutes.Audience.ALL, _ -> answer("ok"));
    Dashboard.register(routes, "proxy-1", this);
    port =
        WebPort.openPlain(
            List.of("127.0.0.1"), Servers.ports(1), false, WebUsers.withPassword(""), routes);
  }

  String address() {
    return "http://127.0.0.1:" + port.number() + "/";
  }

  void addEvent(Kind kind, String description) {
    Explanation explanation =
        new Explanation("a cause", "", List.of(new ClusterChange.Step(312, MARKUP)));
    TopologyVersion version = new TopologyVersion(++lastEventMs, 1);
    history.add(
        new HistoryEntry(
            lastEventMs,
            true,
            new ClusterChange(version, "shard-0", kind, description, explanation)));
  }

  @Override
  public CompletionStage<String> stats(DashboardViewer viewer) {
    if (!hasSentinels) {
      return CompletableFuture.failedFuture(new TimeoutException());
    }
    FailoverHistory.Page page = new FailoverHistory(history).pageUntil(viewer.untilMs());
    Map<String, Object> json = new HashMap<>();
    json.putAll(Map.of("database", MARKUP, "from", "sentinel-1", "at", viewer.at(), "epoch", 7));
    json.putAll(Map.of("user", viewer.user(), "nowMs", 1_000_000, "replicas", 2));
    json.putAll(Map.of("mayHandOver", true, "mayResize", true, "maySeeCommands", true));
    json.putAll(Map.of("problems", List.of(), "moves", List.of(), "placementRules", List.of()));
    json.put(
        "processes",
        List.of(process("node", "node-1"), process("node", "node-2"), process("sentinel", "s-1")));
    json.put("shards", shards(null, "", ""));
    json.put("use", Map.of("node-1", use()));
    json.put(
        "service",
        Map.of(
            "everyMs", 10_000,
            "p50Micros", Arrays.asList(200, null, 300),
            "p99Micros", Arrays.asList(2_000_000, null, 4_000),
            "failedCommands", Arrays.asList(30, null, 7),
            "clients", Arrays.asList(14, null, 12)));
    json.put(
        "marks",
        List.of(Map.of("atMs", 900_000, "durationMs", 9_000, "text", "shard-0 outage: " + MARKUP)));
    json.put("events", page.events());
    json.put("olderEventsMs", page.olderMs().orElse(null));
    json.putAll(changes);
    return CompletableFuture.completedFuture(Json.write(json));
  }

  /**
   * @param doing the phase of a failover; null for none
   */
  static List<Object> shards(String doing, String masterTrouble, String replicaTrouble) {
    Map<String, Object> shard =
        new HashMap<>(Map.of("name", "shard-0", "slots", "0-16383", "master", "node-1"));
    shard.put("doing", doing);
    shard.put(
        "copies",
        List.of(
            Map.of("node", "node-1", "down", false, "trouble", masterTrouble, "lag", 0),
            Map.of("node", "node-2", "down", false, "trouble", replicaTrouble, "lag", 4_200)));
    return List.of(shard);
  }

  /**
   * @param causedBy another problem; null for none
   */
  static Map<String, Object> problem(String code, String subject, Map<String, Object> causedBy) {
    Map<String, Object> json = new HashMap<>(Map.of("code", code, "subject", subject));
    json.putAll(Map.of("severity", "warning", "cause", subject + " has " + code, "remedy", MARKUP));
    if (causedBy != null) {
      json.put(
          "causedBy", Map.of("code", causedBy.get("code"), "subject", causedBy.get("subject")));
    }
    return json;
  }

  private static Map<String, Object> use() {
    Map<String, Object> json = new HashMap<>();
    json.putAll(Map.of("usedBytes", 40_000_000, "limitBytes", 42_000_000, "httpPort", 8001));
    json.putAll(Map.of("residentBytes", 90_000_000, "machineBytes", 900_000_000));
    json.putAll(Map.of("evictedKeys", 0, "everyMs", 2_000, "copies", Map.of()));
    json.put("disk", Map.of("everyMs", 60_000, "freeBytes", List.of(5_000_000_000L)));
    for (String measure : List.of("reads", "writes", "received", "sent")) {
      json.put(measure, Collections.nCopies(POINTS, 1_000));
    }
    Map.of("hits", 7, "misses", 1, "evictions", 2, "memoryBytes", 41_000_000)
        .forEach((measure, value) -> json.put(measure, Collections.nCopies(POINTS, value)));
    return json;
  }

  private static Map<String, Object> process(String role, String name) {
    return Map.of("role", role, "name", name, "host", "127.0.0.1", "port", 7000, "alive", true);
  }

  @Override
  public CompletionStage<String> slowCommands() {
    List<Object> entries = new ArrayList<>(List.of(slowCommand(1_000, 7_000_000, "EVAL stalled")));
    for (int i = 0; i < 20; i++) {
      entries.add(slowCommand(9_000 + i, 12_000, "SET " + MARKUP));
    }
    return CompletableFuture.completedFuture(Json.write(Map.of("node-1", entries)));
  }

  private static Map<String, Object> slowCommand(long atMs, long tookMicros, String command) {
    Map<String, Object> json = new HashMap<>(Map.of("shard", "shard-0", "id", atMs, "atMs", atMs));
    json.putAll(Map.of("tookMicros", tookMicros, "command", command, "clientName", MARKUP));
    return json;
  }

  @Override
  public CompletionStage<WebResponse> resize(String name, String value) {
    requests.add(name + " " + value);
    return answer("change started");
  }

  @Override
  public CompletionStage<WebResponse> handOver(String shard) {
    requests.add("handover " + shard);
    return answer("handover started");
  }

  private static CompletionStage<WebResponse> answer(String text) {
    return CompletableFuture.completedFuture(WebResponse.text(200, text));
  }

  @Override
  public void close() {
    if (!isClosed) {
      isClosed = true;
      port.close();
    }
  }
}
