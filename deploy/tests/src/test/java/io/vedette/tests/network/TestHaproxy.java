package io.vedette.tests.network;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.cluster.process.ProcessId;
import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** HAProxy on the client host of {@link TestHosts}, with the packaged configuration. */
final class TestHaproxy {
  static final Address ADDRESS = Address.local(6380);
  private static final Address STATISTICS = Address.local(6381);

  /** A closed port is still marked down after 2 s, but slow TLS handshakes only after 20 s. */
  private static final String PATIENT_CHECKS = " fall 20 fastinter 100ms";

  private final TestHosts hosts;
  private final Path program;
  private final Path directory;
  private ProcessId master = ProcessId.NONE;

  TestHaproxy(TestHosts hosts, Path program, Path directory) {
    this.hosts = hosts;
    this.program = program;
    this.directory = directory;
  }

  /** Starts or reloads HAProxy for these hosts, with checks that tolerate a busy machine. */
  void serve(int... servers) throws IOException {
    load(configuration(PATIENT_CHECKS, servers));
    awaitUp(servers);
  }

  /** Like {@link #serve}, with the packaged timing of the checks. */
  void serveWithPackagedChecks(int... servers) throws IOException {
    load(configuration("", servers));
    awaitUp(servers);
  }

  /** Reloads as {@code systemctl reload haproxy} does. The old worker keeps its connections. */
  private void load(String configuration) throws IOException {
    Path file = Files.writeString(directory.resolve("haproxy.cfg"), configuration);
    if (master.isAlive()) {
      String old = worker();
      master.signal("USR2");
      await().atMost(WAIT_TIMEOUT).ignoreExceptions().until(() -> !worker().equals(old));
    } else {
      Path log = directory.resolve("haproxy.log");
      master = hosts.startOnClient(log, program.toString(), "-W", "-db", "-f", file.toString());
    }
  }

  private String worker() throws IOException {
    return ask("show info").lines().filter(line -> line.startsWith("Pid:")).findAny().orElseThrow();
  }

  /** Makes the edits that the file's comments ask for, and lets the test observe HAProxy. */
  private static String configuration(String options, int... servers) throws IOException {
    return Files.readString(Checkout.resolve("deploy/package/haproxy/haproxy.cfg"))
            .replace("# default-server check-ssl", "default-server check-ssl")
            // Only an installed package creates this account.
            .replace("user haproxy", "uid 65534")
            .replace("group haproxy", "gid 65534")
            .replace("maxconn 10000", "maxconn 100")
            .replace("log /dev/log", "stats socket ipv4@" + STATISTICS + "\n    log stdout")
            .replaceAll("(?m)^ +server .*\n", "")
        + Arrays.stream(servers)
            .mapToObj(TestHosts::name)
            .map(name -> "    server " + name + " " + name + ":6379" + options + "\n")
            .collect(Collectors.joining());
  }

  /** Waits until exactly these hosts pass the health check and receive clients. */
  void awaitUp(int... servers) {
    List<String> names = Arrays.stream(servers).mapToObj(TestHosts::name).toList();
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() -> {
          Map<String, String> states = states();
          states.values().removeIf(state -> state.startsWith("DOWN"));
          assertThat(states).containsOnlyKeys(names);
          assertThat(states.values()).containsOnly("UP L7OK");
        });
  }

  /** Returns each server's state and the result of its last check. */
  private Map<String, String> states() throws IOException {
    List<List<String>> rows =
        ask("show stat -1 4 -1").strip().lines().map(line -> List.of(line.split(",", -1))).toList();
    List<String> columns = rows.getFirst();
    Map<String, String> states = new HashMap<>();
    for (List<String> row : rows.subList(1, rows.size())) {
      // An asterisk marks a check that is in progress.
      String check = row.get(columns.indexOf("check_status")).replace("* ", "");
      states.put(
          row.get(columns.indexOf("svname")), row.get(columns.indexOf("status")) + " " + check);
    }
    return states;
  }

  private String ask(String command) throws IOException {
    try (Socket socket = hosts.onClient(() -> new Socket(STATISTICS.host(), STATISTICS.port()))) {
      socket.setSoTimeout(TIMEOUT_MS);
      socket.getOutputStream().write((command + "\n").getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
  }
}
