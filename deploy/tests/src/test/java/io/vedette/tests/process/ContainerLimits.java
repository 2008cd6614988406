package io.vedette.tests.process;

import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.process.Launcher;
import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * Starts processes as a container of the Helm chart does: without io_uring, and sized for the
 * memory limits in the chart's values. No cgroup enforces these limits.
 */
public final class ContainerLimits {
  private ContainerLimits() {}

  static Launcher launcher() {
    // The wrapper's arguments are the launcher ($0), the role ($1) and the role's options.
    String cases =
        Stream.of(ProcessRole.values())
            .map(role -> role.command() + ") limit=" + memoryBytes(role) + ";; ")
            .collect(Collectors.joining());
    String wrapper =
        "case $1 in "
            + cases
            + "esac; export VEDETTE_JVM_OPTS=\"$VEDETTE_JVM_OPTS -XX:MaxRAM=$limit\"; exec \"$0\" \"$@\"";
    return Launcher.ofCheckout()
        .behind(
            Stream.concat(
                    Stream.of(IoUringFilter.refusingAllRings()), Stream.of("sh", "-c", wrapper))
                .toArray(String[]::new));
  }

  public static long memoryBytes(ProcessRole role) {
    String section =
        switch (role) {
          case NODE -> "nodes";
          case PROXY -> "proxies";
          case SENTINEL -> "sentinels";
        };
    return parseQuantity(value(section, "resources", "limits", "memory"));
  }

  static String maxMemory() {
    return value("nodes", "config", "maxmemory");
  }

  /** Converts a Kubernetes quantity such as {@code 512Mi} to bytes. */
  public static long parseQuantity(String quantity) {
    int unit = List.of("Ki", "Mi", "Gi").indexOf(quantity.replaceAll("\\d", "")) + 1;
    return Long.parseLong(quantity.replaceAll("\\D", "")) << 10 * unit;
  }

  private static String value(String... path) {
    try {
      Object value =
          new Yaml()
              .load(Files.readString(Checkout.resolve("deploy/package/helm/vedette/values.yaml")));
      for (String key : path) {
        value = ((Map<?, ?>) value).get(key);
      }
      return value.toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
