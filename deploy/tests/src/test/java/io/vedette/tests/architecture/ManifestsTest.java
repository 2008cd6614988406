package io.vedette.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.vedette.node.copy.CopyDirectives;
import io.vedette.node.process.NodeDirectives;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.Directives;
import io.vedette.sentinel.SentinelSettings;
import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

/**
 * Checks that the packaged Kubernetes and Compose manifests are valid, both for those tools and for
 * Vedette.
 */
class ManifestsTest {
  private static final Path PACKAGE = Checkout.resolve("deploy/package");

  private static List<JsonObject> documents(String file) throws IOException {
    Gson gson = new Gson();
    List<JsonObject> documents = new ArrayList<>();
    for (Object document : new Yaml().loadAll(Files.readString(PACKAGE.resolve(file)))) {
      documents.add(gson.toJsonTree(document).getAsJsonObject());
    }
    return documents;
  }

  private static List<JsonObject> kubernetes() throws IOException {
    List<JsonObject> all = new ArrayList<>();
    for (JsonElement file :
        documents("kubernetes/kustomization.yaml").getFirst().getAsJsonArray("resources")) {
      all.addAll(documents("kubernetes/" + file.getAsString()));
    }
    return all;
  }

  private static JsonObject at(JsonObject from, String... names) {
    JsonObject at = from;
    for (String name : names) {
      at = at.getAsJsonObject(name);
    }
    return at;
  }

  private static List<JsonObject> containers(JsonObject statefulSet) {
    return objects(at(statefulSet, "spec", "template", "spec"), "containers");
  }

  private static List<JsonObject> objects(JsonObject from, String list) {
    return StreamSupport.stream(from.getAsJsonArray(list).spliterator(), false)
        .map(JsonElement::getAsJsonObject)
        .toList();
  }

  /** The Kubernetes Java client's model classes are generated from the schema and validate it. */
  @Test
  void agreeWithTheSchemaOfKubernetes() throws Exception {
    for (JsonObject document : kubernetes()) {
      Class.forName("io.kubernetes.client.openapi.models.V1" + document.get("kind").getAsString())
          .getMethod("validateJsonElement", JsonElement.class)
          .invoke(null, document);
    }
  }

