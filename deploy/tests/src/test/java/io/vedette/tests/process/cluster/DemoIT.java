package io.vedette.tests.process.cluster;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated("all members share one process, so other tests can starve them into a failover")
class DemoIT {
  private static final String PASSWORD = "secret";

  /** Three times {@code down-after-milliseconds}. */
  private static final Duration PAUSE = Duration.ofSeconds(3);

  @Test
  void servesSentinelClientsOnOtherAddressesAndCleansUpAfterASignal() throws IOException {
    Path log = Files.createDirectories(TestDirectory.of("demo")).resolve("demo.log");
    int port = Servers.ports(1);
    ProcessId demo =
        Launcher.ofCheckout()
            .start(
                log,
                List.of(
                    "demo",
                    "--port",
                    "" + port,
                    "--bind",
                    "127.0.0.2",
                    "--announce-host",
                    "127.0.0.2"));
    try {
      String output = awaitStart(log, demo);
      assertThat(output).contains("dashboard: http://", "One process survives no real crash");
      int sentinel = Integer.parseInt(find(output, "sentinels: 127.0.0.1:(\\d+)"));
      assertThat(
              Servers.call(
                      new Address("127.0.0.2", sentinel),
                      "SENTINEL",
                      "GET-MASTER-ADDR-BY-NAME",
                      "vedette")
                  .items())
          .extracting(Reply::text)
          .containsExactly("127.0.0.2", "" + port);
      assertThat(Servers.call(new Address("127.0.0.2", port), "SET", "a", "b").text())
          .isEqualTo("OK");
      Path logs = Path.of(find(output, "logs: (.+)"));
      assertThat(logs.resolve("node-1.log")).isNotEmptyFile();
      demo.signal("TERM");
      demo.awaitExit();
      assertThat(logs.getParent()).doesNotExist();
    } finally {
      demo.signal("KILL");
    }
  }

  @Test
  void injectsFaultsAndOutlastsAPauseOfTheWholeProcess() throws IOException {
    Path log = Files.createDirectories(TestDirectory.of("demo-faults")).resolve("demo.log");
    Address proxy = Address.local(Servers.ports(1));
    ProcessId demo =
        Launcher.ofCheckout()
            .start(
                log,
                List.of(
                    "demo",
                    "--port",
                    "" + proxy.port(),
                    "--proxies",
                    "2",
                    "--bind",
                    "127.0.0.2",
                    "--set",
                    "requirepass=" + PASSWORD));
    try {
      String output = awaitStart(log, demo);
      String port = find(output, "fault port: (\\d+)");
      Path sentinelLog = Path.of(find(output, "logs: (.+)")).resolve("sentinel-1.log");
      String master = fault(port, "heal", "master");
      long logBytes = Files.size(sentinelLog);
      demo.signal("STOP");
      await().atMost(WAIT_TIMEOUT).pollDelay(PAUSE).until(demo::isHalted);
      demo.signal("CONT");
      await()
          .atMost(WAIT_TIMEOUT)
          .until(() -> Files.readString(sentinelLog).indexOf("-tilt", (int) logBytes) >= 0);
      fault(port, "await-ready");
      assertThat(Files.readString(sentinelLog).substring((int) logBytes))
          .doesNotContain("+odown", "+switch-master");
      assertThat(fault(port, "isolate", "master", "--key", "a&b")).isEqualTo(master);

      fault(port, "drop-next-reply");
      try (RespClient client = connect(proxy)) {
        assertThatThrownBy(() -> client.call("INCR", "count")).isInstanceOf(IOException.class);
      }
      try (RespClient client = connect(proxy)) {
        assertThat(client.call("GET", "count").text()).isEqualTo("1");
      }
      ExternalProgram.Output refused =
          Launcher.ofCheckout().run(WAIT_TIMEOUT, List.of("fault", "heal", "--port", port));
      assertThat(refused.status()).isOne();
      assertThat(refused.text()).contains("--password");
    } finally {
      demo.signal("CONT");
      demo.signal("TERM");
      demo.awaitExit();
    }
  }

  private static String awaitStart(Path log, ProcessId demo) {
    return await()
        .atMost(WAIT_TIMEOUT)
        .until(() -> Files.readString(log), it -> it.contains("crash") || !demo.isAlive());
  }

  private static String fault(String port, String... arguments) {
    List<String> line =
        new ArrayList<>(List.of("fault", "--host", "127.0.0.2", "--port", port, "-a", PASSWORD));
    line.addAll(List.of(arguments));
    ExternalProgram.Output output = Launcher.ofCheckout().run(WAIT_TIMEOUT, line);
    assertThat(output.status()).as(output.text()).isZero();
    return output.text().strip();
  }

  private static RespClient connect(Address proxy) throws IOException {
    return RespClient.connect(proxy, Servers.TIMEOUT_MS, ClientAccess.password(PASSWORD));
  }

  private static String find(String text, String pattern) {
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }
}
