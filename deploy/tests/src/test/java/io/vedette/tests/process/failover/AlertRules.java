package io.vedette.tests.process.failover;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Evaluates the packaged alert rules with {@code promtool} on the metrics of a real cluster. */
final class AlertRules {
  private static final Path FILES = Checkout.resolve("deploy/monitoring");
  private static final Pattern SAMPLE =
      Pattern.compile("(?m)^(\\w+)(?:\\{(.*)})? (-?[\\d.]+(?:[eE][-+]?\\d+)?)$");
  private static final Pattern ALERT = Pattern.compile("\\{[^{}]*alertname=\"(\\w+)\"[^{}]*}");

  private final Path promtool = RealTools.fromCache("prometheus", "promtool");
  private final String rules = Files.readString(FILES.resolve("alerts.yml"));
  private final Path file =
      Files.createDirectories(TestDirectory.of("alert-rules")).resolve("test.json");

  AlertRules() throws IOException {}

  /**
   * An alert that fires.
   *
   * @param isOfOtherDatabase whether it blames the healthy database in the same job
   */
  record Alert(String name, boolean isCritical, boolean isOfOtherDatabase) {}

  /** Runs the rules' own unit tests. */
  void assertUnitTestsPass() {
    RealTools.run(List.of(promtool.toString(), "test", "rules", FILES + "/alerts-test.yml"))
        .ofSuccess();
  }

  /** Returns the samples that the rules use. Each series lacks its closing brace. */
  Map<String, String> scrape(List<Running> processes) throws InterruptedException {
    Map<String, String> samples = new HashMap<>();
    try (HttpClient client = HttpClient.newHttpClient()) {
      for (Running process : processes) {
        String target = "job=\"vedette\",instance=\"" + process.member().name() + "\"";
        URI uri = URI.create("http://127.0.0.1:" + process.member().httpPort() + "/metrics");
        try {
          HttpResponse<String> reply =
              client.send(
                  HttpRequest.newBuilder(uri).timeout(Servers.WAIT_TIMEOUT).build(),
                  HttpResponse.BodyHandlers.ofString());
          samples.put("up{" + target, reply.statusCode() == 200 ? "1" : "0");
          for (Matcher sample = SAMPLE.matcher(reply.body()); sample.find(); ) {
            // One slow fsync on a busy machine must not be extended to a lasting state.
            if (rules.contains(sample.group(1)) && !sample.group().contains("code=\"disk-slow\"")) {
              String labels = sample.group(2) == null ? "" : sample.group(2) + ",";
              samples.put(sample.group(1) + "{" + labels + target, sample.group(3));
            }
          }
        } catch (IOException _) {
          samples.put("up{" + target, "0");
        }
      }
    }
    return samples;
  }

  /**
   * Returns the alerts that fire when the database has been in the first state for five minutes,
   * and then in the second for the given time. Another database stays in the first state.
   */
  List<Alert> firing(Map<String, String> before, Map<String, String> after, int minutes)
      throws IOException {
    List<Map<String, String>> input = new ArrayList<>();
    Set<String> series = new TreeSet<>(before.keySet());
    series.addAll(after.keySet());
    for (String name : series) {
      String start = before.containsKey(name) ? (before.get(name) + " ").repeat(5) : "_x5 ";
      String end = after.containsKey(name) ? (after.get(name) + " ").repeat(minutes + 1) : "stale";
      input.add(Map.of("series", name + ",database=\"tested\"}", "values", (start + end).strip()));
    }
    before.forEach((name, value) ->
        input.add(
            Map.of(
                "series",
                name.replace("instance=\"", "instance=\"other-") + ",database=\"other\"}",
                "values",
                (value + " ").repeat(minutes + 6).strip())));
    // promtool cannot list alerts, but it prints the samples of an expression that should have
    // none.
    Map<String, Object> query =
        Map.of(
            "expr",
            "ALERTS{alertstate=\"firing\"}",
            "eval_time",
            5 + minutes + "m",
            "exp_samples",
            List.of());
    Files.writeString(
        file,
        new Gson()
            .toJson(
                Map.of(
                    "rule_files", List.of(FILES + "/alerts.yml"),
                    "tests",
                        List.of(
                            Map.of(
                                "interval",
                                "1m",
                                "input_series",
                                input,
                                "promql_expr_test",
                                List.of(query))))));
    RealTools.Output output =
        RealTools.run(List.of(promtool.toString(), "test", "rules", file.toString()));
    List<Alert> alerts =
        ALERT
            .matcher(output.text())
            .results()
            .map(found ->
                new Alert(
                    found.group(1),
                    found.group().contains("severity=\"critical\""),
                    found.group().contains("database=\"other\"")))
            .toList();
    assertThat(alerts.isEmpty()).as(output.text()).isEqualTo(output.status() == 0);
    return alerts;
  }
}