  @Test
  void probesUseDeclaredContainerPorts() throws IOException {
    int probes = 0;
    for (JsonObject document : kubernetes()) {
      if (!document.get("kind").getAsString().equals("StatefulSet")) {
        continue;
      }
      for (JsonObject container : containers(document)) {
        Set<String> ports =
            objects(container, "ports").stream()
                .map(port -> port.get("name").getAsString())
                .collect(Collectors.toSet());
        for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
          assertThat(ports).contains(at(container, probe, "httpGet").get("port").getAsString());
          probes++;
        }
      }
    }
    assertThat(probes).isEqualTo(6);
  }

  /** A process reads its memory limit only at its start. */
  @Test
  void containersRestartWhenTheirMemoryIsResized() throws IOException {
    assertThat(kubernetes())
        .filteredOn(document -> document.get("kind").getAsString().equals("StatefulSet"))
        .flatMap(ManifestsTest::containers)
        .hasSize(2)
        .allSatisfy(container ->
            assertThat(String.valueOf(container.get("resizePolicy")))
                .contains("memory", "RestartContainer"));
  }

  @Test
  void containersUseOnlyValidOptions() throws IOException {
    for (JsonObject document : kubernetes()) {
      if (document.get("kind").getAsString().equals("StatefulSet")) {
        containers(document).forEach(container -> checkOptions(container, "args"));
      }
    }
    JsonObject services = at(documents("image/compose.yaml").getFirst(), "services");
    assertThat(services.size()).isEqualTo(6);
    services.keySet().forEach(name -> checkOptions(at(services, name), "command"));
  }

  /** Sentinels give their own and the masters' addresses to clients in any namespace. */
  @Test
  void membersHaveNamesThatResolveInEveryNamespace() throws IOException {
    int announced = 0;
    for (JsonObject document : kubernetes()) {
      if (!document.get("kind").getAsString().equals("StatefulSet")) {
        continue;
      }
      String service = at(document, "spec").get("serviceName").getAsString();
      List<String> sentinels =
          IntStream.range(0, 3)
              .mapToObj(i -> "vedette-sentinels-" + i + ".vedette-sentinels.$(NAMESPACE).svc:7200")
              .toList();
      for (JsonObject container : containers(document)) {
        List<String> words = words(container, "args");
        int option =
            words.indexOf(words.getFirst().equals("node") ? "--announce-host" : "--announce-ip");
        assertThat(words.get(option + 1)).isEqualTo("$(POD)." + service + ".$(NAMESPACE).svc");
        assertThat(words).containsAll(sentinels);
        assertThat(objects(container, "env"))
            .extracting(variable -> variable.get("name").getAsString())
            .contains("POD", "NAMESPACE");
        announced++;
      }
    }
    assertThat(announced).isEqualTo(2);
  }

  @Test
  void podsHaveAWritableTemporaryDirectory() throws IOException {
    List<JsonObject> statefulSets =
        kubernetes().stream()
            .filter(document -> document.get("kind").getAsString().equals("StatefulSet"))
            .toList();
    assertThat(statefulSets)
        .hasSize(2)
        .allSatisfy(set ->
            assertThat(objects(containers(set).getFirst(), "volumeMounts"))
                .extracting(mount -> mount.get("mountPath").getAsString())
                .contains("/tmp"));
  }

  /** With the tag {@code latest}, a restarted pod could run another release than its peers. */
  @Test
  void theChartAndTheManifestsNameTheImageOfThisRelease() throws IOException {
    Matcher version =
        Pattern.compile("<version>(.+)</version>")
            .matcher(Files.readString(Checkout.resolve("pom.xml")));
    assertThat(version.find()).isTrue();
    JsonObject chart = documents("helm/vedette/Chart.yaml").getFirst();
    JsonObject image =
        objects(documents("kubernetes/kustomization.yaml").getFirst(), "images").getFirst();
    assertThat(List.of(chart.get("version"), chart.get("appVersion"), image.get("newTag")))
        .extracting(JsonElement::getAsString)
        .containsOnly(version.group(1));
  }

  /** A tmpfs volume lasts while any container has it mounted. */
  @Test
  void composeKeepsTheCrashRecordsAcrossARestart() throws IOException {
    JsonObject file = documents("image/compose.yaml").getFirst();
    JsonObject services = at(file, "services");
    for (String name : services.keySet()) {
      assertThat(at(services, name).get("volumes").toString())
          .contains("crash-records:/run/vedette-crash-records")
          .doesNotContain("/dev/shm");
    }
    assertThat(at(file, "volumes").get("crash-records").toString()).contains("tmpfs");
  }

  /** The services share a user, so the last one to stop would delete a node's records. */
  @Test
  void systemdKeepsTheCrashRecords() {
    for (String role : List.of("node", "proxy", "sentinel", "server")) {
      assertThat(PACKAGE.resolve("systemd/vedette-" + role + ".service"))
          .content()
          .doesNotContain("RemoveIPC=yes");
    }
  }

  /** Docker and Podman start a container at boot only if its restart policy says so. */
  @Test
  void composeServicesAlwaysRestart() throws IOException {
    JsonObject services = at(documents("image/compose.yaml").getFirst(), "services");
    for (String name : services.keySet()) {
      assertThat(at(services, name).get("restart").getAsString()).isEqualTo("always");
    }
  }

  private static List<String> words(JsonObject process, String list) {
    return StreamSupport.stream(process.getAsJsonArray(list).spliterator(), false)
        .map(JsonElement::getAsString)
        .toList();
  }

  private static void checkOptions(JsonObject process, String list) {
    List<String> words = words(process, list);
    Directives known =
        words.getFirst().equals("node")
            ? CopyDirectives.with(NodeDirectives.all())
            : SentinelSettings.DIRECTIVES;
    assertThat(known.all().stream().map(Directive::name).map("--"::concat))
        .containsAll(
            words.stream()
                .filter(word -> word.startsWith("--") && !word.matches("--config|--include"))
                .toList());
  }
}
