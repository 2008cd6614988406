package io.vedette.tests.process.failover;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.view.ProblemClient;
import io.vedette.protocol.health.ProblemCode;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Assertions on a cluster's monitoring endpoints: health, readiness, metrics and dashboard data.
 */
final class MonitoringAssertions {
  private static final Path FILES = Checkout.resolve("deploy/monitoring");
  private static final Pattern METRIC = Pattern.compile("\\b(redis|vedette|jvm|process)_\\w+");

  private MonitoringAssertions() {}

  /**
   * Waits until all processes are ready and export every metric that the alert rules and the
   * dashboard use. A scrape omits the metrics of a slow node, so it is retried.
   */
  static void awaitReferencedMetrics(List<Running> processes) {
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(() -> assertReferencedMetricsExist(processes));
  }

  private static void assertReferencedMetricsExist(List<Running> processes)
      throws IOException, InterruptedException {
    StringBuilder told = new StringBuilder();
    try (HttpClient client = HttpClient.newHttpClient()) {
      for (Running process : processes) {
        String at = "http://127.0.0.1:" + process.member().httpPort();
        assertThat(ask(client, at + "/health")).startsWith("200");
        assertThat(ask(client, at + "/ready")).as(process.member().name()).isEqualTo("200 ready\n");
        told.append(ask(client, at + "/metrics"));
        assertThat(ask(client, at + "/cluster.json"))
            .as("the page of " + process.member().name())
            .startsWith("200")
            .contains("\"at\":\"" + process.member().name() + "\"")
            .contains("\"residentBytes\":", "\"reads\":[", "\"freeBytes\":[")
            .containsPattern("\"limitBytes\":[1-9]")
            .containsPattern("\"clients\":\\[[^]]*\\d");
        assertThat(ask(client, at + "/slow.json")).startsWith("200");
      }
    }
    Set<String> named = metrics(Files.readString(FILES.resolve("alerts.yml")));
    String dashboard = Files.readString(FILES.resolve("dashboard.json"));
    ConfigFactory.parseString(
        dashboard, ConfigParseOptions.defaults().setSyntax(ConfigSyntax.JSON));
    named.addAll(metrics(dashboard));
    assertThat(named).hasSizeGreaterThan(20);
    // Only a process with TLS has this metric; see SecuredClusterIT.
    assertThat(named.remove("vedette_tls_certificate_days_left")).isTrue();
    assertThat(metrics(told.toString())).containsAll(named);
  }

  /** Waits until a process's dashboard reports the problem. */
  static void awaitTrouble(Running process, String trouble) {
    String page = "http://127.0.0.1:" + process.member().httpPort() + "/cluster.json";
    try (HttpClient client = HttpClient.newHttpClient()) {
      await().atMost(WAIT_TIMEOUT).until(() -> ask(client, page).contains(trouble));
    }
  }

  /** Waits until a sentinel's metrics report that the process is down. */
  static void awaitReportedDown(Running sentinel, Running process) {
    String page = "http://127.0.0.1:" + sentinel.member().httpPort() + "/metrics";
    String sample =
        String.format(
            Locale.ROOT,
            "vedette_process_up{name=\"%s\",role=\"%s\"} 0",
            process.member().name(),
            process.member().role().command());
    try (HttpClient client = HttpClient.newHttpClient()) {
      await().atMost(WAIT_TIMEOUT).until(() -> ask(client, page).contains(sample));
    }
  }

  /** Waits until {@code status}, the dashboard and the metrics all name the problem. */
  static void awaitProblem(TestDeployment cluster, ProblemCode code, String subject) {
    String at =
        "http://127.0.0.1:"
            + cluster.state().members(ProcessRole.SENTINEL).getLast().member().httpPort();
    String labels =
        String.format(
            Locale.ROOT,
            "code=\"%s\",severity=\"%s\",subject=\"%s\"",
            code.text(),
            code.severity().text(),
            subject);
    try (HttpClient client = HttpClient.newHttpClient()) {
      await()
          .atMost(WAIT_TIMEOUT)
          .untilAsserted(() -> {
            assertThat(ask(client, at + "/metrics")).contains("vedette_problem{" + labels + "} 1");
            assertThat(ask(client, at + "/cluster.json"))
                .contains(labels.replaceAll("(\\w+)=", "\"$1\":"));
          });
    }

    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() ->
            assertThat(ProblemClient.problems(cluster.view(), SiteStatus.NONE))
                .anyMatch(code.of(subject, "")::isSameAs));
  }

  private static Set<String> metrics(String text) {
    return METRIC
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static String ask(HttpClient client, String uri)
      throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create(uri)).timeout(WAIT_TIMEOUT).build();
    HttpResponse<String> answer = client.send(request, HttpResponse.BodyHandlers.ofString());
    return answer.statusCode() + " " + answer.body();
  }
}
