package io.vedette.tests.process.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.RealTools;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** Checks what the Helm chart renders and refuses without access to a cluster. */
@Tag("release")
class ChartTest {
  private static final String SECRETS =
      "auth.existingSecret=mine,controlSecret.existingSecret=mine,";

  @Test
  void passesTheLint() {
    helm("lint", "--strict").ofSuccess();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replicas=3                                              | need 4 nodes
          shards=0                                                | shards
          shard=2                                                 | shard
          together={a*b}                                          | together
          together={rq:*,rq:job}                                  | overlap
          together={pub}                                          | reserved hash tag
          together={rq:},nodes.config.cluster-clients=true        | Redis Cluster clients
          sentinels.count=2                                       | count
          tls.enabled=true                                        | tls.existingSecret
          tls.existingSecret=mine                                 | tls.enabled
          auth.enabled=false                                      | auth.enabled
          auth.existingSecret=                                    | without access to the cluster
          nodes.config.maxmemory=1gb                              | limits.memory
          nodes.config.requirepass=secret                         | auth.existingSecret
          nodes.config.port=1                                     | managed by the chart
          database=shard-0                                        | database
          nodes.config.proxy-replica-port=6390                    | replicaPort
          replicaPort=6379                                        | another replicaPort
          sentinels.disruptionBudget.maxUnavailable=2             | at most 1
          monitoring.prometheusRule.enabled=true                  | podMonitor.enabled
          nodes.podLabels.app\\.kubernetes\\.io/name=shop         | selects its pods
          nodes.extraEnv[0].value=1                               | name
          """)
  void refusesInvalidValues(String values, String message) {
    RealTools.Output output = helm("template", "--set", SECRETS + values);
    assertThat(output.text()).contains(message);
    assertThat(output.status()).isNotZero();
  }

  @ParameterizedTest
  @CsvSource({"nodes, StatefulSet", "sentinels, StatefulSet", "proxies, Deployment"})
  void everyKindOfPodTakesVariablesAndLabels(String role, String kind) {
    String values =
        "proxies.count=1,%1$s.podLabels.team=shop,%1$s.extraEnv[0].name=A,%1$s.extraEnv[0].value=b";
    JsonObject spec = spec(String.format(Locale.ROOT, values, role), kind, "vedette-" + role);

    JsonObject pod = spec.getAsJsonObject("template");
    assertThat(pod.getAsJsonObject("metadata").getAsJsonObject("labels").keySet()).contains("team");
    assertThat(spec.get("selector").toString()).doesNotContain("team");
    JsonObject container = list(pod.getAsJsonObject("spec"), "containers").findAny().orElseThrow();
    assertThat(list(container, "env"))
        .map(variable -> variable.get("name").getAsString())
        .contains("POD", "A");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodes     | nodes.shardPorts=2                 | 6379 6390 7100 8080 10000 10001
          nodes     | nodes.shardPorts=1,shards=3        | 6379 6390 7100 8080 10000 10001 10002
          nodes     | nodes.shardPorts=1,replicaPort=0   | 6379 7100 8080 10000
          proxies   | proxies.count=1,replicaPort=6400   | 6379 6400 7300 8080
          sentinels | shards=1                           | 7200 8080 26379
          """)
  void headlessServicesListEveryPort(String role, String values, String ports) {
    assertThat(list(spec(values, "Service", "vedette-" + role), "ports"))
        .map(port -> port.get("port").getAsString())
        .containsExactlyInAnyOrder(ports.split(" "));
  }

  @Test
  void proxiesLeaveProtectedModeOnlyWithoutAPassword() {
    String values = SECRETS + "proxies.count=1";
    assertThat(helm("template", "--set", values).ofSuccess())
        .contains("protected-mode yes")
        .doesNotContain("proxy-protected-mode");
    String open = values + ",auth.enabled=false,auth.existingSecret=";
    assertThat(helm("template", "--set", open).ofSuccess())
        .contains("proxy-protected-mode no")
        .doesNotContain("protected-mode yes");
  }

  @Test
  void alertsReadOnlyTheMetricsOfTheirRelease() {
    String values = "monitoring.podMonitor.enabled=true,monitoring.prometheusRule.enabled=true";
    assertThat(list(spec(values, "PrometheusRule", "vedette"), "groups"))
        .flatMap(group -> list(group, "rules").toList())
        .map(rule -> rule.get("expr").getAsString())
        .isNotEmpty()
        .allMatch(expression -> expression.contains("release=\"vedette\""))
        .map(expression -> expression.replaceAll("\\w+\\{[^}]*release=", ""))
        .noneMatch(rest -> rest.matches("(?s).*(redis|vedette|jvm)_.*"));
  }

  @ParameterizedTest
  @CsvSource({"1.26.0, 0", "1.27.0, 3"})
  void containersRestartWhenTheirMemoryIsResized(String version, int containers) {
    String yaml =
        helm("template", "--kube-version", version, "--set", SECRETS + "proxies.count=1")
            .ofSuccess();
    assertThat(yaml.lines().filter(line -> line.contains("RestartContainer"))).hasSize(containers);
  }

  private static JsonObject spec(String values, String kind, String name) {
    String yaml =
        helm("template", "--name-template=vedette", "--set", SECRETS + values).ofSuccess();
    Iterable<Object> documents = new Yaml().loadAll(yaml.substring(yaml.indexOf("---")));
    return StreamSupport.stream(documents.spliterator(), false)
        .map(document -> new Gson().toJsonTree(document).getAsJsonObject())
        .filter(object -> object.get("kind").getAsString().equals(kind))
        .filter(object -> object.getAsJsonObject("metadata").get("name").getAsString().equals(name))
        .findAny()
        .orElseThrow()
        .getAsJsonObject("spec");
  }

  private static Stream<JsonObject> list(JsonObject parent, String name) {
    return parent.getAsJsonArray(name).asList().stream().map(JsonElement::getAsJsonObject);
  }

  private static RealTools.Output helm(String command, String... options) {
    List<String> start =
        List.of(
            RealTools.fromCache("helm", "helm").toString(),
            command,
            Checkout.resolve("deploy/package/helm/vedette").toString());
    return RealTools.run(Stream.concat(start.stream(), Stream.of(options)).toList());
  }
}
