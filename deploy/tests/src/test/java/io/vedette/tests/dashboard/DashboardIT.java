package io.vedette.tests.dashboard;

import static io.vedette.tests.dashboard.SampleDashboard.MARKUP;
import static io.vedette.tests.dashboard.SampleDashboard.problem;
import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.cli.command.VedetteCommand;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.control.message.ClusterChange.Kind;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.HttpsURLConnection;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Operates the dashboard in a browser: first with sample data, and then on a cluster that needs
 * HTTPS and a login.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DashboardIT {
  private static final int SAMPLES = 0;
  private static final String PASSWORD = "secret";
  private static final String SHARDS = "input[name=shards]";
  private static final String REPLICAS = "input[name=replicas]";
  private static final String HAND_OVER = "#shards button";
  private static final String ENTRIES = "#failovers > details > summary b";
  private static final Path DIRECTORY = TestDirectory.of("dashboard-browser");
  private static final Path HOST = DIRECTORY.resolve("certificates/host");

  private static Browser browser;
  private static TestDeployment cluster;
  private static int logins;

  private SampleDashboard sample;

  @BeforeAll
  static void startBrowser() throws Exception {
    assertThat(
            VedetteCommand.execute("certificates", HOST.getParent().toString(), "host,127.0.0.1"))
        .isZero();
    try (InputStream in = Files.newInputStream(HOST.resolve("host.crt"))) {
      browser =
          Browser.start(
              DIRECTORY.resolve("profile"),
              CertificateFactory.getInstance("X.509").generateCertificate(in));
    }
  }

  @AfterEach
  void checkForScriptErrors() {
    browser.visit("about:blank");
    if (sample != null) {
      sample.close();
    }
    assertThat(browser.takeScriptErrors()).isEmpty();
  }

  @AfterAll
  static void stop() {
    if (browser != null) {
      browser.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  @Test
  @Order(SAMPLES)
  void showsTheMetricsAndTreatsMarkupAsText() throws IOException {
    openSample();
    sample.addEvent(Kind.FAILOVER, "a -> b");
    sample.changes.put("problems", List.of(problem("process-down", "node-3", null)));
    browser.awaitText("#troubles", "process-down (warning): " + MARKUP);
    browser.awaitText("#slow", "SET " + MARKUP, "EVAL stalled", "12 ms");
    browser.activate("#failovers summary");
    browser.awaitText("#failovers", "shard-0 failover: a -> b", "+312 ms", MARKUP);
    assertThat(browser.text("main")).contains("4.2 kB behind", "40 MB of 42 MB");
    assertThat(browser.each("figure svg", "it.ariaLabel"))
        .contains("reads 1 k/s, peak 1 k/s", "p99 4 ms, peak 2.00 s", "connected 12, peak 14")
        .contains("failed in total 37, peak 30", "node-1 5 GB")
        .contains("of key lookups 87.5%", "keys in total 122, peak 2", "node-1 40 MB, peak 41 MB");
    assertThat(browser.evaluate("document.documentElement.outerHTML"))
        .containsPattern("<figcaption><span>\\d\\d:\\d\\d")
        .contains("bar tight", "class=\"outage\"", "shard-0 outage: &lt;img")
        .doesNotContain("<img", "owned</title>");
  }

  @Test
  @Order(SAMPLES)
  void aCauseAndItsEffectsAreOneProblem() throws IOException {
    openSample();
    Map<String, Object> down = problem("process-down", "node-3", null);
    Map<String, Object> excluded = problem("replica-excluded", "shard-0", down);
    Map<String, Object> missing = problem("replica-missing", "shard-0", excluded);
    sample.changes.put("problems", List.of(down, excluded, missing));
    browser.awaitText("#state", "1 problem");
    assertThat(browser.each("#troubles li", "it.className")).isEqualTo("warning");
    assertThat(browser.text("#troubles .consequence p").lines())
        .containsExactly("shard-0 has replica-excluded", "shard-0 has replica-missing");
    assertThat(browser.evaluate("document.title")).startsWith("(1) ");

    sample.changes.put(
        "problems", List.of(down, problem("process-down", "node-4", null), excluded));
    browser.awaitText("#state", "2 problems");
    assertThat(browser.each("#troubles li", "it.querySelectorAll('p').length")).isEqualTo("2\n1");
  }

  @Test
  @Order(SAMPLES)
  void aCopyRaisesAnAlarmOnlyWithAProblem() throws IOException {
    openSample();
    String noLease = "rejecting writes: no lease";
    sample.changes.put("shards", SampleDashboard.shards(null, noLease, "link is down"));
    browser.awaitText("#shards", "getting ready", "connecting");
    assertThat(browser.text("#shards .warn")).isEmpty();
    sample.changes.put("problems", List.of(problem("master-cut-off", "shard-0", null)));
    browser.awaitText("#shards .warn", noLease, "link is down");
  }

  @Test
  @Order(SAMPLES)
  void routineEntriesAreGroupedAndOlderOnesCanBeReached() throws IOException {
    openSample();
    sample.addEvent(Kind.FAILOVER, "a -> b");
    sample.addEvent(Kind.FLUSH, "FLUSHALL");
    for (int i = 0; i < 30; i++) {
      sample.addEvent(Kind.VOTER, "node-" + i + " readmitted");
    }
    browser.awaitText("#failovers", "latest: shard-0 voter: node-29 readmitted");
    assertThat(browser.text(ENTRIES).lines())
        .containsExactly(
            "25 routine changes", "shard-0 flush: FLUSHALL", "shard-0 failover: a -> b");
    browser.activate("#older");
    browser.awaitText("#failovers", "latest: shard-0 voter: node-4 readmitted");
    browser.activate("#failovers summary");
    browser.awaitText("#failovers", "node-0 readmitted");
    browser.activate("#latest");
    browser.awaitText(ENTRIES, "25 routine changes");
  }

  @Test
  @Order(SAMPLES)
  void theSameEntryStaysOpenAndFocused() throws IOException {
    openSample();
    sample.addEvent(Kind.FAILOVER, "a -> b");
    sample.addEvent(Kind.HANDOVER, "b -> c");
    browser.awaitText(ENTRIES, "b -> c");
    browser.activate("#failovers summary");
    String open = "#failovers [open] > summary b";
    browser.awaitText(open, "b -> c");

    sample.addEvent(Kind.VOTER, "a readmitted");
    browser.awaitText(ENTRIES, "2 routine changes");
    assertThat(browser.text(open)).isEqualTo("2 routine changes\nshard-0 handover: b -> c");

    browser.activate("#failovers > :last-child summary");
    sample.addEvent(Kind.FAILOVER, "c -> a");
    browser.awaitText(ENTRIES, "c -> a");
    assertThat(browser.text(open))
        .isEqualTo("2 routine changes\nshard-0 handover: b -> c\nshard-0 failover: a -> b");
    assertThat(browser.text(":focus")).contains("a -> b");
  }

  @Test
  @Order(SAMPLES)
  void theKeyboardOperatesTheControlsAndKeepsTheFocus() throws IOException {
    openSample();
    assertThat(browser.text("#size button")).isEqualTo("Apply shards\nApply replicas");
    browser.type(SHARDS, "4");
    browser.pressEnter();
    browser.awaitText("#outcome", "change started");
    assertThat(browser.each(":focus", "it.name + ' ' + it.value")).isEqualTo("shards 1");
    browser.focus(REPLICAS);
    sample.changes.put("replicas", 1);
    browser.awaitEach(":focus", "it.value", value -> value.isEqualTo("1"));

    browser.activate(HAND_OVER);
    browser.awaitText("#outcome", "handover started");
    sample.changes.put("shards", SampleDashboard.shards("fencing", "", ""));
    browser.awaitText("#shards", "changing master");
    assertThat(browser.each(":focus", "it.ariaLabel + ' ' + it.ariaDisabled"))
        .isEqualTo("Hand over shard-0 to a replica true");
    assertThat(sample.requests).containsExactly("shards 4", "handover shard-0");
  }

  @Test
  @Order(SAMPLES)
  void aPhoneHasLargeControlsAndNoSidewaysScrolling() throws IOException {
    openSample();
    browser.usePhone();
    sample.addEvent(Kind.FAILOVER, "a -> b");
    browser.awaitText(ENTRIES, "a -> b");
    String height = "it.getBoundingClientRect().height";
    assertThat(browser.each("button, input, select, summary", height).lines())
        .hasSize(7)
        .allMatch(pixels -> Double.parseDouble(pixels) >= 44);
    assertThat(browser.evaluate("document.documentElement.scrollWidth")).isEqualTo("375");
  }

  @Test
  @Order(SAMPLES)
  void namesWhatIsUnreachableAndWhereElseToLook() throws IOException {
    openSample();
    sample.hasSentinels = false;
    browser.awaitText("#stale", "no sentinel answers it", "s-1 at 127.0.0.1:7000", " old");
    sample.hasSentinels = true;
    browser.awaitEach("#stale, #state", "it.innerText", text -> text.isEqualTo("Healthy"));
    sample.close();
    browser.awaitText("#state", "proxy-1 is unreachable");
    assertThat(browser.text("#stale")).contains("vedette status").containsPattern("is \\d.* old");
    assertThat(browser.each("#stale a", "it.href")).isEqualTo("http://127.0.0.1:8001/");
  }

  @Test
  @Order(1)
  void aFlushNamesItsClientAndUtf8IsShownAsText() throws IOException {
    logInAs("zoë", "+@all");
    try (RespClient client = connect()) {
      client.require("AUTH", "zoë", PASSWORD);
      client.require("CLIENT", "SETNAME", "cleanup");
      String address =
          client.call("CLIENT", "INFO").text().replaceAll("(?s).*? addr=(\\S+).*", "$1");
      client.require("FLUSHALL");
      browser.awaitText("#failovers", "sent by " + address + " (cleanup) as user zoë");

      client.require("CONFIG", "SET", "slowlog-log-slower-than", "0");
      browser.awaitEach(
          "#slow",
          "it.innerText",
          text -> {
            repeat(client, "SET", "café:😀", "\u001b[31m");
            text.contains("SET café:😀 \"\\x1b[31m\"");
          });
      client.require("CONFIG", "SET", "slowlog-log-slower-than", "10000");
    }
  }

  @Test
  @Order(2)
  void eachControlFollowsItsOwnPermission() throws IOException {
    logInAs("switcher", "+sentinel|failover");
    assertThat(browser.text("#size button, #shards button")).isEqualTo("Hand over");
    logInAs("sizer", "+sentinel|reshard");
    assertThat(browser.text("#size button, #shards button"))
        .isEqualTo("Apply shards\nApply replicas");
  }

  @Test
  @Order(3)
  void theFieldsShowTheRealSizeAfterARefusalOrACancellation() throws IOException {
    logInAs("sizer", "+sentinel|reshard");
    submitUntil("Refused: ", () -> browser.type(SHARDS, "100000"));
    browser.cancelDialogs();
    browser.type(REPLICAS, "0");
    browser.pressEnter();
    assertThat(browser.each("#size input", "it.value")).isEqualTo("1\n2");
    assertThat(browser.text("#outcome")).startsWith("Refused: ");
  }

  @Test
  @Order(4)
  @Tag("release")
  void chartsTheHitsTheEvictionsAndTheMemory() throws IOException {
    logInAs("admin", "+@all");
    try (RespClient client = connect()) {
      client.require("CONFIG", "SET", "maxmemory-policy", "allkeys-lru", "maxmemory", "20mb");
      browser.awaitEach(
          "#hits svg, #used svg, #evictions svg",
          "it.ariaLabel",
          labels -> {
            String key = "key-" + System.nanoTime();
            repeat(client, "SET", key, "x".repeat(500_000));
            repeat(client, "EXISTS", key, key, key, "absent");
            labels
                .containsPattern("of key lookups \\d\\d(\\.\\d)?%")
                .containsPattern("node-\\d [\\d.]+ MB")
                .containsPattern("keys in total [1-9]");
          });
      client.require("CONFIG", "SET", "maxmemory", "0");
    }
  }

  @Test
  @Order(5)
  @Tag("release")
  void anOutageNamesTheScriptThatCausedIt() throws IOException {
    logInAs("admin", "+@all");
    try (RespClient client = connect()) {
      // The script's clock stands still until the master answers BUSY.
      client.require("CONFIG", "SET", "busy-reply-threshold", "4000");
      client.require(
          "EVAL", "local t = redis.call('TIME')[2] while redis.call('TIME')[2] == t do end", "0");
    }
    browser.awaitEach(
        "#failovers summary",
        "it.textContent",
        text -> text.containsPattern("outage: .*(was busy for .* with EVAL|script .* running)"));
  }

  @Test
  @Order(6)
  @Tag("release")
  void aReshardAndAHandoverShowNoFalseAlarm() throws IOException {
    logInAs("admin", "+@all");
    browser.awaitText("#state", "Healthy");
    browser.evaluate(
        """
        (window.alarms = new Set(), new MutationObserver(() => {
          const text = document.body.innerText;
          if (/start or add nodes|Healthy.*no lease/s.test(text)) alarms.add(text);
        }).observe(document.body, {subtree: true, childList: true, characterData: true}))\
        """);
    browser.type(SHARDS, "2");
    browser.pressEnter();
    browser.awaitEach("#failovers", "it.textContent", text -> text.contains("slots -> shard-1"));
    browser.awaitEach("#moves li, #state", "it.innerText", text -> text.isEqualTo("Healthy"));
    // The sentinels refuse a handover until they know of a replica that is in sync.
    submitUntil("Accepted", () -> browser.focus(HAND_OVER));
    browser.awaitEach(
        "#failovers", "it.textContent", text -> text.contains("requested a handover"));
    assertThat(browser.evaluate("[...alarms]")).isEmpty();
  }

  @Test
  @Order(7)
  @Tag("release")
  void aDeadNodeIsOneProblem() throws IOException {
    logInAs("admin", "+@all");
    Running node = cluster.state().members(ProcessRole.NODE).getFirst();
    cluster.kill(node);
    browser.awaitEach(
        "#state, #troubles li",
        "it.id ? it.innerText : it.querySelector('code').innerText + ' ' + it.children.length",
        text -> text.matches("1 problem\nprocess-down [2-9]"));
    cluster.restart(node);
    browser.awaitText("#state", "Healthy");
  }

  @Test
  @Order(8)
  @Tag("release")
  void aChangeOfTheReplicasLeavesNoProblem() throws IOException {
    logInAs("admin", "+@all");
    browser.type(REPLICAS, "1");
    browser.pressEnter();
    browser.awaitText("#outcome", "Accepted");
    browser.awaitEach("#shards ul", "it.children.length", counts -> counts.matches("(2\n?)+"));
    browser.awaitEach(REPLICAS, "it.value", value -> value.isEqualTo("1"));
    browser.awaitText("#state", "Healthy");
  }

  @Test
  @Order(9)
  @Tag("release")
  void reportsTheLossOfTheSentinelsAndOfItsOwnProcess() throws IOException {
    logInAs("admin", "+@all");
    browser.awaitEach("#memory", "it.innerText", text -> text.doesNotContain("not responding"));
    List<Running> sentinels = cluster.state().members(ProcessRole.SENTINEL);
    sentinels.subList(1, 3).forEach(cluster::kill);
    browser.awaitText("#troubles", "no-quorum");
    submitUntil("Refused: no majority", () -> browser.type(REPLICAS, "0"));

    cluster.kill(sentinels.getFirst());
    browser.awaitText("#stale", "no sentinel answers it", "sentinel-1 at ", " old");
    cluster.kill(proxy());
    browser.awaitText("#state", proxy().member().name() + " is unreachable");
    assertThat(browser.each("#stale a", "it.href").lines())
        .hasSameElementsAs(
            cluster.state().members(ProcessRole.NODE).stream()
                .map(node -> "https://127.0.0.1:" + node.member().httpPort() + "/")
                .toList());
  }

  /** Presses Enter on a control until the request has this outcome; a busy sentinel times out. */
  private static void submitUntil(String outcome, Runnable prepare) {
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() -> {
          prepare.run();
          browser.pressEnter();
          browser.awaitEach("#outcome", "it.innerText", text -> text.doesNotContain("Sending"));
          assertThat(browser.text("#outcome")).startsWith(outcome);
        });
  }

  private void openSample() throws IOException {
    sample = new SampleDashboard();
    browser.visit(sample.address());
    browser.awaitText("#state", "Healthy");
  }

  /**
   * Creates a user, and opens the proxy's dashboard. Each login has its own host name, because the
   * browser remembers the credentials of a host, and because an IP address needs no login.
   */
  private static void logInAs(String user, String permission) throws IOException {
    try (RespClient client = connect()) {
      client.require("ACL", "SETUSER", user, "on", ">" + PASSWORD, "~*", "&*", permission);
    }
    int port = proxy().member().httpPort();
    await().atMost(WAIT_TIMEOUT).until(() -> isLoginAccepted(user, port));
    String credentials = URLEncoder.encode(user, StandardCharsets.UTF_8) + ":" + PASSWORD;
    browser.visit("https://" + credentials + "@login-" + ++logins + ".localhost:" + port + "/");
    browser.awaitText("#source", "user " + user);
  }

  /** A browser that is refused would wait for the user to type a password. */
  private static boolean isLoginAccepted(String user, int port) throws IOException {
    HttpsURLConnection request =
        (HttpsURLConnection) URI.create("https://127.0.0.1:" + port).toURL().openConnection();
    request.setSSLSocketFactory(cluster.state().access().encryption().orElseThrow());
    byte[] credentials = (user + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8);
    request.setRequestProperty(
        "Authorization", "Basic " + Base64.getEncoder().encodeToString(credentials));
    try {
      return request.getResponseCode() == 200;
    } finally {
      request.disconnect();
    }
  }

  /** Starts the cluster on first use, so that it does not slow down the tests of the samples. */
  private static RespClient connect() throws IOException {
    if (cluster == null) {
      cluster =
          TestDeployment.embed(
              "dashboard",
              1,
              "port=0",
              "tls-cert-file=" + HOST.resolve("host.crt"),
              "tls-key-file=" + HOST.resolve("host.key"),
              "tls-ca-cert-file=" + HOST.resolve("ca.crt"),
              "tls-auth-clients=no",
              "requirepass=" + PASSWORD,
              "down-after-milliseconds=20000");
    }
    return RespClient.connect(cluster.proxy(), TIMEOUT_MS, cluster.state().access());
  }

  private static Running proxy() {
    return cluster.state().members(ProcessRole.PROXY).getFirst();
  }

  /** Sends a command from a condition that is polled. */
  private static void repeat(RespClient client, String... command) {
    try {
      client.call(command);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
