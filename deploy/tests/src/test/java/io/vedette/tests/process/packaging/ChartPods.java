package io.vedette.tests.process.packaging;

import static io.vedette.tests.process.ContainerHost.quote;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.ContainerHost;
import io.vedette.tests.process.ContainerLimits;
import io.vedette.tests.process.Installation;
import io.vedette.tests.process.RealTools;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;

/**
 * Runs the first node and the first sentinel of the Helm chart as containers, with the arguments,
 * configuration files and memory limits that the chart renders.
 */
final class ChartPods {
  static final String NODE = "node";
  static final String SENTINEL = "sentinel";

  private static final String NAMESPACE = "db";
  private static final String SUBNET = "10.99.0.";
  private static final List<String> ROLES = List.of(SENTINEL, NODE);

  private final List<JsonObject> documents = new ArrayList<>();

  /**
   * Renders the chart for one node and one sentinel.
   *
   * @param values further values, as for {@code helm --set}
   */
  ChartPods(String values) {
    String yaml =
        Installation.bash(
            "%s template vedette %s --namespace %s --set nodes.count=1,replicas=0,sentinels.count=1"
                + " --set auth.existingSecret=mine,controlSecret.existingSecret=mine --set %s",
            quote(RealTools.fromCache("helm", "helm")),
            quote(Checkout.resolve("deploy/package/helm/vedette")),
            NAMESPACE,
            values);
    for (Object document : new Yaml().loadAll(yaml.substring(yaml.indexOf("---")))) {
      documents.add(new Gson().toJsonTree(document).getAsJsonObject());
    }
  }

  /**
   * Starts the containers, which are named after their roles.
   *
   * @param volumes a directory on a disk, because files in memory would count towards the limit
   */
  void start(ContainerHost host, String image, String password, Path volumes) {
    host.run("podman network create --disable-dns --subnet %s0/24 pods", SUBNET);
    String names =
        ROLES.stream()
            .map(role -> "--add-host " + hostName(role) + ":" + address(role))
            .collect(Collectors.joining(" "));
    for (String role : ROLES) {
      String file = role + ".conf";
      String text = at(find("ConfigMap", role), "data", file).getAsString();
      String volume = quote(volumes.resolve(role));
      host.run(
          "mkdir %1$s && printf %%s %2$s >%1$s/%3$s && chmod -R a+rX %1$s"
              + " && install -d -o 6379 -g 6379 %4$s",
          role, quote(text), file, volume);
      host.startContainer(
          "--name %1$s --network pods --ip %2$s %3$s --read-only --cap-drop ALL"
              + " --security-opt no-new-privileges --memory %4$d --memory-swap %4$d"
              + " --volume $PWD/%1$s:/etc/vedette:ro --volume %5$s:/var/lib/vedette"
              + " --env VEDETTE_CONTROL_SECRET=%6$s --env VEDETTE_PASSWORD=%7$s %8$s %9$s",
          role,
          address(role),
          names,
          memoryLimitBytes(role),
          volume,
          "s".repeat(32),
          password,
          image,
          arguments(role));
    }
  }

  static String address(String role) {
    return SUBNET + (10 + ROLES.indexOf(role));
  }

  long memoryLimitBytes(String role) {
    String limit = at(container(role), "resources", "limits", "memory").getAsString();
    return ContainerLimits.parseQuantity(limit);
  }

  private String arguments(String role) {
    return at(container(role), "args").getAsJsonArray().asList().stream()
        .map(word -> quote(word.getAsString().replace("$(POD)", objectName(role) + "-0")))
        .collect(Collectors.joining(" "));
  }

  private JsonElement container(String role) {
    return at(find("StatefulSet", role), "spec", "template", "spec", "containers")
        .getAsJsonArray()
        .get(0);
  }

  private JsonObject find(String kind, String role) {
    return documents.stream()
        .filter(it -> at(it, "kind").getAsString().equals(kind))
        .filter(it -> at(it, "metadata", "name").getAsString().equals(objectName(role)))
        .findFirst()
        .orElseThrow();
  }

  private static String objectName(String role) {
    return "vedette-" + role + "s";
  }

  private static String hostName(String role) {
    return objectName(role) + "-0." + objectName(role) + "." + NAMESPACE + ".svc";
  }

  private static JsonElement at(JsonElement element, String... path) {
    for (String key : path) {
      element = element.getAsJsonObject().get(key);
    }
    return element;
  }
}
